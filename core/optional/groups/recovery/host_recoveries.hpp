// Runs this machine's Recoveries with the host's threads, storages and folder of imports.
#pragma once

#include <list>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "groups/backup/host_parts.hpp"
#include "groups/backup/side_work.hpp"
#include "groups/recovery/recoveries.hpp"

namespace synod::groups {

// The destructor drops the completions.
class HostRecoveries final : private RecoveryEnvironment {
 public:
  // `storages` have started, and outlive this object.
  HostRecoveries(HostParts host, GroupStorages& storages)
      : host_(std::move(host)), storages_(storages) {}

  // These are those of Recoveries.
  void start();
  void recover(RecoveryWish wish, RecoveryCommand::Done done);
  void stop();

 private:
  [[nodiscard]] std::uint64_t random() override;
  [[nodiscard]] std::optional<RoundNum> leap_to() const override;
  void log(GroupId group, LogLevel level, std::string text) override;
  void run_aside(Job job, Reply<absl::Status> reply) override;
  [[nodiscard]] std::optional<StoredRecords> records_of(GroupId group) const override;
  [[nodiscard]] bool has_violation(GroupId group) const override;
  void erase_storage(GroupId group, Reply<absl::Status> reply) override;
  [[nodiscard]] absl::StatusOr<std::unique_ptr<Storage>> make_storage(GroupId group) override;

  HostParts host_;
  GroupStorages& storages_;
  AsioRuntime storage_runtime_{host_.strand};
  std::optional<Recoveries> recoveries_;  // Empty without a shared journal.
  // One for each job that runs. The completions of the jobs hold the list weakly.
  std::shared_ptr<std::list<SideWork>> sides_ = std::make_shared<std::list<SideWork>>();
};

}  // namespace synod::groups
