// Finds the entries that took effect among a journal's records, without a state.
#pragma once

#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include <synod/record.hpp>

#include "journal/follow/entry_window.hpp"
#include "journal/follow/stretches.hpp"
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
  // It takes its verdicts from `known`, which must outlive it, and stops where those end.
  LogReplay(const Bookmark& from, const Stretches& known, const Digests& digests,
            Selection selection);

  // `place` is that of the record's batch.
  void add(const Record& record, const BatchPlace& place = {});
  // The next records are those of a checkpoint.
  void add_checkpoint(RoundNum round);

  // The journal lacks the round after window().through().
  [[nodiscard]] bool has_gap() const { return has_gap_; }
  // The gap lies only in the stretches.
  [[nodiscard]] bool lacks_verdict() const { return lacks_verdict_; }
  // For the end of the window. `next` is the place of the first batch that was not added.
  [[nodiscard]] Bookmark bookmark(const BatchPlace& next) const;
  // The verdicts that it has worked out since the last call.
  [[nodiscard]] std::vector<bool> take_verdicts() { return std::exchange(is_skipped_, {}); }
  // About as much memory as its entries take.
  [[nodiscard]] std::uint64_t bytes() const {
    return window_.bytes() + held_payload_bytes_ + held_.size() * kHeldBytes;
  }
  [[nodiscard]] EntryWindow& window() { return window_; }
  [[nodiscard]] const EntryWindow& window() const { return window_; }

 private:
  static constexpr std::uint64_t kHeldBytes = 200;

  struct Held {
    CoordNum coord;
    Entry entry;
    bool is_committed = false;
    BatchPlace place;
  };

  void hold(PlacedEntry placed, bool is_committed, const BatchPlace& place);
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
  const Stretches* known_ = nullptr;  // If it is null, the table of origins decides.
  std::vector<bool> is_skipped_;
  protocol::Origins origins_;
  RoundNum time_step_;
  std::uint64_t digest_;
  bool is_founded_;
  bool has_gap_ = false;
  bool lacks_verdict_ = false;
  std::map<RoundNum, Held> held_;  // Above the window: no more than the node itself has held.
  std::uint64_t held_payload_bytes_ = 0;
};

}  // namespace synod::follow
