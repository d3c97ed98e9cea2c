#include "groups/backup/host_recoveries.hpp"

#include <filesystem>
#include <string>
#include <system_error>

namespace synod::groups {

void HostRecoveries::start() {
  namespace fs = std::filesystem;
  std::error_code error;
  for (fs::directory_iterator each(storages_.imports_folder(), error), end; !error && each != end;
       each.increment(error)) {
    const std::string name = each->path().filename();
    if (std::error_code ignored; name.starts_with("unfinished-" + std::string(kRecoveryPrefix))) {
      fs::remove(each->path(), ignored);
    }
    if (!name.starts_with(kRecoveryPrefix)) continue;
    const std::uint64_t number = ++last_work_;
    const auto run = std::make_shared<RecoveryRun>(
        host_, storages_, [this, number](const absl::Status& /*logged*/) { works_.erase(number); });
    works_.emplace(number, Work{run});
    run->resume(name);
  }
}

void HostRecoveries::recover(RecoveryWish wish, RecoveryCommand::Done done) {
  constexpr std::size_t kWorksMax = 16;
  if (storages_.imports_folder().empty()) {
    return done(absl::FailedPreconditionError(
        "only a host with groups::shared_journal() can recover a single group"));
  }
  if (works_.size() >= kWorksMax) {
    return done(
        absl::UnavailableError("too many recoveries are under way on this machine: its log "
                               "says what they wait for"));
  }
  const std::uint64_t number = ++last_work_;
  const auto command = std::make_shared<RecoveryCommand>(
      host_, storages_, std::move(wish), [this, number](absl::StatusOr<RecoveryReport> report) {
        works_.extract(number).mapped().done(std::move(report));
      });
  works_.emplace(number, Work{command, std::move(done)});
  command->start();
}

void HostRecoveries::stop() {
  for (auto& [number, work] : std::exchange(works_, {})) {
    if (work.done == nullptr) continue;
    work.done(absl::CancelledError(
        "the host was shut down. If the recovery has begun, it goes on at the next start"));
  }
}

}  // namespace synod::groups
