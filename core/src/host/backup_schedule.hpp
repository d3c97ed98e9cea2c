// Decides when a node with NodeOptions::backup_directory makes a backup.
#pragma once

#include <chrono>
#include <future>
#include <optional>
#include <span>
#include <string>

#include <synod/node_status.hpp>
#include <synod/replica_view.hpp>

#include "journal/backup/completeness.hpp"

namespace synod {

// Tells the completeness of a backup from the first journal_format::kHeaderBytes of its file.
using CompletenessReader = journal_format::Completeness (*)(std::span<const std::byte>);

// A backup is due an interval after the newest complete one in the directory, so restarts neither
// delay backups nor push the older ones out. It waits until the node has caught up with a leader,
// because it would fail before that.
class BackupSchedule {
 public:
  using Time = std::chrono::system_clock::time_point;

  static constexpr std::chrono::milliseconds kTick{250};

  BackupSchedule(Duration interval, std::string directory, CompletenessReader reader);

  // Call it once a tick. It looks for the newest backup, notes that in `status`, and calls begin().
  // From then on it answers as take_turn() does.
  [[nodiscard]] bool follow(const ReplicaView& node, Timestamp now, BackupStatus& status);
  // Nothing is due before this call. `newest` is the time of the newest complete backup.
  void begin(std::optional<Time> newest, Time now, Timestamp steady_now);
  // Whether to make a backup now. After true, nothing is due until on_ended().
  [[nodiscard]] bool take_turn(const ReplicaStatus& node, Timestamp now);
  void on_ended(bool has_succeeded, Timestamp now);

 private:
  Duration interval_;
  std::string directory_;
  CompletenessReader reader_;
  std::future<std::optional<Time>> search_;  // For the newest backup, until begin().
  bool has_begun_ = false;
  Timestamp due_at_ = Timestamp::max();
  Timestamp began_at_;
  std::optional<RoundNum> goal_;  // The highest round that the node knew when a backup was due.
};

}  // namespace synod
