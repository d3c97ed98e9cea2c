// Decides when a node with NodeOptions::backup_interval makes a backup.
#pragma once

#include <chrono>
#include <future>
#include <optional>
#include <string>

#include <synod/replica_view.hpp>

namespace synod {

// A backup is due an interval after the newest one in the directory, so restarts neither delay
// backups nor push the older ones out. It waits until the node has caught up with a leader: a node
// that is cut off would make new files of an old state.
class BackupSchedule {
 public:
  using Time = std::chrono::system_clock::time_point;

  explicit BackupSchedule(Duration interval);

  // Nothing is due before this call. `newest` is the time of the directory's newest backup.
  void begin(std::optional<Time> newest, Time now, Timestamp steady_now);
  [[nodiscard]] bool has_begun() const { return has_begun_; }
  // Whether to make a backup now. After true, nothing is due until on_ended().
  [[nodiscard]] bool take_turn(const ReplicaStatus& node, Timestamp now);
  void on_ended(bool has_succeeded, Timestamp now);

 private:
  Duration interval_;
  bool has_begun_ = false;
  Timestamp due_at_ = Timestamp::max();
  Timestamp began_at_;
  std::optional<RoundNum> goal_;  // The highest round that the node knew when a backup was due.
};

// The time of the newest backup of `cluster` in `directory`. Another thread looks, because that
// disk may hang; the future's destructor does not wait for it.
[[nodiscard]] std::future<std::optional<BackupSchedule::Time>> find_newest_backup(
    const std::string& directory, ClusterId cluster);

}  // namespace synod
