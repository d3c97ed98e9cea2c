#include "node/hook_context.hpp"

#include <algorithm>
#include <iterator>

namespace synod {

void HookContext::append(AppendRequest request) {
  node_.appends.queue(std::move(request), place_);
  want_turn();
}

void HookContext::resume(const EntryId& id) {
  node_.appends.resume(id, place_);
  want_turn();
}

void HookContext::fail(const EntryId& id, AppendError error) {
  node_.appends.fail(id, place_, std::move(error));
  want_turn();
}

void HookContext::send(std::span<const NodeId> to, std::span<const std::byte> bytes) {
  Outgoing outgoing;
  const NodeId self = node_.shared.options.replica.id;
  std::copy_if(to.begin(), to.end(), std::back_inserter(outgoing.to),
               [self](NodeId node) { return node != self; });
  if (outgoing.to.empty() || !node_.shared.active()) {
    return;
  }
  outgoing.message = protocol::Note{std::string(decoration_.name()), Payload::copy_of(bytes)};
  node_.leaving.push_back(std::move(outgoing));
  want_turn();
}

std::uint64_t HookContext::held_bytes() const {
  return node_.shared.replica->held_bytes() + node_.appends.held_bytes() +
         node_.shared.memory.unwritten_bytes;
}

// The runner's limits and the window admit one more entry while they are not exceeded, so they need
// no room for the largest one. The others do.
void HookContext::limit_memory(std::uint64_t bytes) {
  constexpr std::uint64_t kPartBytesMin = 4u << 10;
  const RunnerShared& shared = node_.shared;
  if (shared.in_turn) shared.memory.bytes_max = std::max(bytes / 8, kPartBytesMin);
  const Limits& own = shared.options.replica.limits;
  const std::uint64_t part = shared.memory.bytes_max;
  const std::uint64_t entry = own.entry_bytes_max + kPartBytesMin;
  const protocol::MemoryLimits lower{
      .retained_bytes_max = std::min(own.retained_bytes_max, bytes / 2),
      .ahead_bytes_max = std::min(own.ahead_bytes_max, 2 * part + entry),
      .window_bytes_max = std::min(own.window_bytes_max, part),
      .queue_bytes_max = std::min(own.queue_bytes_max, part + entry),
      .backlog_bytes_max = std::min(own.backlog_bytes_max, 2 * part + 4 * entry)};
  // At once if possible, because the next append of this turn may need the room.
  shared.in_turn ? shared.step(lower) : node_.driver.queue(lower);
}

void HookContext::warn(std::string text) {
  if (!lifetime_.has_value()) lifetime_.emplace();
  node_.runtime.post(lifetime_->guard(
      [this, text = std::move(text)]() mutable { node_.driver.warn(std::move(text)); }));
}

}  // namespace synod
