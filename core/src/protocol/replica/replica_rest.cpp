// The routes to Rest. A new part with lasting work needs a deadline in task_deadline() or
// chore_deadline(), or a condition in has_work().
#include "protocol/replica/replica_implementation.hpp"

namespace synod::protocol {

void Replica::Implementation::on(const PeerSeen& seen) {
  if (!shared_.options.rests) return;
  rest_.on(seen);
  rest_.roll_call().keep_only(
      [this](NodeId node) { return knows(node) || electorates_.welcomes(node); });
}

// Slowdown and Pace each stretch a pause up to tenfold. When the load falls, no pause may keep the
// node from campaigning for longer than the longest that could begin now.
void Replica::Implementation::begin_step_of_rest() {
  if (!rest_.begin_step()) return;
  const Timestamp latest =
      shared_.now.after(acceptor_.promise_sender().pause_for(PromiseSender::kPagesAtOnce));
  calm_.reset();
  acceptor_.promise_sender().end_pause_by(latest);
  proposer_.history().end_pause_by(latest);
  proposer_.canvass().end_pause_by(latest);
}

bool Replica::Implementation::has_work() const {
  if (rest_.has_work() || learner_.leap().has_value() || task_deadline() != Timestamp::max())
    return true;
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
