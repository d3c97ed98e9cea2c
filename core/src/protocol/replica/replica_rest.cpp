// The routes to Rest. A new part with lasting work needs a deadline in task_deadline(), or a
// condition in has_work().
#include "protocol/replica/replica_implementation.hpp"

namespace synod::protocol {

void Replica::Implementation::on(const PeerSeen& seen) {
  if (!shared_.options.rests) return;
  rest_.on(seen);
  rest_.roll_call().keep_only(
      [this](NodeId node) { return knows(node) || electorates_.welcomes(node); });
}

void Replica::Implementation::begin_step_of_rest() {
  const std::optional<Relief> relief = rest_.begin_step();
  if (!relief.has_value()) return;
  calm_.reset();
  promises_.on(*relief);
  election_.on(*relief);
  canvass_.on(*relief);
}

bool Replica::Implementation::has_work() const {
  if (rest_.has_work() || task_deadline() != Timestamp::max()) return true;
  const SnapshotStatus snapshots = snapshots_.status();
  return snapshots.work != SnapshotWork::kNone || !snapshots.receivers.empty();
}

void Replica::Implementation::wake_for_work() {
  if (rest_.is_starting()) rest_.reclaim_lead();
  if (rest_.is_resting() && has_work()) rest_.wake_for_work();
}

void Replica::Implementation::review_rest() {
  if (rest_.is_resting()) {
    wake_for_work();
  } else if (!has_work()) {
    rest_.begin_rest();
  }
  rest_.expect_turn(deadline());
}

}  // namespace synod::protocol
