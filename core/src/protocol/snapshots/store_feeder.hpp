// Hands committed entries to a state on disk, and commits them with Synod's rows (ADR 57).
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include <synod/detail/state_store.hpp>

#include "protocol/log/learner.hpp"
#include "protocol/shared/electorates.hpp"
#include "protocol/shared/shared.hpp"
#include "protocol/snapshots/table_changes.hpp"

namespace synod::protocol {

// The store works on one batch at a time. Then the replica applies that batch, the feeder commits
// it, and the next one follows. Invariants: the rows of a commit belong to the round of its data;
// the journal durably holds every entry that the store gets.
//
// Requires, for all functions: the state is on disk.
class StoreFeeder {
 public:
  StoreFeeder(Shared& shared, StateMachine& state, const Electorates& electorates,
              const Learner& learner)
      : shared_(shared), state_(state), electorates_(electorates), learner_(learner) {}

  // The learner goes on from a snapshot, or else from the rows that the database has.
  void restart(bool has_rows);
  // The store has undone the batch's rounds above the applied one.
  void take_back();
  // The store has rounds that the replica has yet to apply.
  [[nodiscard]] bool is_working() const {
    return learner_.has_state() && handed_to_ > learner_.applied();
  }
  [[nodiscard]] RoundNum handed_to() const { return handed_to_; }
  [[nodiscard]] StoreProgress progress() const { return state_.state_store()->progress(); }
  // Whether the node should fetch what it lacks, or first work off the entries that it has.
  [[nodiscard]] bool wants_entries() const;
  // The store has got the commit of the applied rounds.
  [[nodiscard]] bool has_committed() const { return committed_ == learner_.applied(); }
  // As has_committed(), and the store has no later round.
  [[nodiscard]] bool is_between_batches() const {
    return has_committed() && handed_to_ <= learner_.applied();
  }

  // Call it after applying.
  void commit();
  // Call it at the end of each turn. A store that `must_wait` gets no new batch.
  void feed(bool must_wait = false);

 private:
  void hand_out();
  void watch(bool entries_wait);

  Shared& shared_;
  StateMachine& state_;
  const Electorates& electorates_;
  const Learner& learner_;

  // The table of origins runs ahead, without outcomes, to say which entries the state must skip.
  Origins scout_{0};
  RoundNum scout_time_step_;
  RoundNum handed_to_;
  bool is_busy_ = false;               // The store has a batch, or entries wait for it.
  Timestamp handed_at_;                // Or when they began to wait.
  std::optional<RoundNum> committed_;  // Empty: the database has no rows.
  TableChanges changes_;

  SYNOD_RECORDED(scout_, scout_time_step_, handed_to_, handed_at_, committed_, changes_, is_busy_);
};

}  // namespace synod::protocol
