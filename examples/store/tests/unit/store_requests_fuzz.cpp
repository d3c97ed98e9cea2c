// libFuzzer: two clients send a hundred random requests, some of them damaged, while a snapshot is
// under way and jobs fail. The snapshot must not change, and the clients must leave nothing behind.
#include "local_node.hpp"
#include "random_requests.hpp"
#include "store/server/handler.hpp"

namespace store {
namespace {

std::string any_request(const Draw& draw) {
  const std::size_t kind = draw(32);
  if (kind < 2) return kind == 0 ? "MULTI\n" : "EXEC\n";
  if (kind > 4) return random_state_request(draw);
  const NodeCommand& command =
      std::next(all_node_commands().begin(), draw(all_node_commands().size()))->second;
  return random_request(draw, command.name, command.arity);
}

void send_ten(const Draw& draw, LocalNode& node, std::optional<Caller>& caller) {
  if (!caller || !caller->is_open() || draw(2) == 0) caller.emplace(node);
  std::string bytes;
  for (int i = 0; i < 9; ++i) bytes += any_request(draw);
  std::string last = any_request(draw);  // Nothing runs after a protocol error.
  for (std::size_t i = draw(3); i > 0; --i) last[draw(last.size())] = static_cast<char>(draw(256));
  bytes += last;
  const std::size_t cut = draw(bytes.size());
  caller->send(Text(bytes).substr(0, cut));
  caller->send(Text(bytes).substr(cut));
  if (draw(32) == 1) node.failure = static_cast<synod::Fate>(draw(3));
  node.now += draw(4);
  for (node.settle(); node.server.waiters.size() > 0 && draw(8) > 0; node.settle()) caller->ring();
}

void play(const Draw& draw) {
  LocalNode node({.clients = {.busy_max = std::chrono::hours(1)}, .memory_max = 1u << 20});
  std::optional<Caller> callers[2];
  for (int i = 0; i < 5; ++i) send_ten(draw, node, callers[draw(2)]);
  const auto frozen = node.state.freeze(1000);
  const std::vector<Piece> expected = rest_of(node.state.freeze(1000));
  for (int i = 0; i < 5; ++i) send_ten(draw, node, callers[draw(2)]);
  if (rest_of(frozen) != expected) std::abort();
  for (auto& caller : callers) caller.reset();
  node.tick(Reporter::kTicksPerReport);
  const Presence& presence = node.state.presence();
  std::size_t left =
      presence.tickets_of(node.server.settings.process).size() + presence.waiters.held();
  for (const Topic topic : {kChannel, kPattern, kShardChannel})
    left += presence.audience.of(topic).size();
  node.apply(Batch{"FLUSHALL\n"});
  for (const KeyTotals& totals : node.local.databases) left += totals.weight;
  if (node.server.job_bytes + node.server.waiters.size() + left > 0) std::abort();
}

}  // namespace
}  // namespace store

// The input makes the first choices, and seeds the others.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* bytes, std::size_t size) {
  synod::Prng prng(synod::fingerprint(std::as_bytes(std::span(bytes, size))));
  std::size_t at = 0;
  store::play([&](std::size_t bound) { return (at < size ? bytes[at++] : prng.next()) % bound; });
  return 0;
}
