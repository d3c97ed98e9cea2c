#include "prelude.hpp"
using namespace std::chrono_literals;
namespace docs_how_to_serve_13 {
#line 13 "docs/how-to/serve.md"
int run_server(std::uint64_t id) {  // 1, 2 or 3.
  const std::string number = std::to_string(id);
  const auto members = synod::members_at({"127.0.0.1:7101", "127.0.0.1:7102", "127.0.0.1:7103"});
  return synod::serve<MyState>({.node = {.id = synod::NodeId(id), .cluster = "counter", .members = members},
                                .clients = "127.0.0.1:720" + number,
                                .directory = "data/" + number,
                                .admin = "admin" + number + ".sock"});
}
}  // namespace
namespace docs_how_to_serve_52 {
#line 52 "docs/how-to/serve.md"
int run_with_http(int count, char** words) {
  return synod::serve<MyState>(count, words,
                               {.node = {.cluster = "counter"}, .client_port = {.http = synod::http_for<MyState>()}});
}
}  // namespace
namespace docs_how_to_serve_85 {
#line 85 "docs/how-to/serve.md"
asio::awaitable<absl::Status> report(synod::Node<MyState>& node, synod::LeaderTerm term) {
  asio::steady_timer pause(node.get_executor());
  while (true) {
    const absl::StatusOr<int> value = co_await node.async_read([](const MyState& state) { return state.value; }, asio::use_awaitable);
    if (!value.ok()) co_return value.status();
    std::printf("%d, with the token %lu\n", *value, term.token);
    pause.expires_after(1s);
    co_await pause.async_wait(asio::use_awaitable);  // It throws after a cancellation.
  }
}

absl::Status before_start(synod::Node<MyState>& node) {
  synod::work_at_leader(node, report);
  return absl::OkStatus();
}
}  // namespace
namespace docs_how_to_serve_147 {
[[maybe_unused]] void run() {
#line 147 "docs/how-to/serve.md"
synod::InProcessCluster<MyState> cluster;
cluster.stop(cluster.leader());
const absl::StatusOr<int> five = cluster.append(MyEntry{5});
}
}  // namespace
