#include "protocol/snapshots/store_feeder.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include <synod/probe.hpp>

#include "protocol/snapshots/head_rows.hpp"

namespace synod::protocol {

void StoreFeeder::take_back() {
  scout_ = learner_.origins();
  scout_time_step_ = learner_.time_step();
  handed_to_ = learner_.applied();
}

void StoreFeeder::restart(bool has_rows) {
  take_back();
  committed_ = has_rows ? std::optional(learner_.applied()) : std::nullopt;
  changes_ = has_rows ? TableChanges(learner_.origins()) : TableChanges();
}

// A gap cannot wait for the backlog: the other nodes would drop its entries meanwhile.
bool StoreFeeder::wants_entries() const {
  const Limits& limits = shared_.options.limits;
  const RoundNum settled = learner_.settled_to();
  if (settled == learner_.applied()) return true;
  const bool has_gap = learner_.end() > settled.next();
  const std::uint64_t bytes_max =
      has_gap ? limits.ahead_bytes_max : std::min(limits.window_bytes_max, limits.ahead_bytes_max);
  return settled.above(learner_.applied()) < limits.accepted_ahead_max &&
         learner_.unapplied_bytes() < bytes_max;
}

void StoreFeeder::commit() {
  const RoundNum round = learner_.applied();
  const bool is_due = learner_.keeps_state() && electorates_.genesis().has_value();
  if (!is_due || round < handed_to_ || committed_ == round) return;
  const SnapshotHead head{round,
                          learner_.digest(),
                          electorates_.content(round),
                          learner_.time_step(),
                          Origins(learner_.origins().rows_max()),
                          learner_.version(),
                          learner_.voided(),
                          learner_.attempts()};
  std::vector<HeadRow> rows = {head_row(round, encode_head(head))};
  changes_.take(learner_.origins(), learner_.version().format, rows);
  if (!committed_.has_value()) {
    rows.push_back(name_row(shared_.options.cluster));
    // A restored database may have the rows of its source. The others are all written anew.
    if (!std::ranges::contains(rows, kSilenceRow, &HeadRow::key)) rows.push_back({kSilenceRow, {}});
  }
  committed_ = round;
  state_.state_store()->commit(round, std::move(rows));
}

void StoreFeeder::feed(bool must_wait) {
  commit();
  if (learner_.has_state() && is_between_batches() && !shared_.is_shut_down && !must_wait)
    hand_out();
  watch(must_wait && learner_.has_state() && learner_.settled_to() > learner_.applied());
  state_.state_store()->flush(shared_.now);
}

// An entry waits for this node's journal. Otherwise: 1. The database commits it. 2. All nodes are
// killed. 3. This node is the furthest, and cannot send the entry. 4. The others need a snapshot.
void StoreFeeder::hand_out() {
  constexpr std::uint64_t kBatchBytesMax = 4u << 20;
  const std::size_t steps_max = std::max(shared_.options.limits.batch_entries_max, 1u);
  std::vector<StoreStep> steps;
  std::uint64_t bytes = 0;
  const RoundNum last = learner_.last_allowed();
  for (RoundNum round = learner_.applied().next();
       round <= last && steps.size() < steps_max && bytes < kBatchBytesMax &&
       learner_.is_durable(round);
       round = round.next()) {
    const Entry& entry = learner_.settled(round)->at(round);
    // The replica stops at such an entry, and the rounds before it must have their commit.
    const bool is_void = learner_.is_void(round);
    const bool is_too_new =
        entry.tag != 0 && !is_void && !shared_.versions.newest.includes(version_of(entry));
    if (is_too_new && !steps.empty()) break;
    steps.push_back({round, entry, skip_reason(scout_, scout_time_step_, round, entry, is_void),
                     entry.is_marker() && !learner_.is_replaying()});
    if (is_too_new) steps.back().skipped = SkipReason::kNoop;  // The state must not see it.
    bytes += Learner::cost(entry);
    changes_.note(entry, scout_);
    if (is_too_new) break;
  }
  if (steps.empty()) return;
  handed_to_ = steps.back().round;
  handed_at_ = shared_.now;
  state_.state_store()->prepare(std::move(steps));
}

// The state hangs after ten quorum time-outs, as a write of the journal does.
void StoreFeeder::watch(bool entries_wait) {
  const bool was_busy = std::exchange(is_busy_, is_working() || entries_wait);
  if (!was_busy) handed_at_ = shared_.now;
  const bool hangs =
      is_busy_ && shared_.now.since(handed_at_) > 10 * shared_.options.quorum_timeout;
  if (std::exchange(shared_.state_hangs, hangs) || !hangs || learner_.is_replaying()) return;
  SYNOD_MARK("feeder.state-hangs");
  shared_.outbox.event(Warning{"this node's state has worked on the rounds " +
                               to_string(learner_.applied().next()) + " to " +
                               to_string(is_working() ? handed_to_ : learner_.settled_to()) +
                               " for several seconds. The node still votes, but leaves the lead to "
                               "a node that is further: check its database and its disk"});
}

}  // namespace synod::protocol
