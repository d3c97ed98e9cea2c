// What a state on disk means for the other parts: a start from its database, and a state that hangs
// (ADR 57).
#include <utility>

#include <synod/probe.hpp>

#include "protocol/replica/replica_implementation.hpp"

namespace synod::protocol {

void Replica::Implementation::start_from_store(const Recovered& recovered) {
  const LoadedSnapshot& stored = *recovered.stored;
  if (!go_on_from(stored)) return;
  SYNOD_MARK("replica.starts-from-its-database");
  LogBelowStore::Point begin{.round = {}, .format = electorates_.genesis()->version.format};
  if (const std::optional<LoadedSnapshot>& snapshot = recovered.snapshot) {
    begin.round = snapshot->saved.round;
    if (const auto head = decode_head(begin.round, snapshot->head)) {
      begin = {head->round, head->digest, head->attempts, head->version.format};
    }
    journal_snapshot_ = snapshot->saved;
  }
  const LogBelowStore::Point end{learner_.applied(), learner_.digest(), learner_.attempts(),
                                 learner_.version().format};
  below_store_.emplace(begin, end, shared_.options.limits);
  if (recovered.loss.has_value() && recovered.loss->snapshot > begin.round) {
    below_store_->skip_hole();
  }
  feeder_.restart(true);
  if (stored.has_state) return (void)extend_window(window_.concurrency());
  eject("its database is not whole, or verification has found it wrong");
}

// H18: a commit mark speaks of all rounds above the journal's snapshot. Otherwise: 1. The node gets
// a copy of another node's database. 2. It marks a later round. 3. The database is lost. 4. The
// replay takes old acceptances for the entries that the copy had.
void Replica::Implementation::join_journal_to_store() {
  using enum LogBelowStore::Verdict;
  const RoundNum stored = below_store_->store_round();
  const LogBelowStore::Verdict verdict = below_store_->finish();
  if (verdict == kLeadsThere) learner_.retain(below_store_->take_entries(), stored);
  if (verdict == kLeadsThere && !below_store_->has_its_sum()) snapshots_.want();
  below_store_.reset();
  if (verdict == kContradicts) {
    return violations_.report_contradiction("this node's database has other entries up to round " +
                                            to_string(stored) + " than its journal");
  }
  const RoundNum snapshot = journal_snapshot_.has_value() ? journal_snapshot_->round : RoundNum(0);
  // As in end_replay(), the snapshot may lack its checkpoint.
  const bool may_lack_checkpoint = journal_.replayed_mark() < snapshot;
  if (verdict == kHasGap || (may_lack_checkpoint && learner_.retained_from() > snapshot.next())) {
    SYNOD_MARK("replica.database-is-ahead-of-the-journal");
    learner_.hold_marks();
    return snapshots_.want();
  }
  if (may_lack_checkpoint) snapshots_.want_checkpoint(snapshot);
  if (journal_.replayed_mark() < stored && snapshot < stored) {
    SYNOD_MARK("replica.database-proves-the-acceptances");
    shared_.outbox.lazy_record(CommitMarkRecord{stored}, shared_.now);
  }
  if (journal_snapshot_.has_value() && !journal_snapshot_->is_stub) snapshots_.want();
}

void Replica::Implementation::apply_prepared() {
  if (learner_.has_state() && eject_if_faulty()) return;
  apply_up_to(feeder_.progress().prepared_to);
  if (!violations_.any()) feeder_.commit();
}

void Replica::Implementation::follow_database() {
  if (!shared_.is_on_disk) return;
  go_on_installing();
  if (shared_.state_hangs) leave_lead_to_a_quicker_state();
}

// If no node is further, the entries are slow everywhere, and another leader would be no better.
void Replica::Implementation::leave_lead_to_a_quicker_state() {
  const NodeId successor = proposer_.leads() ? proposer_.succession().best_successor() : NodeId();
  if (successor == NodeId() || peers_.rows().at(successor).applied <= learner_.applied()) return;
  SYNOD_MARK("replica.leader-with-a-hung-state-hands-over");
  hand_over(successor, StepDownReason::kHandsOver);
}

}  // namespace synod::protocol
