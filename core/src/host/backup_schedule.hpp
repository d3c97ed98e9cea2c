// Decides when a node with NodeOptions::backup_directory makes a backup.
#pragma once

#include <chrono>
#include <future>
#include <optional>
#include <span>
#include <string>

#include <synod/replica_view.hpp>

#include "journal/backup/completeness.hpp"

namespace synod {

// A backup is due an interval after the newest complete one in the directory, so restarts neither
// delay backups nor push the older ones out. It waits until the node has caught up with a leader,
// because it would fail before that.
class BackupSchedule {
 public:
  using Time = std::chrono::system_clock::time_point;

  explicit BackupSchedule(Duration interval);

  // Nothing is due before this call. `newest` is the time of the newest complete backup.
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

// Tells the completeness of a backup from the first journal_format::kHeaderBytes of its file.
using CompletenessReader = journal_format::Completeness (*)(std::span<const std::byte>);

// The time of the newest complete backup of `cluster` in `directory`. Another thread looks, because
// that disk may hang; the future's destructor does not wait for it.
[[nodiscard]] std::future<std::optional<BackupSchedule::Time>> find_newest_backup(
    const std::string& directory, ClusterId cluster, CompletenessReader reader);

}  // namespace synod
