#include "protocol/members/removal.hpp"

#include <utility>

#include <synod/probe.hpp>

namespace synod::protocol {

void Removal::settle(bool is_behind) {
  const RoundNum next = learner_.applied().next();
  const ElectoratePtr& electorate = electorates_.at(next);
  if (electorate == nullptr) return inquiry_.reset();  // The node has no state.
  const NodeId self = shared_.options.id;
  // If the state wants this node again, its directory is needed.
  if (electorate->has_member(self) || electorates_.welcomes(self)) {
    is_reported_ = false;
    return inquiry_.reset();
  }
  if (is_reported_ || !electorates_.was_dismissed(self)) return;
  // Later successors count, too: the first ones may have been removed and stopped since.
  if (!inquiry_.has_value() || inquiry_->successors != electorate) {
    inquiry_ = Inquiry{next, electorate, 0, shared_.now};
  }
  const ElectoratePtr& successors = inquiry_->successors;
  // A node that is behind may not know yet that the state wants it again.
  if (!is_behind && successors->is_quorum_of_both(inquiry_->durable)) {
    SYNOD_MARK("replica.removal-complete");
    shared_.outbox.event(RemovalComplete{inquiry_->boundary});
    inquiry_.reset();
    is_reported_ = true;
    return;
  }
  if (shared_.now < inquiry_->ask_at) return;
  inquiry_->ask_at = shared_.now.after(shared_.jittered(shared_.options.retransmit_after * 2));
  std::vector<NodeId> missing = successors->ids(successors->all() & ~inquiry_->durable);
  // An empty range asks only how far the successors are.
  shared_.outbox.send(std::move(missing), Fetch{shared_.prng.next(), RoundNum(1), RoundNum(0)});
}

// No node has applied more than it has settled, so an answer that says so was cut short.
void Removal::note_shut_out(const Entries& entries) {
  const bool is_cut_short = entries.durable_to > entries.settled_to;
  if (is_cut_short && entries.durable_to > shut_out_in_) shut_out_in_ = entries.durable_to;
  if (!is_cut_short && entries.settled_to >= shut_out_in_) shut_out_in_ = RoundNum(0);
  if (!is_shut_out()) return notice_.clear();
  const bool is_stuck = entries.retained_from > learner_.settled_to().next() ||
                        (!learner_.has_state() && entries.settled_to > RoundNum(0));
  if (!is_cut_short || !is_stuck || !notice_.empty()) return;
  notice_ = "this node was removed after round " + to_string(entries.settled_to) +
            ", and cannot catch up. Add it again, or stop it once `synod wait` succeeds elsewhere";
  shared_.outbox.event(Warning{notice_});
}

bool Removal::on(NodeId from, Incarnation incarnation, const Entries& entries) {
  if (!inquiry_.has_value()) return false;
  const RoundNum last = inquiry_->boundary.previous();
  if (entries.durable_to >= last)
    inquiry_->durable |= inquiry_->successors->bit_of(from, incarnation);
  return entries.settled_to < last;
}

}  // namespace synod::protocol
