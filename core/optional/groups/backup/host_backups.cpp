#include "groups/backup/host_backups.hpp"

#include <chrono>
#include <utility>

#include "host/node_options.hpp"

namespace synod::groups {

RegularBackups RegularBackups::take_from(NodeOptions& machines) {
  const Duration interval = backup_interval_of(machines);
  machines.backup_interval = Duration::zero();
  return {std::exchange(machines.backup_directory, {}), machines.backup, interval};
}

HostBackups::HostBackups(HostParts host, RegularBackups regular)
    : host_(std::move(host)),
      regular_(std::move(regular)),
      runtime_(host_.strand),
      schedule_(regular_.interval, regular_.directory, completeness_in_label),
      status_{.interval = regular_.interval} {
  runtime_.on_wake([this] { on_tick(); });
  if (regular_.interval != Duration::zero()) runtime_.wake_at(runtime_.now());
}

void HostBackups::on_tick() {
  runtime_.wake_at(runtime_.now().after(BackupSchedule::kTick));
  if (!schedule_.follow(host_.core.machines()->view(), runtime_.now(), status_)) return;
  requests_.push_back(
      {{.directory = regular_.directory, .options = regular_.options, .is_regular = true},
       nullptr});
  start_next();
}

void HostBackups::back_up(BackupWish wish, BackupRun::Done done) {
  constexpr std::size_t kRequestsMax = 16;
  if (wish.directory.empty() || wish.options.keep == 0) {
    return done(absl::InvalidArgumentError("a backup needs a directory, and `keep` of at least 1"));
  }
  if (requests_.size() > kRequestsMax) {
    return done(absl::UnavailableError("too many backups wait for the one into " +
                                       requests_.front().wish.directory + ": check that disk"));
  }
  requests_.push_back({std::move(wish), std::move(done)});
  start_next();
}

void HostBackups::give_up(GroupId group, const absl::Status& why) {
  if (const std::shared_ptr<BackupRun> run = run_) run->give_up(group, why);
}

void HostBackups::start_next() {
  if (file_ != nullptr || requests_.empty()) return;
  at_work_ = kept_at_work(host_.strand);
  file_ = std::make_unique<ArchiveFile>(requests_.front().wish.directory, runtime_);
  run_ = std::make_shared<BackupRun>(host_, *file_, requests_.front().wish);
  run_->start([this](absl::StatusOr<Backup> result) { end_run(std::move(result)); });
}

// The file must be gone, and its directory unlocked, before the caller hears of the backup.
void HostBackups::end_run(absl::StatusOr<Backup> result) {
  if (std::exchange(run_, nullptr) == nullptr) return;
  file_->close([this, result = std::move(result)](const absl::Status& /*removed*/) mutable {
    runtime_.post([this, result = std::move(result)]() mutable { on_ended(std::move(result)); });
  });
}

void HostBackups::on_ended(absl::StatusOr<Backup> result) {
  file_.reset();
  at_work_.reset();
  if (stopped_ != nullptr) return std::exchange(stopped_, nullptr)();
  if (requests_.empty()) return;  // stop() has answered them.
  Request request = std::move(requests_.front());
  requests_.pop_front();
  const std::string& directory = request.wish.directory;
  if (result.ok()) {
    ++status_.made;
    // Neither a stale backup nor a copy elsewhere may hide that the regular backups are old.
    const bool is_regular = regular_.directory.empty() || directory == regular_.directory;
    if (is_regular && !result->is_stale) status_.newest = std::chrono::system_clock::now();
    std::string text = "backed up the groups as " + result->path;
    if (result->is_stale) {
      ++status_.stale;
      text += " (" + explain_completeness(journal_format::Completeness::kKnownStale) + ")";
    }
    host_.workshop.log(GroupId(0), LogLevel::kInfo, text);
  } else {
    ++status_.failed;
    const std::string text =
        "the backup into " + directory + " failed: " + std::string(result.status().message());
    result = absl::Status(result.status().code(), text);
    host_.workshop.log(GroupId(0), LogLevel::kWarning, text);
  }
  start_next();
  request.done != nullptr ? request.done(std::move(result))
                          : schedule_.on_ended(result.ok(), runtime_.now());
}

void HostBackups::stop() {
  runtime_.rest();
  end_run(absl::CancelledError());
  for (Request& request : std::exchange(requests_, {})) {
    if (request.done == nullptr) continue;
    request.done(absl::CancelledError("the host was shut down before the backup was whole"));
  }
}

void HostBackups::wait_stopped(Task done) {
  if (file_ == nullptr) return done();
  stopped_ = std::move(done);
}

}  // namespace synod::groups
