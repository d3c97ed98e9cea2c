#include "groups/network/machine_watch.hpp"

#include <utility>
#include <variant>

namespace synod::groups {

// A new process may have lost the storage of its groups, even if that of group 0 is intact.
std::optional<Presence> MachineWatch::hear(const Received& received, Timestamp now) {
  spoke_at_ = now;
  if (!std::holds_alternative<protocol::Echo>(received.message)) return std::nullopt;
  echoed_at_ = now;
  const bool was_heard = std::exchange(is_heard_, true);
  const Incarnation before = std::exchange(incarnation_, received.incarnation);
  const bool has_other_memory = before != Incarnation() && before != incarnation_;
  if (std::exchange(has_ended_, false) || has_other_memory) return Presence::kAnew;
  return was_heard ? std::nullopt : std::optional(Presence::kHeard);
}

std::optional<Presence> MachineWatch::look(Timestamp now) {
  if (now.since(echoed_at_) < silence_ || !std::exchange(is_heard_, false)) return std::nullopt;
  return Presence::kUnheard;
}

std::optional<Presence> MachineWatch::lose() {
  has_ended_ = true;
  return std::exchange(is_heard_, false) ? std::optional(Presence::kUnheard) : std::nullopt;
}

}  // namespace synod::groups
