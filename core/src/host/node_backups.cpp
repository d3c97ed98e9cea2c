#include "host/node_backups.hpp"

#include <filesystem>
#include <utility>

#include <asio/execution/outstanding_work.hpp>
#include <asio/prefer.hpp>

#include <synod/log.hpp>
#include <synod/status.hpp>

#include "host/node_options.hpp"

namespace synod {
namespace {

constexpr std::size_t kWaitingBackupsMax = 16;
constexpr std::chrono::seconds kOptionalReadTime(1);

absl::Status stopped_before_backup() {
  return absl::CancelledError("the node was shut down before the backup was whole");
}

absl::Status unconfirmed_backup(const absl::Status& read) {
  return absl::UnavailableError(
      "this node cannot confirm that it has all acknowledged entries (" +
      std::string(read.message()) +
      "). Back up another node, or save what this one has with `synod backup DIR stale`");
}

}  // namespace

NodeBackups::NodeBackups(const NodeOptions& options, AsioRuntime& runtime, Runner& runner,
                         Storage& storage, Warn warn)
    : options_(options),
      runtime_(runtime),
      runner_(runner),
      storage_(storage),
      warn_(std::move(warn)),
      status_{.interval = backup_interval_of(options)},
      schedule_(status_.interval, options.backup_directory,
                journal_format::completeness_in_header) {
  if (options.backup_directory.empty()) return;
  timer_ = std::make_shared<asio::steady_timer>(runtime.strand());
  wait_for_turn();
}

void NodeBackups::wait_for_turn() {
  timer_->expires_after(BackupSchedule::kTick);
  timer_->async_wait([this, timer = std::weak_ptr(timer_)](const asio::error_code&) {
    if (timer.expired()) return;
    wait_for_turn();
    if (!schedule_.follow(runner_.view(), runtime_.now(), status_)) return;
    read_for({options_.backup_directory, options_.backup, nullptr}, BackupDemand::kComplete);
  });
}

void NodeBackups::back_up(std::string directory, BackupOptions options, BackupDemand demand,
                          Done done) {
  if (directory.empty()) return done(absl::InvalidArgumentError("name a directory for the backup"));
  if (options.keep == 0) {
    return done(absl::InvalidArgumentError("BackupOptions::keep must be at least 1"));
  }
  if (waiting_.size() + without_snapshot_ >= kWaitingBackupsMax) {
    return done(absl::UnavailableError(
        running_.has_value()
            ? "too many backups wait for the one into " + running_->request.directory +
                  ": check that disk"
            : "too many backups wait for a read or a snapshot: wait for their answers"));
  }
  read_for({std::move(directory), options, std::move(done)}, demand);
}

void NodeBackups::read_for(Request request, BackupDemand demand) {
  if (demand == BackupDemand::kNone) return snapshot_and_add(std::move(request));
  ReadRequest read;
  if (demand == BackupDemand::kIfPossible) read.deadline = runtime_.now().after(kOptionalReadTime);
  read.done = [this, demand, request = std::move(request)](const absl::Status& status) mutable {
    --without_snapshot_;
    on_read(std::move(request), demand, status);
  };
  ++without_snapshot_;
  runner_.read(std::move(read));
}

void NodeBackups::on_read(Request request, BackupDemand demand, const absl::Status& read) {
  const std::optional<AppendError> error = append_error(read);
  if (is_stopping_ || (error.has_value() && error->kind == AppendErrorKind::kShutDown)) {
    return answer(std::move(request), stopped_before_backup());
  }
  if (!read.ok() && demand == BackupDemand::kComplete) {
    return answer(std::move(request), unconfirmed_backup(read));
  }
  request.completeness = journal_format::stale_if(!read.ok());
  snapshot_and_add(std::move(request));
}

void NodeBackups::snapshot_and_add(Request request) {
  ++without_snapshot_;
  runner_.take_snapshot(
      [this, request = std::move(request)](const absl::StatusOr<SavedSnapshot>& saved) mutable {
        --without_snapshot_;
        saved.ok() ? add(std::move(request)) : answer(std::move(request), saved.status());
      },
      /*needs_state=*/true);
}

void NodeBackups::add(Request request) {
  if (is_stopping_) return answer(std::move(request), stopped_before_backup());
  waiting_.push_back(std::move(request));
  start_next();
}

void NodeBackups::start_next() {
  if (running_.has_value() || waiting_.empty()) return;
  const std::optional<SavedSnapshot> snapshot = runner_.hold_snapshot();
  if (!snapshot.has_value()) {  // A stub has replaced it while these waited.
    for (Request& request : std::exchange(waiting_, {})) snapshot_and_add(std::move(request));
    return;
  }
  const journal_format::BackupPlan plan{.owner = {ClusterId::of(options_.cluster), options_.id},
                                        .identity = runner_.view().cluster_id,
                                        .snapshot = *snapshot,
                                        .keep = waiting_.front().options.keep,
                                        .part_bytes = options_.limits.snapshot_part_bytes,
                                        .completeness = waiting_.front().completeness,
                                        .is_regular = !waiting_.front().done};
  auto files = std::make_unique<PosixFileSystem>(waiting_.front().directory, runtime_);
  const auto writer = std::make_shared<journal_format::BackupWriter>(storage_, *files, plan);
  running_.emplace(
      Running{std::move(waiting_.front()),
              asio::prefer(runtime_.strand(), asio::execution::outstanding_work.tracked),
              std::move(files), writer});
  waiting_.pop_front();
  writer->start([this](absl::StatusOr<Backup> result) { on_written(std::move(result)); });
}

// The directory is unlocked before the caller hears of the backup.
void NodeBackups::on_written(absl::StatusOr<Backup> result) {
  Request request = std::move(running_->request);
  running_.reset();
  runner_.release_snapshot();
  answer(std::move(request), std::move(result));
  is_stopping_ ? runtime_.post(std::move(stopped_)) : start_next();
}

void NodeBackups::answer(Request request, absl::StatusOr<Backup> result) {
  if (result.ok()) {
    result->path = std::filesystem::path(request.directory) / result->path;
  } else {
    result = absl::Status(result.status().code(),
                          "the backup into " + request.directory +
                              " failed: " + std::string(result.status().message()));
  }
  record(request, result);
  if (request.done) return request.done(std::move(result));
  schedule_.on_ended(result.ok(), runtime_.now());
  const bool had_warned = std::exchange(has_warned_, !result.ok());
  if (result.ok() || had_warned || is_stopping_) return;
  warn_(std::string(result.status().message()) + ". The node tries again within a minute");
}

// The failure of an automatic backup is an event instead, because no caller hears of it.
void NodeBackups::record(const Request& request, const absl::StatusOr<Backup>& result) {
  if (is_stopping_ && !result.ok()) return;
  LogRecord line{.source = "node " + to_string(options_.id),
                 .fields = {{"node", options_.id.value()},
                            {"event", result.ok() ? "backup" : "backup_failed"}}};
  if (result.ok()) {
    ++status_.made;
    // Neither a stale backup nor a copy elsewhere may hide that the regular backups are old.
    const bool is_regular =
        options_.backup_directory.empty() || request.directory == options_.backup_directory;
    if (is_regular && !result->is_stale) status_.newest = line.time;
    line.text = "backed up round " + to_string(result->round) + " as " + result->path;
    if (result->is_stale) {
      ++status_.stale;
      line.text += " (" + explain_completeness(request.completeness) + ")";
    }
    line.fields.insert(line.fields.end(),
                       {{"round", result->round.value()},
                        {"bytes", result->bytes},
                        {"path", result->path},
                        {"completeness", completeness_word(request.completeness)}});
  } else {
    ++status_.failed;
    line.level = LogLevel::kWarning;
    line.text = std::string(result.status().message());
  }
  if (result.ok() || request.done) log_for(options_, std::move(line));
}

void NodeBackups::stop(absl::AnyInvocable<void()> done) {
  is_stopping_ = true;
  end_schedule();
  for (Request& request : std::exchange(waiting_, {})) {
    answer(std::move(request), stopped_before_backup());
  }
  if (!running_.has_value()) return done();
  stopped_ = std::move(done);
  running_->writer->cancel(stopped_before_backup());
}

}  // namespace synod
