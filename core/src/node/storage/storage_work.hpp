// What a running node asks of its storage: writes, the parts of snapshots, and reads.
#pragma once

#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <synod/detail/lifetime.hpp>
#include <synod/node_status.hpp>
#include <synod/runtime.hpp>
#include <synod/storage.hpp>

#include "node/shared/runner_shared.hpp"
#include "node/storage/disk_watch.hpp"
#include "node/storage/scrubber.hpp"
#include "node/storage/snapshot_callers.hpp"
#include "node/storage/snapshot_holds.hpp"
#include "node/storage/snapshot_reads.hpp"
#include "node/storage/snapshot_schedule.hpp"
#include "node/storage/storage_driver.hpp"
#include "node/storage/write_queue.hpp"

namespace synod {

// Has at most one write of records and one part of a snapshot under way. Steps the replica with
// their results, and with the beginning and the end of trouble with the disk. Messages that waited
// for a write go to `leaving`.
class StorageWork {
 public:
  StorageWork(const RunnerShared& shared, StorageDriver& driver, Runtime& runtime, Storage& storage,
              const StateMachine& state, RunnerStats& stats, std::vector<Outgoing>& leaving);
  ~StorageWork() { write_->owner = nullptr; }
  StorageWork(const StorageWork&) = delete;
  StorageWork& operator=(const StorageWork&) = delete;

  // The entries that the storage held at the start count towards the next snapshot.
  void recover(const Loaded& loaded);
  void recover(const std::vector<Record>& records);

  // Takes the records out of `output`, and the messages that wait for them.
  void gather(protocol::Output& output) {
    writes_.gather(output, leaving_);
    shared_.memory.unwritten_bytes = writes_.bytes();
    // Otherwise lazy records would make the node refuse appends while its disk is idle.
    if (writes_.bytes() > unwritten_bytes_max() / 2) want_all();
  }
  [[nodiscard]] bool may_write() const { return writes_.in_flight() == nullptr && !writes_wait(); }
  // Begins the next write, if one is due and none is under way.
  void start_write() {
    if (may_write()) start_next_write();
  }
  // Makes all queued batches due now.
  void want_all() { writes_.want_all(); }

  void pass_on_snapshot_work(protocol::Output& output) {
    holds_.set_sent(output.held_snapshot);
    if (output.checkpoint || !output.snapshot_reads.empty() || output.snapshot_part.has_value())
      begin_snapshot_work(output);
  }
  void on(const SnapshotTaken& taken);
  [[nodiscard]] SnapshotCallers& snapshot_callers() { return snapshot_callers_; }
  [[nodiscard]] SnapshotHolds& holds() { return holds_; }

  [[nodiscard]] Timestamp deadline() const;
  // Call it at the node's deadlines, and in each turn while a snapshot is owed.
  void run_timers();
  [[nodiscard]] bool owes_snapshot() const { return schedule_.is_owed(); }
  void watch_disk() {
    if (!is_disk_well()) look_at_disk();
  }
  // After a write: whether nothing is left to do before `time`.
  [[nodiscard]] bool is_idle_until(Timestamp time) const {
    return !writes_.is_wanted() && deadline() >= time && !owes_snapshot() && is_disk_well();
  }
  void expect_stubs() { schedule_.expect_stubs(); }
  void start_scrubbing() { scrubber_.start(); }
  void note_damage() { scrubber_.note_damage(); }
  void note_lost_votes() { scrubber_.note_lost_votes(); }

  [[nodiscard]] std::uint64_t snapshot_bytes() const { return schedule_.last_size(); }
  [[nodiscard]] SnapshotPause::Sizes sizes() const { return schedule_.sizes(); }
  // The node's thread has stood still for so long, which is no fault of the disk.
  void excuse(Duration pause) { disk_watch_.excuse(pause); }
  [[nodiscard]] DiskStatus status(Timestamp now) const;
  // More waits for the disk than this node may hold in memory.
  [[nodiscard]] bool is_behind() const {
    if (writes_.bytes() <= unwritten_bytes_max()) return false;
    // A limit that a decoration has lowered may be smaller than one entry.
    return writes_.bytes() > shared_.options.replica.limits.unwritten_bytes_max ||
           writes_.backlog_bytes() > shared_.memory.bytes_max;
  }
  [[nodiscard]] DiskLoad load() const {
    if (!is_behind()) return DiskLoad::kKeepsUp;
    return trouble_ != Trouble::kNone ? DiskLoad::kBehindInTrouble : DiskLoad::kBehind;
  }
  // Whether the storage answered the last write later, as one does that syncs.
  [[nodiscard]] bool writes_take_time() const { return last_start_ == WriteStart::kPending; }
  [[nodiscard]] bool lacks_space() const { return write_again_ != Timestamp::max(); }
  // Whether a stopping node has nothing more to wait for.
  [[nodiscard]] bool is_finished() const {
    return (lacks_space() || writes_.idle()) && !part_.has_value();
  }

 private:
  // How many quorum_timeout a write may take. No leader waits longer for a vote (Pace).
  static constexpr int kPatience = 10;
  static constexpr int kPatienceBehind = 5;

  // All that the completion of a write needs. With one pointer to it, that allocates nothing.
  struct Write {
    StorageWork* owner = nullptr;
    std::shared_ptr<const QueuedBatch> batch;  // The storage may outlive the owner.
  };

  [[nodiscard]] std::uint64_t unwritten_bytes_max() const {
    return std::min(shared_.options.replica.limits.unwritten_bytes_max, shared_.memory.bytes_max);
  }
  [[nodiscard]] bool is_disk_well() const {
    const Duration patience = kPatienceBehind * shared_.options.replica.quorum_timeout;
    return disk_watch_.is_quiet(shared_.now, patience, schedule_.last_size()) &&
           !storage_.is_nearly_full();
  }
  void look_at_disk();
  void begin_snapshot_work(protocol::Output& output);
  void tell_format();
  [[nodiscard]] bool may_run_out_of_space() const;
  void write_in_flight();
  void on_write_done(const absl::Status& status);
  void on_trouble(std::string why);
  void snapshot_if_due();
  void start_next_write();
  void on_part_saved(const absl::Status& status);
  [[nodiscard]] bool writes_wait() const {
    return part_.has_value() && schedule_.puts_first(*part_);
  }

  const RunnerShared& shared_;
  StorageDriver& driver_;
  Storage& storage_;
  const StateMachine& state_;
  RunnerStats& stats_;
  std::vector<Outgoing>& leaving_;
  Lifetime lifetime_;

  std::shared_ptr<Write> write_ = std::make_shared<Write>(Write{this, nullptr});
  WriteQueue writes_;
  Timestamp write_again_ = Timestamp::max();  // After a write that found no space.
  Timestamp mark_at_ = Timestamp::max();      // The next call of Storage::mark_durable().
  bool needs_marks_;
  WriteStart last_start_ = WriteStart::kWritten;
  DiskWatch disk_watch_;
  // It lasts until the disk has written what piled up meanwhile.
  enum class Trouble : std::uint8_t { kNone, kHangs, kFull };
  Trouble trouble_ = Trouble::kNone;
  std::uint8_t format_ = 0;   // The last one that the storage was told.
  WriteStatus write_status_;  // A copy, because the status outlives the storage.

  bool has_loss_ = false;  // From the start until the next checkpoint.
  SnapshotSchedule schedule_;
  SnapshotCallers snapshot_callers_;
  std::optional<SnapshotPart> part_;  // Until it is saved.
  SnapshotHolds holds_{storage_};
  SnapshotReads reads_{shared_, driver_, storage_};
  Scrubber scrubber_{shared_, driver_, storage_, schedule_};
};

}  // namespace synod
