// Carries a move out in the group's own log (ADR 67).
#pragma once

#include <cstdint>

#include <synod/decoration.hpp>

#include "groups/machine/order.hpp"

namespace synod {
class Membership;
}

namespace synod::groups {

// At the leader, it writes the wanted members into the group's Membership, and the core admits
// them. Once they take part, it writes the same list again, as the move's *seal*.
//
// Invariant: each list names its move, and replaces only the list that the writer has seen. So
// nothing of an earlier move, and nothing of this move, follows a seal.
//
// A move is given up if its target is unheard, drained or removed, or cannot run the group. The
// leader then seals the members that take part at that moment, old or new.
class Mover {
 public:
  // Returns when it must look again, even without an event.
  [[nodiscard]] Timestamp look(DecorationContext& context, const ReplicaView& view,
                               const Order& order, News& news);

 private:
  enum class Stage : std::uint8_t { kOpen, kStayed, kMoved };
  struct Mark {
    std::uint32_t move = 0;
    Stage stage = Stage::kStayed;
  };

  [[nodiscard]] static Mark last_mark(const Membership& state, ClusterId identity);
  void lead(DecorationContext& context, const ReplicaView& view, const Order& order, Mark mark);
  void write(DecorationContext& context, ClusterId identity, const Cluster& cluster, Mark mark);

  std::uint64_t version_ = 0;  // Of the Membership.
  RoundNum changed_by_;        // That version lies in this round, or before.
  bool is_writing_ = false;
  Timestamp wake_at_;
};

}  // namespace synod::groups
