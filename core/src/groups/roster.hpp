// The groups of this machine, in step with the catalog.
#pragma once

#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <vector>

#include <synod/groups/group_storages.hpp>

#include "groups/catalog.hpp"
#include "groups/local_group.hpp"

namespace synod::groups {

// Starts the groups that have this machine as a member. It stops the removed ones, and then erases
// their storages. All calls come on the strand of group 0.
//
// Invariant: before begin() it starts and erases nothing. After a crash, the catalog on the disk
// may lack a removal that this machine has carried out, or has missed.
class Roster final : public std::enable_shared_from_this<Roster> {
 public:
  // Both must live until close() has completed.
  Roster(LocalGroup::Driver& driver, GroupStorages& storages)
      : driver_(driver), storages_(storages) {}

  // As Catalog::Local::on_change. It acts only later.
  void follow(const Catalog& catalog, std::optional<GroupId> changed);
  // Requires: `catalog` is from a linearizable read. `stored` had a storage at the start.
  void begin(const Catalog& catalog, const std::vector<GroupId>& stored);
  // Stops all groups, for good. Called once.
  void close(const absl::Status& reason, absl::AnyInvocable<void()> done);
  // As ContextMember::drop().
  void drop() { on_closed_ = nullptr; }

  // Null if this machine does not run the group, or is about to stop it.
  [[nodiscard]] LocalGroup* find(GroupId group) const;
  [[nodiscard]] std::vector<GroupStatus> status() const;

 private:
  void follow_one(const Catalog& catalog, GroupId group);
  void work_later();
  void work();
  void retire(GroupId group);
  void erase(GroupId group);
  void end_task();

  LocalGroup::Driver& driver_;
  GroupStorages& storages_;
  std::map<GroupId, std::shared_ptr<LocalGroup>> groups_;
  RoundNum followed_;
  std::set<GroupId> changed_;  // These wait for work().
  std::set<GroupId> removed_;  // Likewise.
  bool has_begun_ = false;
  bool is_work_posted_ = false;
  bool is_closed_ = false;
  std::size_t tasks_ = 0;  // Nodes that stop, and storages that are being erased.
  absl::AnyInvocable<void()> on_closed_;
};

}  // namespace synod::groups
