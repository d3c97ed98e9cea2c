#include "groups/recovery/host_recoveries.hpp"

#include <filesystem>
#include <system_error>
#include <vector>

#include "host/shared/clock_round.hpp"
#include "host/shared/system_seed.hpp"

namespace synod::groups {
namespace {

class RecoveryFolder final : public RecoveryFiles {
 public:
  explicit RecoveryFolder(std::string folder) : folder_(std::move(folder)) {}

  std::vector<std::string> find() override {
    std::vector<std::string> names;
    std::error_code error;
    for (std::filesystem::directory_iterator each(folder_, error), end; !error && each != end;
         each.increment(error)) {
      const std::string name = each->path().filename();
      if (name.starts_with("unfinished-" + std::string(kRecoveryPrefix))) remove(name);
      if (name.starts_with(kRecoveryPrefix)) names.push_back(name);
    }
    return names;
  }
  absl::Status write(const ImportFile& file) override {
    return write_import(folder_, recovery_name(*file.recovery), file);
  }
  absl::StatusOr<ImportFile> read(const std::string& name) override {
    return read_import(path_of(name));
  }
  void remove(const std::string& name) override {
    std::error_code ignored;
    std::filesystem::remove(path_of(name), ignored);
  }
  [[nodiscard]] std::string path_of(const std::string& name) const override {
    return folder_ + "/" + name;
  }

 private:
  const std::string folder_;
};

}  // namespace

void HostRecoveries::start() {
  const std::string folder = storages_.imports_folder();
  if (folder.empty()) return;
  recoveries_.emplace(
      RecoveryParts{*this, host_.machine, std::make_shared<RecoveryFolder>(folder)});
}

void HostRecoveries::recover(RecoveryWish wish, RecoveryCommand::Done done) {
  if (recoveries_.has_value()) return recoveries_->recover(std::move(wish), std::move(done));
  done(absl::FailedPreconditionError(
      "only a host with groups::shared_journal() can recover a single group"));
}

void HostRecoveries::stop() {
  if (recoveries_.has_value()) recoveries_->stop();
}

std::uint64_t HostRecoveries::random() { return system_seed(); }

std::optional<RoundNum> HostRecoveries::leap_to() const { return round_by_clock(); }

void HostRecoveries::log(GroupId group, LogLevel level, std::string text) {
  host_.workshop.log(group, level, std::move(text));
}

void HostRecoveries::run_aside(Job job, Reply<absl::Status> reply) {
  const auto side = sides_->emplace(sides_->end());
  auto end = [this, side, reply = std::move(reply)](const absl::Status& status) mutable {
    sides_->erase(side);
    reply(status);
  };
  side->run(std::move(job), back_at_host<absl::Status>(host_, sides_, std::move(end)));
}

std::optional<StoredRecords> HostRecoveries::records_of(GroupId group) const {
  return records_in(storages_, group);
}

bool HostRecoveries::has_violation(GroupId group) const { return storages_.has_violation(group); }

void HostRecoveries::erase_storage(GroupId group, Reply<absl::Status> reply) {
  storages_.erase(group, std::move(reply));
}

absl::StatusOr<std::unique_ptr<Storage>> HostRecoveries::make_storage(GroupId group) {
  return storage_to_fill(host_, storages_, group, storage_runtime_);
}

}  // namespace synod::groups
