// Writes snapshots to the storage, one at a time and part by part (ADR 33).
#pragma once

#include <algorithm>
#include <deque>
#include <memory>
#include <optional>
#include <string>

#include "protocol/shared/shared.hpp"
#include "protocol/snapshots/snapshot_codec.hpp"

namespace synod::protocol {

// Both ends of a transfer keep their place through a silence of so many idle_intervals.
inline constexpr int kBreakIntervalsMax = 60;

// Two nodes, or two starts of one, may write different bytes for the same round.
struct SnapshotName : SavedSnapshot {
  std::uint64_t checksum = 0;
  friend bool operator==(const SnapshotName&, const SnapshotName&) = default;
};

// Invariant: the storage gets the last part of another node's snapshot only if its checksum holds
// and it belongs to this cluster.
class SnapshotSaver {
 public:
  // `cluster` is the identity of the node's cluster, and 0 until that is known.
  SnapshotSaver(Shared& shared, const ClusterId& cluster) : shared_(shared), cluster_(cluster) {}

  // These three require is_idle(). take() returns false if the state cannot be saved.
  bool take(const SnapshotHead& head, StateMachine& state);
  // The same for a stub, which is complete only after `wait`, and when the database has synced.
  void take_stub(const SnapshotHead& head, StateMachine& state, Duration wait);
  void receive(const SnapshotName& name);
  // The next bytes of the snapshot that it receives.
  void add(Payload bytes);
  // Gives the snapshot up, unless the saver has all of its bytes.
  void abandon();
  // The node's thread has stood still for so long to begin the snapshot that is under way.
  void note_pause(Duration pause) {
    if (job_.has_value()) job_->pause = pause;
  }

  // Hands out the next part; called once a turn.
  void settle();
  [[nodiscard]] Timestamp deadline() const;
  // True if that completed another node's snapshot.
  [[nodiscard]] bool part_saved();
  void part_found_no_space();

  [[nodiscard]] bool is_idle() const { return !job_.has_value() && !part_since_.has_value(); }
  [[nodiscard]] bool has_work() const { return !is_idle() || has_leftover_; }
  [[nodiscard]] bool is_receiving() const { return job_.has_value() && job_->foreign.has_value(); }
  [[nodiscard]] bool has_room() const;
  // The round of this node's own snapshot, while it is being saved.
  [[nodiscard]] std::optional<RoundNum> taking() const;
  // The same, unless it is a stub.
  [[nodiscard]] std::optional<RoundNum> taking_whole() const;
  // The disk or the state hangs, the disk is full, or the state failed to save a short time ago.
  [[nodiscard]] bool has_trouble() const;
  // A snapshot found no space a short time ago.
  [[nodiscard]] bool lacks_space() const { return shared_.now < lacks_space_until_; }
  void show(SnapshotStatus& status) const;

  // The newest snapshot in the storage, unless it cannot be used.
  [[nodiscard]] const std::optional<SnapshotName>& saved() const { return saved_; }
  void set_saved(std::optional<SnapshotName> saved) { saved_ = saved; }
  // Why this node cannot use the snapshot of `round`; empty if it can.
  [[nodiscard]] std::string refusal(RoundNum round, const std::optional<SnapshotHead>& head) const;
  // The same for another node's snapshot, which may also have applied an entry that is void.
  [[nodiscard]] std::string refusal_of_foreign(RoundNum round,
                                               const std::optional<SnapshotHead>& head) const;
  // The highest round of which the storage has a snapshot, or is getting one; 0 if none.
  [[nodiscard]] RoundNum highest_round() const {
    return std::max(saved_.has_value() ? saved_->round : RoundNum(0),
                    job_.has_value() ? job_->round : RoundNum(0));
  }

 private:
  struct Job {
    RoundNum round;
    std::deque<Payload> waiting = {};
    std::uint64_t added = 0;
    std::uint64_t handed_out = 0;
    RunningFingerprint checksum = {};  // Of what was added.
    // This node's own snapshot: the bytes that remain to be added.
    std::unique_ptr<FrozenState> pieces = {};
    Payload rest = {};
    bool is_stub = false;
    Duration pause = Duration::zero();
    // Another node's snapshot.
    std::optional<SnapshotName> foreign = {};
    std::optional<SnapshotSections> unchecked_head = {};

    [[nodiscard]] bool has_all() const { return foreign ? added == foreign->size : !pieces; }
  };

  struct Failure {
    Timestamp at;
    std::string text;
  };

  [[nodiscard]] bool add_pieces();
  void add_end();
  [[nodiscard]] SnapshotPart next_part();
  [[nodiscard]] std::string check(const SnapshotPart& part);
  void fail();
  void drop_job();

  Shared& shared_;
  const ClusterId& cluster_;
  const StateMachine* state_ = nullptr;  // Of the last take().
  std::optional<Job> job_;
  std::optional<Timestamp> part_since_;   // While the storage works on a part.
  std::optional<Failure> failure_;        // Until the state is saved again.
  std::optional<Timestamp> waits_since_;  // For a database to give a piece, or to sync.
  std::uint64_t rest_bytes_ = 0;          // What the state has last saved outside its pieces.
  Timestamp stub_due_at_;
  Timestamp lacks_space_until_;
  bool has_leftover_ = false;  // The storage holds the beginning of a snapshot.
  bool warned_of_refusal_ = false;
  std::optional<SnapshotName> saved_;

  SYNOD_RECORDED(state_, job_, part_since_, failure_, lacks_space_until_, has_leftover_,
                 warned_of_refusal_, saved_, waits_since_, stub_due_at_, rest_bytes_);
};

}  // namespace synod::protocol
