// Has the states whose data the releases have stored. The types and the order of their serialised
// fields must stay as they are. The head of each source explains its part.
#include <sys/resource.h>

#include "programs.hpp"

int main(int count, char** words) {
  if (count < 3) return 2;
  const rlimit no_core = {};
  ::setrlimit(RLIMIT_CORE, &no_core);
  const std::string part = words[1];
  const released::Words rest(words + 2, words + count);
  if (part == "memory" || part == "rocksdb") return released::serve_tally(part == "rocksdb", rest);
  if (part == "groups") return released::serve_tally_groups(rest);
  if (part == "client") return released::run_tally_client(rest);
  if (part == "words") return released::run_words(rest);
  if (part == "steps") return released::run_steps(rest);
  if (part == "key-value") return released::run_key_value(rest);
  return 2;
}
