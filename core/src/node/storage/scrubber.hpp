// Has the storage checked while the node runs, and repairs damage from the node's memory.
#pragma once

#include <optional>
#include <string>

#include <synod/detail/lifetime.hpp>
#include <synod/node_status.hpp>
#include <synod/storage.hpp>

#include "node/shared/runner_shared.hpp"
#include "node/storage/scrub_loop.hpp"
#include "node/storage/snapshot_schedule.hpp"
#include "node/storage/storage_driver.hpp"

namespace synod {

// While the storage is damaged, it asks the replica for snapshots: each comes with a checkpoint,
// and the two replace all that the storage held. A check that finds damage warns once, and so does
// the first sound check after it. With the scrub off there are no checks, so damage counts as
// repaired only when the node has seen its cure.
class Scrubber {
 public:
  Scrubber(const RunnerShared& shared, StorageDriver& driver, Storage& storage,
           const SnapshotSchedule& schedule)
      : shared_(shared), driver_(driver), storage_(storage), schedule_(schedule) {}
  Scrubber(const Scrubber&) = delete;
  Scrubber& operator=(const Scrubber&) = delete;

  void start() { loop_.start(shared_.now); }
  // The start or a read for a peer has met a damaged file. A snapshot with its checkpoint cures it.
  void note_damage();
  // The disk has forgotten votes. The node's admission with a new incarnation cures that.
  void note_lost_votes();
  void note_checkpoint(RoundNum round) { checkpoint_ = round; }
  // Call it after each write and each saved snapshot.
  void look_for_cure() {
    if (status().has_damage() && !loop_.is_on()) await_cure();
  }
  [[nodiscard]] Timestamp deadline() const { return loop_.step_at(); }
  void run_timers();
  [[nodiscard]] const ScrubStatus& status() const { return loop_.status(); }

 private:
  void check_snapshot(std::uint64_t bytes_max, ScrubDone done);
  void on(const Scrubbed& scrubbed);
  void ask_for_repair();
  void await_cure();

  const RunnerShared& shared_;
  StorageDriver& driver_;
  Storage& storage_;
  const SnapshotSchedule& schedule_;
  Lifetime lifetime_;
  ScrubLoop loop_{shared_.options.replica};
  std::uint64_t snapshot_offset_ = 0;  // For a storage without a check of its own.
  // These three matter only with the scrub off.
  bool awaits_checkpoint_ = false;
  bool awaits_admission_ = false;
  std::optional<RoundNum> checkpoint_;  // The last one that was written since the damage.
};

}  // namespace synod
