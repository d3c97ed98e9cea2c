// Has the storage checked while the node runs, and repairs damage from the node's memory.
#pragma once

#include <memory>
#include <string>

#include <synod/node_status.hpp>
#include <synod/storage.hpp>

#include "node/shared/runner_shared.hpp"
#include "node/storage/snapshot_schedule.hpp"
#include "node/storage/storage_driver.hpp"

namespace synod {

// Has at most one check under way, and paces them by Tuning::scrub_bytes_per_second. While the
// storage reports damage, it asks the replica for snapshots: each comes with a checkpoint, and the
// two replace all that the storage held. It warns once of the damage, and once of the repair.
class Scrubber {
 public:
  Scrubber(const RunnerShared& shared, StorageDriver& driver, Storage& storage,
           const SnapshotSchedule& schedule)
      : shared_(shared), driver_(driver), storage_(storage), schedule_(schedule) {}
  Scrubber(const Scrubber&) = delete;
  Scrubber& operator=(const Scrubber&) = delete;

  // The first pass follows after a pause, because a start has just read everything.
  void start();
  // Counts damage that the start or a peer has found. The next sound check counts its repair.
  void note_damage();
  [[nodiscard]] Timestamp deadline() const { return check_at_; }
  void run_timers();
  [[nodiscard]] const ScrubStatus& status() const { return status_; }

 private:
  void check_snapshot(std::uint64_t bytes_max, ScrubDone done);
  void on(const Scrubbed& scrubbed);
  void on_damage(const std::string& damage);
  [[nodiscard]] Duration pause() const;

  const RunnerShared& shared_;
  StorageDriver& driver_;
  Storage& storage_;
  const SnapshotSchedule& schedule_;
  std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);  // Completions hold it weakly.
  ScrubStatus status_;
  Timestamp check_at_ = Timestamp::max();  // max() while a check is under way.
  Timestamp may_repair_at_;
  int repairs_ = 0;                    // Attempts since the last pass without damage.
  std::uint64_t snapshot_offset_ = 0;  // For a storage without a check of its own.
};

}  // namespace synod
