// The backups of one node (ADR 39).
#pragma once

#include <list>
#include <memory>
#include <optional>
#include <string>

#include <asio/steady_timer.hpp>

#include <synod/backup.hpp>
#include <synod/detail/node_core.hpp>
#include <synod/node_options.hpp>
#include <synod/posix_file_system.hpp>

#include "host/backup_schedule.hpp"
#include "journal/backup_writer.hpp"
#include "node/runner.hpp"

namespace synod {

// Writes one backup at a time, with a thread of its own for the disk. Called on the node's strand.
// A backup is complete only if its snapshot was asked for after a linearizable read had succeeded.
class NodeBackups {
 public:
  using Done = absl::AnyInvocable<void(absl::StatusOr<Backup>)>;
  using Warn = absl::AnyInvocable<void(std::string)>;

  // The storage must live until stop() is done; the other arguments outlive this object.
  NodeBackups(const NodeOptions& options, AsioRuntime& runtime, Runner& runner, Storage& storage,
              Warn warn);

  // Reads if `demand` asks for that, takes a snapshot, and backs it up.
  void back_up(std::string directory, BackupOptions options, BackupDemand demand, Done done);
  // Makes no more scheduled backups. Until then, the schedule keeps the executor at work.
  void end_schedule() { timer_.reset(); }
  [[nodiscard]] const BackupStatus& status() const { return status_; }
  // Ends all backups, and calls `done` when the last write has ended. Call it once, after the
  // runner has shut down.
  void stop(absl::AnyInvocable<void()> done);

 private:
  struct Request {
    std::string directory;
    BackupOptions options;
    Done done;  // Empty: it is for NodeOptions::backup_directory.
    journal_format::Completeness completeness = journal_format::Completeness::kKnownStale;
  };
  struct Running {
    Request request;
    Strand at_work;  // The context has nothing else to wait for while the other thread writes.
    std::unique_ptr<PosixFileSystem> files;
    std::shared_ptr<journal_format::BackupWriter> writer;
  };

  void wait_for_turn();
  void read_for(Request request, BackupDemand demand);
  void on_read(Request request, BackupDemand demand, const absl::Status& read);
  void snapshot_and_add(Request request);
  void add(Request request);
  void start_next();
  void on_written(absl::StatusOr<Backup> result);
  void answer(Request request, absl::StatusOr<Backup> result);
  void record(const Request& request, const absl::StatusOr<Backup>& result);

  const NodeOptions& options_;
  AsioRuntime& runtime_;
  Runner& runner_;
  Storage& storage_;
  Warn warn_;
  std::list<Request> waiting_;
  std::size_t without_snapshot_ = 0;  // Requests that wait for their read or their snapshot.
  std::optional<Running> running_;
  bool has_warned_ = false;  // Since the last automatic backup that succeeded.
  bool is_stopping_ = false;
  absl::AnyInvocable<void()> stopped_;
  BackupStatus status_;
  BackupSchedule schedule_;
  std::shared_ptr<asio::steady_timer> timer_;  // Null without a schedule.
};

}  // namespace synod
