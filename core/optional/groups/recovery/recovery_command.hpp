// One call of `synod groups recover` or `synod groups restore`.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <type_traits>
#include <vector>

#include "groups/recovery/copy_gathering.hpp"
#include "groups/recovery/recovery_plan.hpp"
#include "groups/recovery/recovery_run.hpp"

namespace synod::groups {

// For one group after the other, it checks the wish, gathers the sources, writes the file, and
// hands that to a RecoveryRun. Until then it loses nothing.
//
// A recovery reads the copies twice. The *preview* changes nothing, and gets a snapshot from a node
// that runs. If the operator has agreed to its plan, the command suspends the group, and reads the
// last records of the stopped copies. So none of these casts a vote that the file lacks
// (ADR 80).
class RecoveryCommand final : public std::enable_shared_from_this<RecoveryCommand> {
 public:
  using Done = Reply<absl::StatusOr<RecoveryReport>>;

  // `borrower` outlives this object. `done` may release it.
  RecoveryCommand(RecoveryParts parts, CopyBorrower& borrower, RecoveryWish wish, Done done);

  void start();

 private:
  enum class Stage : std::uint8_t {
    kPreview,
    kSuspended,  // The command may have suspended the group, and must resume it if it fails.
    kRestore,    // It reads no copy, so it has one plan and no suspension.
  };

  template <class Given>
  [[nodiscard]] Reply<std::decay_t<Given>> then(void (RecoveryCommand::*method)(Given));
  void survey_if_ok(const absl::Status& status);
  void survey();
  void on_surveyed(const absl::Status& status);
  [[nodiscard]] absl::Status choose_groups(const Catalog& catalog);
  void begin_group();
  [[nodiscard]] absl::Status check_group(const Catalog& catalog, GroupId group) const;
  void take_over_suspension();
  void on_node(const absl::StatusOr<GroupNodePtr>& node);
  void on_own_status(const NodeStatus& status);
  [[nodiscard]] std::vector<NodeId> lenders_of(const RecoveryCase& given) const;
  void find_sources();
  void gather(CopyPortion portion);
  void on_gathered(absl::StatusOr<RecoveryCase> gathered);
  void plan(RecoveryCase given);
  void on_planned(const absl::Status& status);
  void on_suspended(const absl::Status& status);
  // Empty if the catalog and the machines still are as the plan assumes.
  [[nodiscard]] std::string what_has_changed() const;
  void run_plan();
  void on_run_ended(const absl::Status& status);
  void resume_group(Reply<absl::Status> reply);
  // Whether the command restores all deferred groups, and so goes on past a bad backup or group.
  [[nodiscard]] bool is_of_many() const { return wish_.group == GroupId(0); }
  void note_passed_over(const std::vector<std::string>& reasons);
  [[nodiscard]] std::string sentence_on_passed_over() const;
  void finish();
  void fail(const absl::Status& why);

  RecoveryParts parts_;
  CopyBorrower& borrower_;
  RecoveryWish wish_;
  Done done_;
  Stage stage_;
  // Jobs on other threads fill these two.
  std::shared_ptr<BackupShelf> shelf_ = std::make_shared<BackupShelf>();
  std::shared_ptr<RecoveryPlan> plan_ = std::make_shared<RecoveryPlan>();
  std::vector<GroupId> left_;  // The last one is next.
  RecoveryReport report_;
  std::vector<std::string> passed_over_;  // Why backups or groups were.
  // Of the present group.
  RecoveryCase case_;         // As at its beginning, and with the preview's snapshot.
  std::vector<NodeId> used_;  // By the preview.
  std::shared_ptr<CopyGathering> gathering_;
  std::shared_ptr<RecoveryRun> run_;
};

}  // namespace synod::groups
