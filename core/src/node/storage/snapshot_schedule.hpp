// Decides when a node takes a snapshot by itself, and so bounds its journal (ADR 33).
#pragma once

#include <cstdint>
#include <optional>

#include <synod/snapshot.hpp>
#include <synod/types.hpp>

#include "node/storage/snapshot_pause.hpp"

namespace synod {

class SnapshotSchedule {
 public:
  // With `every_bytes` 0 no snapshot is ever due.
  SnapshotSchedule(std::uint64_t every_bytes, Duration retry)
      : every_bytes_(every_bytes), retry_(retry) {}

  void entries_written(std::uint64_t bytes) {
    bytes_ += bytes;
    bytes_while_saving_ += bytes;
    unsaved_bytes_ += bytes;
    written_bytes_ += bytes;
  }
  void first_part() { bytes_while_saving_ = part_end_ = 0; }
  // The unfinished snapshot has so many bytes on the disk.
  void part_saved(std::uint64_t end) { part_end_ = end; }
  // The entries before a checkpoint no longer count.
  void checkpoint_begun(RoundNum round);
  void checkpoint_written(RoundNum round);
  // The state is on disk, so the snapshots that free the journal are small.
  void expect_stubs() { takes_stubs_ = true; }
  void make_due() { is_owed_ = true; }
  [[nodiscard]] bool is_owed() const { return is_owed_; }
  // True once for each snapshot; ended() follows. `early`: the storage is nearly full.
  [[nodiscard]] bool begins(Timestamp now, bool early,
                            const std::optional<std::uint64_t>& space_left);
  void ended(bool was_saved, Timestamp now);
  // Both apply to any snapshot, including another node's. found_no_space() returns true only for
  // the first failure in a row. Another node's snapshot says nothing about the size of an own one,
  // which may fit and free the journal.
  void saved(const SavedSnapshot& snapshot);
  [[nodiscard]] bool found_no_space(std::uint64_t size_min, bool is_foreign);

  // The space that records must leave to the next snapshot, if that can free enough to matter.
  // Entries usually add little more to a state than their own size.
  [[nodiscard]] std::uint64_t space_wanted() const;
  // Whether the records have run so far ahead of a snapshot that they must wait for this part.
  [[nodiscard]] bool puts_first(const SnapshotPart& part) const;
  [[nodiscard]] std::uint64_t last_size() const { return last_size_; }
  [[nodiscard]] SnapshotPause::Sizes sizes() const {
    return {.snapshot = last_size_, .written = written_bytes_, .unsaved = unsaved_bytes_};
  }
  [[nodiscard]] RoundNum saved_round() const { return saved_round_; }
  // A snapshot is saved, and its checkpoint waits for the disk.
  [[nodiscard]] bool is_about_to_free() const {
    return waiting_checkpoint_.has_value() && *waiting_checkpoint_ <= saved_round_;
  }

 private:
  [[nodiscard]] std::uint64_t next_size() const { return takes_stubs_ ? 0 : last_size_; }
  // Both in bytes of entries.
  [[nodiscard]] std::uint64_t least_worth_saving() const;
  [[nodiscard]] std::uint64_t due_after(bool early, std::optional<std::uint64_t> space_left) const;

  std::uint64_t every_bytes_;
  Duration retry_;
  std::uint64_t bytes_ = 0;  // Of entries since the last checkpoint.
  std::uint64_t bytes_while_saving_ = 0;
  std::uint64_t unsaved_bytes_ = 0;  // Of entries that no saved snapshot contains.
  std::uint64_t written_bytes_ = 0;  // Of all entries.
  std::uint64_t part_end_ = 0;
  std::uint64_t last_size_ = 0;
  std::uint64_t space_needed_ = 0;  // By an own snapshot that found no space.
  bool takes_stubs_ = false;
  bool lacked_space_ = false;
  bool is_under_way_ = false;
  bool is_owed_ = false;
  RoundNum saved_round_;
  std::optional<RoundNum> waiting_checkpoint_;  // The last one, until it is written.
  int failures_ = 0;
  Timestamp retry_at_;
};

}  // namespace synod
