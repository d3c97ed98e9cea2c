// Finds the entries that took effect among a journal's records, without a state.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include <synod/record.hpp>

#include "journal/follow/entry_window.hpp"
#include "protocol/snapshots/snapshot_codec.hpp"

namespace synod::follow {

// For each snapshot that the journal has had, the digest of the log at its round.
using Digests = std::map<RoundNum, std::uint64_t>;

// What only the node knows: a committed entry may become void until the node has applied it.
struct AppliedLog {
  RoundNum last = RoundNum::max();
  std::vector<RoundNum> voids = {};  // Ascending.
};

// Skips the entries that the Learner has skipped. It takes no entry that may not be the chosen one:
// it stops at a gap instead.
class LogReplay {
 public:
  static inline const AppliedLog kAllApplied;

  // Both references must outlive it. The records must begin with a checkpoint at or below the
  // head's round. For round 0 they begin with the journal's first batch, and the head is empty.
  LogReplay(protocol::SnapshotHead head, const Digests& digests,
            const AppliedLog& applied = kAllApplied, Selection selection = Selection::kEffects);

  void add(const Record& record);
  // The next records are those of a checkpoint.
  void add_checkpoint(RoundNum round);

  // The journal lacks the round after window().through().
  [[nodiscard]] bool has_gap() const { return has_gap_; }
  [[nodiscard]] EntryWindow& window() { return window_; }
  [[nodiscard]] const EntryWindow& window() const { return window_; }

 private:
  struct Held {
    CoordNum coord;
    Entry entry;
    bool is_committed = false;
  };

  void hold(PlacedEntry placed, bool is_committed);
  void cross_snapshots(RoundNum up_to);
  [[nodiscard]] bool leads_to(RoundNum round, std::uint64_t digest) const;
  void apply_through(RoundNum round);
  void apply_next();
  // Whether it holds the chosen entry of the round after the window. `mark` is 0 without a mark.
  [[nodiscard]] bool knows_next(RoundNum mark) const;

  const Digests& digests_;
  const AppliedLog& applied_;
  Selection selection_;
  EntryWindow window_;
  protocol::Origins origins_;
  RoundNum time_step_;
  std::uint64_t digest_;
  bool is_founded_;
  bool has_gap_ = false;
  std::map<RoundNum, Held> held_;  // Above the window: no more than the node itself has held.
};

}  // namespace synod::follow
