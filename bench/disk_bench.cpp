// The processes that disk.py starts.
#include <cstdio>
#include <map>
#include <string>
#include <vector>

#include <synod/heap.hpp>

#include "disk/roles.hpp"

int main(int count, char** words) {
  synod::keep_heap_warm();
  using namespace synod::bench;
  const std::map<std::string, int (*)(std::vector<std::string>)> roles = {
      {"node", run_bank_node},
      {"fill", fill_bank},
      {"load", load_bank},
      {"audit", audit_bank},
      {"local", run_local_bank}};
  const auto role = roles.find(count > 1 ? words[1] : "");
  if (role != roles.end()) return role->second({words + 2, words + count});
  std::fputs("bench/disk.py runs this program\n", stderr);
  return 2;
}
