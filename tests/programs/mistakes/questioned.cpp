// A server whose answer() misbehaves for some queries, and its client.
//
//   questioned serve memory|disk|groups ID CLIENTS MEMBER...
//   questioned call memory|disk|groups NODE,... PATIENCE [trust]
//
// The client begins a request for each line `append|ask NAME TIMEOUT`, and prints its trace and
// `NAME: RESULT`. Times are in seconds. With CERTIFICATES in the environment, both use TLS.
#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <stdexcept>
#include <thread>

#include <asio/thread_pool.hpp>
#include <asio/use_future.hpp>
#include <cereal/types/string.hpp>

#include <synod/client.hpp>
#include <synod/groups/group_client.hpp>
#include <synod/groups/serve.hpp>
#include <synod/serve.hpp>
#include <synod/sqlite.hpp>
#include <synod/text.hpp>
#include <synod/tls.hpp>

namespace {

using Words = std::vector<std::string>;

void print(const std::string& line) { std::cout << line + "\n" << std::flush; }

std::string answer_to(const std::string& query) {
  print("answering " + query);
  if (query == "abort") std::abort();
  if (query == "throw") throw std::runtime_error("no such account");
  while (query == "hold" && !std::filesystem::exists("released")) {
    std::this_thread::sleep_for(std::chrono::milliseconds(20));
  }
  return "answered";
}

struct InMemory {
  using Entry = std::string;
  using Outcome = std::string;
  using Query = std::string;

  Outcome apply(const synod::ApplyContext& /*context*/, const Entry& /*entry*/) {
    return "applied";
  }
  [[nodiscard]] std::string answer(const Query& query) const { return answer_to(query); }
  void serialize(auto& /*archive*/) {}
};

struct OnDisk {
  using Database = synod::Sqlite;
  using Entry = std::string;
  using Outcome = std::string;
  using Query = std::string;

  Outcome apply(const synod::ApplyContext& /*context*/, const Entry& /*entry*/,
                synod::Sqlite& /*db*/) const {
    return "applied";
  }
  [[nodiscard]] std::string answer(const Query& query, synod::Sqlite::View& /*view*/) const {
    return answer_to(query);
  }
};

std::shared_ptr<synod::Tls> certificates() {
  const char* const folder = std::getenv("CERTIFICATES");
  return folder != nullptr ? synod::load_tls(synod::TlsFiles::in(folder)).value() : nullptr;
}

int run_server(const Words& words) {
  synod::ServeOptions options;
  options.node.id = synod::NodeId(std::stoul(words[2]));
  options.node.cluster = "questioned";
  options.node.members = synod::members_at({words.begin() + 4, words.end()});
  options.node.found = synod::Found::kAutomatically;
  options.directory = words[2];
  options.clients = words[3];
  options.tls = certificates();
  if (words[1] == "memory") return synod::serve<InMemory>(std::move(options));
  if (words[1] == "disk") {
    return synod::serve<OnDisk>(std::move(options), synod::ServeHooks<OnDisk>(),
                                synod::sqlite(words[2] + "/state.db"));
  }
  return synod::groups::serve({.kinds = {synod::groups::kind<InMemory>("memory")},
                               .server = std::move(options),
                               .threads = 2,
                               .clients_change_groups = true});
}

int obey_input(synod::Client<InMemory> client) {
  std::string verb;
  std::string name;
  for (int seconds = 0; std::cin >> verb >> name >> seconds;) {
    synod::ClientRequestOptions how;
    how.timeout = std::chrono::seconds(seconds);
    auto report = [name](const absl::StatusOr<std::string>& result) {
      print(name + ": " + result.value_or(std::string(result.status().message())));
    };
    verb == "append" ? client.async_append(name, how, report) : client.async_ask(name, how, report);
  }
  return 0;
}

int run_client(const Words& words) {
  asio::thread_pool thread(1);
  const synod::ClientOptions options{.nodes = synod::split_list(words[2]),
                                     .cluster = "questioned",
                                     .timeout = std::chrono::minutes(1),
                                     .patience = std::chrono::seconds(std::stoi(words[3])),
                                     .trace = print,
                                     .tls = certificates(),
                                     .trust_queries = words.back() == "trust"};
  if (words[1] != "groups") return obey_input({thread, options});
  synod::groups::GroupClient client(thread.get_executor(), options);
  const synod::groups::GroupId group(7);
  print(client.async_create(group, {.kind = "memory", .copies = 3}, asio::use_future)
            .get()
            .ToString());
  return obey_input(client.group<InMemory>(group));
}

}  // namespace

int main(int count, char** arguments) {
  const Words words(arguments + 1, arguments + count);
  if (words.size() < 4) return 2;
  return words[0] == "serve" ? run_server(words) : run_client(words);
}
