#include "node/hook_context.hpp"

#include <algorithm>
#include <iterator>

namespace synod {

void HookContext::append(AppendRequest request) {
  node_.appends.queue_of_decoration(std::move(request), place_);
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

void HookContext::warn(std::string text) {
  node_.runtime.post([this, alive = std::weak_ptr<bool>(alive_), text = std::move(text)]() mutable {
    if (!alive.expired()) node_.driver.warn(std::move(text));
  });
}

}  // namespace synod
