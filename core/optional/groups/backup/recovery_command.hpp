// One call of `synod groups recover` or `synod groups restore`.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <type_traits>
#include <vector>

#include "groups/backup/recovery_plan.hpp"
#include "groups/backup/recovery_run.hpp"

namespace synod::groups {

// For one group after the other, it checks the wish, gathers the sources, writes the file, and
// hands that to a RecoveryRun. Until then it changes nothing, and the group's node runs on.
class RecoveryCommand final : public std::enable_shared_from_this<RecoveryCommand> {
 public:
  using Done = Reply<absl::StatusOr<RecoveryReport>>;

  // `storages` have started, and outlive this object. `done` may release it.
  RecoveryCommand(HostParts host, GroupStorages& storages, RecoveryWish wish, Done done);

  void start();

 private:
  template <class Given>
  [[nodiscard]] Reply<std::decay_t<Given>> then(void (RecoveryCommand::*method)(Given));
  void survey();
  void on_surveyed(const absl::Status& status);
  void on_shelf(absl::StatusOr<BackupShelf> shelf);
  [[nodiscard]] absl::Status choose_groups(const Catalog& catalog);
  void begin_group();
  [[nodiscard]] absl::Status check_group(const Catalog& catalog, GroupId group) const;
  void on_node(absl::StatusOr<NodeCorePtr> node);
  void on_own_copy(OwnCopy own);
  void on_snapshot(absl::StatusOr<SnapshotPtr> snapshot);
  void plan();
  void on_planned(absl::StatusOr<RecoveryPlan> plan);
  void on_run_ended(const absl::Status& status);
  void fail(const absl::Status& why);

  HostParts host_;
  GroupStorages& storages_;
  RecoveryWish wish_;
  Done done_;
  AsioRuntime runtime_;
  std::shared_ptr<const BackupShelf> shelf_;
  std::vector<GroupId> left_;  // The last one is next.
  RecoveryReport report_;
  // Of the present group.
  std::optional<RecoveryCase> case_;
  NodeCorePtr node_;
  std::shared_ptr<RecoveryRun> run_;
  SideWork side_;
};

}  // namespace synod::groups
