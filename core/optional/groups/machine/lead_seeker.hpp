// Asks for the lead of a group where it should be, and gives it away where it should not.
#pragma once

#include <cstdint>
#include <utility>

#include <synod/decoration.hpp>

#include "groups/machine/order.hpp"

namespace synod::groups {

// The member that should lead asks for it, so one that is down or lags disturbs no leader. Its
// pause grows with each failure, and each time it soon loses the lead again.
class LeadSeeker {
 public:
  // The order has changed. The groups of a machine ask at random times in a span of `spread`.
  void begin_anew(Duration spread);
  void on(const TransferEnded& ended);
  // The node has applied an entry. Returns whether that is news.
  [[nodiscard]] bool note_work() { return !std::exchange(has_worked_, true); }
  // Returns when it must look again, even without an event.
  [[nodiscard]] Timestamp look(DecorationContext& context, const ReplicaView& view,
                               const Order& order);

 private:
  void note_lead(bool leads, Timestamp now);

  Duration spread_ = Duration::zero();
  std::uint32_t failures_ = 0;
  bool has_worked_ = false;  // Since the order changed, or a transfer ended.
  NodeId successor_;         // While it waits for TransferEnded.
  Timestamp due_ = Timestamp::max();
  Timestamp leads_since_ = Timestamp::max();
};

}  // namespace synod::groups
