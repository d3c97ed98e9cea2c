// Three processes of serve(), and a Client that goes on while one is killed and returns.
#include <csignal>
#include <future>
#include <set>
#include <vector>

#include <sys/wait.h>
#include <asio/co_spawn.hpp>
#include <asio/thread_pool.hpp>
#include <asio/use_awaitable.hpp>
#include <asio/use_future.hpp>
#include <synod/client.hpp>
#include <synod/serve.hpp>

#include "expect.hpp"

struct Stock {
  using Entry = std::int64_t;
  using Outcome = std::int64_t;
  struct Query {
    std::int64_t wanted = 0;
    void serialize(auto& archive) { archive(wanted); }
  };
  std::int64_t apply(const synod::ApplyContext&, std::int64_t change) { return left += change; }
  [[nodiscard]] std::int64_t answer(const Query& query) const { return left - query.wanted; }
  void serialize(auto& archive) { archive(left); }
  std::int64_t left = 0;
};
static_assert(synod::AnswersQueries<Stock>);

const std::vector<std::string> kForNodes = {address(11), address(12), address(13)};
const std::vector<std::string> kForClients = {address(14), address(15), address(16)};

int run_server(int id, const std::string& directory) {
  std::thread([parent = ::getppid()] {  // No server outlives a failed test.
    while (::getppid() == parent) std::this_thread::sleep_for(100ms);
    std::_Exit(1);
  })
      .detach();
  std::string steps;
  int lines = 0;
  synod::ServeOptions options{
      .node = {.id = synod::NodeId(id),
               .cluster = "stock",
               .members = synod::members_at(kForNodes),
               .founding_delay = 0s},
      .clients = kForClients[id - 1],
      .directory = directory,
      .admin = directory + ".sock",
      .decorations = SYNOD_MUST(synod::choose_decorations({.without = "heartbeats"})),
      .client_port = {.clients_max = 64, .request_bytes_max = 1u << 16},
      .log = [&](const std::string&) { ++lines; }};
  synod::ServeHooks<Stock> hooks{
      .before_start = [&](synod::Node<Stock>&) { return steps += "b", absl::OkStatus(); },
      .after_stop = [&] { steps += "a"; },
      .at_end = [&] { steps += "e"; }};
  const int status = synod::serve<Stock>(std::move(options), std::move(hooks));
  SYNOD_EXPECT(steps == "bae" && lines > 0);
  return status;
}

pid_t start(const char* program, int id, const std::string& directory) {
  const std::string number = std::to_string(id);
  const pid_t child = ::fork();
  SYNOD_EXPECT(child >= 0);
  if (child == 0) std::_Exit(::execl(program, program, number.c_str(), directory.c_str(), nullptr));
  return child;
}
int wait_for(pid_t child) {
  int status = 0;
  SYNOD_EXPECT(::waitpid(child, &status, 0) == child);
  return WIFEXITED(status) ? WEXITSTATUS(status) : -1;
}

asio::awaitable<void> ask_and_close(synod::Client<Stock>& client, std::int64_t left) {
  const Stock::Query query{1};
  const absl::StatusOr<std::int64_t> answer = co_await client.async_ask(query, asio::use_awaitable);
  SYNOD_EXPECT(SYNOD_MUST(answer) == left - 1);
  SYNOD_MUST(co_await client.async_close(asio::use_awaitable));
}

int main(int count, char** words) {
  if (count == 3) return run_server(std::atoi(words[1]), words[2]);
  const Scratch scratch;
  std::vector<pid_t> servers;
  for (int id = 1; id <= 3; ++id)
    servers.push_back(start(words[0], id, scratch / std::to_string(id)));

  asio::thread_pool pool(1);
  int traced = 0;
  synod::Client<Stock> client(pool, {.nodes = kForClients,
                                     .cluster = "stock",
                                     .timeout = 30s,
                                     .patience = 500ms,
                                     .session_timeout = 5min,
                                     .requests_max = 1000,
                                     .trace = [&](const std::string&) { ++traced; }});
  SYNOD_EXPECT(SYNOD_MUST(client.async_append(std::int64_t{100}, asio::use_future).get()) == 100);

  synod::ClientRequestOptions certain;
  certain.until_certain = true;
  certain.timeout = 30s;
  std::vector<std::future<absl::StatusOr<std::int64_t>>> pending;
  for (int i = 0; i < 200; ++i) {
    pending.push_back(client.async_append(std::int64_t{1}, certain, asio::use_future));
    if (i == 100) ::kill(servers[0], SIGKILL);
  }
  std::set<std::int64_t> outcomes;
  for (auto& each : pending) outcomes.insert(SYNOD_MUST(each.get()));
  SYNOD_EXPECT(outcomes.size() == 200 && *outcomes.begin() == 101 &&
               *outcomes.rbegin() == 300);  // Each once.

  SYNOD_EXPECT(wait_for(servers[0]) == -1);
  servers[0] = start(words[0], 1, scratch / "1");
  synod::Client<Stock> at_first(pool.get_executor(), {.nodes = {kForClients[0]}, .timeout = 30s});
  SYNOD_EXPECT(SYNOD_MUST(at_first.async_ask(Stock::Query{0}, asio::use_future).get()) == 300);
  synod::ClientRequestOptions stale;
  stale.stale = true;
  SYNOD_EXPECT(SYNOD_MUST(at_first.async_ask(Stock::Query{300}, stale, asio::use_future).get()) ==
               0);
  SYNOD_EXPECT(std::filesystem::is_socket(scratch / "2.sock"));
  SYNOD_EXPECT(wait_for(start(words[0], 2, scratch / "twin")) == synod::kServerCannotStart);

  synod::Client<Stock> stranger(pool, {.nodes = kForClients, .cluster = "other", .timeout = 500ms});
  const absl::Status refused =
      stranger.async_append(std::int64_t{1}, asio::use_future).get().status();
  SYNOD_EXPECT(!refused.ok() && synod::append_error(refused)->fate == synod::Fate::kDidNotHappen);

  asio::co_spawn(pool, ask_and_close(client, 300), asio::use_future).get();
  SYNOD_EXPECT(traced > 0);
  SYNOD_MUST(at_first.async_close(asio::use_future).get());
  (void)stranger.async_close(asio::use_future).get();
  for (const pid_t server : servers) {
    ::kill(server, SIGTERM);
    SYNOD_EXPECT(wait_for(server) == synod::kServerStopped);
  }
}
