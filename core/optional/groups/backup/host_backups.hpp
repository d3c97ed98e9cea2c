// The backups of one host, on request and on a schedule (ADR 71).
#pragma once

#include <deque>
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
};

// Makes one backup at a time. The destructor drops the completions.
class HostBackups {
 public:
  HostBackups(HostParts host, RegularBackups regular);

  void back_up(BackupWish wish, BackupRun::Done done);
  [[nodiscard]] const BackupStatus& status() const { return status_; }
  // The backup that runs no longer waits for this group.
  void give_up(GroupId group, const absl::Status& why);
  // Ends all backups. None may be asked for afterwards.
  void stop();
  // After stop(): calls `done` when the destructor need not wait for a disk. It may destroy this
  // object.
  void wait_stopped(Task done);

 private:
  struct Request {
    BackupWish wish;
    BackupRun::Done done;  // Empty: it is a regular one.
  };

  void on_tick();
  void start_next();
  void end_run(absl::StatusOr<Backup> result);
  void on_ended(absl::StatusOr<Backup> result);

  HostParts host_;
  RegularBackups regular_;
  AsioRuntime runtime_;
  BackupSchedule schedule_;
  BackupStatus status_;
  std::deque<Request> requests_;  // The first one runs.
  // The context has nothing else to wait for while a thread writes.
  std::optional<asio::any_io_executor> at_work_;
  std::unique_ptr<ArchiveFile> file_;  // From the start of a run until it is closed.
  std::shared_ptr<BackupRun> run_;
  Task stopped_;
};

}  // namespace synod::groups
