// The node and the native clients for http_rate.py.
//
//   synod-bench-http FLAGS                           runs a node
//   synod-bench-http load HOST:PORT CLIENTS APPENDS  prints how many seconds the appends took
//
// Each client has its own connection, and makes APPENDS appends, one at a time.
#include <chrono>
#include <cstdint>
#include <cstdlib>
#include <iostream>
#include <list>
#include <map>
#include <string>

#include <cereal/types/map.hpp>
#include <cereal/types/string.hpp>

#include <synod/client.hpp>
#include <synod/config.hpp>
#include <synod/http.hpp>

namespace {

struct Put {
  std::string key;
  std::string value;

  void serialize(auto& archive) { archive(CEREAL_NVP(key), CEREAL_NVP(value)); }
};

struct Values {
  using Entry = Put;
  using Outcome = std::uint64_t;

  Outcome apply(const synod::ApplyContext& /*context*/, const Put& put) {
    values[put.key] = put.value;
    return ++puts;
  }
  void serialize(auto& archive, std::uint32_t /*version*/) { archive(values, puts); }

  std::map<std::string, std::string> values;
  std::uint64_t puts = 0;
};

void append(synod::Client<Values>& client, const Put& put, int left) {
  if (left == 0) return;
  client.async_append(put, [&client, &put, left](const absl::StatusOr<std::uint64_t>& outcome) {
    if (outcome.ok()) return append(client, put, left - 1);
    std::cerr << outcome.status() << '\n';
    std::_Exit(1);
  });
}

int load(const std::string& address, int count, int appends) {
  const Put put{"key:__rand_int__", std::string(256, 'x')};
  asio::io_context io(1);
  std::list<synod::Client<Values>> clients;
  for (int made = 0; made < count; ++made)
    clients.emplace_back(io, synod::ClientOptions{.nodes = {address}, .cluster = "values"});
  const auto began = std::chrono::steady_clock::now();
  for (synod::Client<Values>& client : clients) append(client, put, appends);
  io.run();
  std::cout << std::chrono::duration<double>(std::chrono::steady_clock::now() - began).count()
            << '\n';
  return 0;
}

}  // namespace

int main(int count, char** words) {
  if (count == 5 && words[1] == std::string("load"))
    return load(words[2], std::stoi(words[3]), std::stoi(words[4]));
  return synod::serve<Values>(
      count, words,
      {.node = {.cluster = "values"}, .client_port = {.http = synod::http_for<Values>()}});
}
