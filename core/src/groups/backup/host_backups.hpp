// The backups of one host, on request and on a schedule (ADR 71).
#pragma once

#include <deque>
#include <future>
#include <memory>
#include <optional>
#include <string>

#include "groups/backup/backup_run.hpp"
#include "host/backup_schedule.hpp"

namespace synod::groups {

// The regular backups that HostOptions::machines asks for.
struct RegularBackups {
  std::string directory;
  BackupOptions options;
  Duration interval = Duration::zero();

  // Takes them out, because the node of group 0 would back up only the catalog.
  [[nodiscard]] static RegularBackups take_from(NodeOptions& machines);
  // Empty if they are valid.
  [[nodiscard]] static std::string refusal_of(const NodeOptions& machines);
};

// Makes one backup at a time. The destructor drops the completions.
class HostBackups {
 public:
  HostBackups(HostParts host, RegularBackups regular);

  void back_up(BackupWish wish, BackupRun::Done done);
  [[nodiscard]] const BackupStatus& status() const { return status_; }
  // Ends all backups. No call may follow.
  void stop();

 private:
  struct Request {
    BackupWish wish;
    BackupRun::Done done;  // Empty: it is a regular one.
  };

  void follow_schedule();
  void start_next();
  void on_ended(absl::StatusOr<Backup> result);

  HostParts host_;
  RegularBackups regular_;
  AsioRuntime runtime_;
  BackupSchedule schedule_;
  std::future<std::optional<BackupSchedule::Time>> newest_;  // Until the schedule has begun.
  BackupStatus status_;
  std::deque<Request> requests_;  // The first one runs.
  std::shared_ptr<BackupRun> run_;
};

}  // namespace synod::groups
