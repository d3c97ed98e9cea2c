#include "host/node_backups.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>

#include <asio/execution/outstanding_work.hpp>
#include <asio/prefer.hpp>

#include <synod/detail/check.hpp>

namespace synod {
namespace {

constexpr std::size_t kWaitingBackupsMax = 16;

absl::Status stopped_before_backup() {
  return absl::CancelledError("the node was shut down before the backup was whole");
}

}  // namespace

void NodeBackups::back_up(std::string directory, BackupOptions options, Done done) {
  if (directory.empty()) return done(absl::InvalidArgumentError("name a directory for the backup"));
  if (options.keep == 0) {
    return done(absl::InvalidArgumentError("BackupOptions::keep must be at least 1"));
  }
  if (waiting_.size() + without_snapshot_ >= kWaitingBackupsMax) {
    return done(absl::UnavailableError(
        running_.has_value() ? "too many backups wait for the one into " +
                                   running_->request.directory + ": check that disk"
                             : "too many backups wait for a snapshot: wait for their answers"));
  }
  ++without_snapshot_;
  runner_.take_snapshot([this, request = Request{std::move(directory), options, std::move(done)}](
                            const absl::StatusOr<SavedSnapshot>& saved) mutable {
    --without_snapshot_;
    saved.ok() ? add(std::move(request)) : request.done(saved.status());
  });
}

// If an automatic backup is already waiting, it will use the newest snapshot.
void NodeBackups::on(const SnapshotTaken& taken) {
  if (options_.backup_directory.empty() || !taken.snapshot.has_value()) return;
  if (std::ranges::any_of(waiting_, [](const Request& each) { return !each.done; })) return;
  add({options_.backup_directory, options_.backup, nullptr});
}

void NodeBackups::add(Request request) {
  if (is_stopping_) return answer(std::move(request), stopped_before_backup());
  waiting_.push_back(std::move(request));
  start_next();
}

void NodeBackups::start_next() {
  if (running_.has_value() || waiting_.empty()) return;
  const std::optional<SavedSnapshot> snapshot = runner_.hold_snapshot();
  SYNOD_CHECK(snapshot.has_value(), "A backup waits only after a snapshot was saved.");
  const journal_format::BackupPlan plan{.owner = {ClusterId::of(options_.cluster), options_.id},
                                        .identity = runner_.view().cluster_id,
                                        .snapshot = *snapshot,
                                        .keep = waiting_.front().options.keep,
                                        .part_bytes = options_.limits.snapshot_part_bytes};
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
  if (request.done) return request.done(std::move(result));
  const bool had_warned = std::exchange(has_warned_, !result.ok());
  if (result.ok() || had_warned || is_stopping_) return;
  warn_(std::string(result.status().message()) + ". The node tries again with its next snapshot");
}

void NodeBackups::stop(absl::AnyInvocable<void()> done) {
  is_stopping_ = true;
  for (Request& request : std::exchange(waiting_, {})) {
    answer(std::move(request), stopped_before_backup());
  }
  if (!running_.has_value()) return done();
  stopped_ = std::move(done);
  running_->writer->cancel(stopped_before_backup());
}

}  // namespace synod
