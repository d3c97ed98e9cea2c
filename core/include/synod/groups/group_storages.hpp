// File: group_storages.hpp
//
// Where a host keeps the memory of all its groups.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include <absl/functional/any_invocable.h>
#include <absl/status/status.h>
#include <absl/status/statusor.h>

#include <synod/groups/group_id.hpp>
#include <synod/groups/storage_hooks.hpp>
#include <synod/node_options.hpp>

namespace synod::groups {

// Except for of_machines(), the host calls it on the strand of group 0, and expects each `done`
// there, inside the call or later. A call that blocks stalls every group. The host destroys this
// object after all nodes have stopped.
class GroupStorages {
 public:
  // Gets the result of start().
  using ListDone = absl::AnyInvocable<void(absl::StatusOr<std::vector<GroupId>>)>;
  // Gets the result of erase().
  using EraseDone = absl::AnyInvocable<void(absl::Status)>;

  virtual ~GroupStorages() = default;

  // The storage of group 0. Called once, first.
  [[nodiscard]] virtual StorageFactory of_machines() = 0;
  // Called once, when group 0 has started. Lists the other groups that have a storage here.
  virtual void start(ListDone done) = 0;
  // The group's storage, which is created if there is none. Unless `is_founded`, nothing of the
  // group was ever acknowledged, so a missing storage is no loss.
  [[nodiscard]] virtual StorageFactory of(GroupId group, bool is_founded) = 0;
  // The group is removed, or has moved away, and has no node here. Ok also if it has no storage. If
  // a crash leaves a part behind, start() must list the group again.
  virtual void erase(GroupId group, EraseDone done) = 0;

  // Called once, before start().
  // NOLINTNEXTLINE(performance-unnecessary-value-param): an override keeps them.
  virtual void attach(StorageHooks /*hooks*/) {}
  // Whether it checks the data of all groups by itself. The host then checks their databases in
  // turn. If not, each node scrubs its own storage and database, also at rest.
  [[nodiscard]] virtual bool scrubs() const { return false; }
  // For HostStatus::storage.
  [[nodiscard]] virtual StorageStatus status() const { return {}; }
  // Where `synod journal import` leaves its files. Empty: nowhere.
  [[nodiscard]] virtual std::string imports_folder() const { return {}; }
  // Whether the group's storage has the note of Storage::keep_violation(). The host erases such a
  // storage only when the group is removed, and not when it has moved away.
  [[nodiscard]] virtual bool has_violation(GroupId /*group*/) const { return false; }
};

// Keeps everything in memory, as synod::memory() does.
[[nodiscard]] std::unique_ptr<GroupStorages> memories();
// Keeps all groups in one journal, whose syncs they share, in the folder "groups" of `directory`.
// Group 0 has a synod::journal() in the folder "machines".
[[nodiscard]] std::unique_ptr<GroupStorages> shared_journal(const std::string& directory,
                                                            Copies copies = Copies::kMayBeOld);
// Keeps a synod::journal() for each group, in the folders "0", "1", … of `directory`. Each takes a
// thread, descriptors and a segment, and erasing one blocks the strand of group 0. So this suits a
// few groups.
[[nodiscard]] std::unique_ptr<GroupStorages> journals(std::string directory,
                                                      Copies copies = Copies::kMayBeOld);

}  // namespace synod::groups
