// The groups of this machine, in step with the catalog.
//
// At most PlacementOptions::starts_max groups start at once: with too many, answers come after
// their time-outs, and repeats crowd out the work. New groups start in the order of their creation,
// which all machines share.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include <absl/container/btree_map.h>
#include <absl/container/btree_set.h>

#include "groups/machine/local_group.hpp"
#include "groups/machine/machine_shared.hpp"

namespace synod::groups {

// Starts the groups that have a copy on this machine, some at a time. It stops the others, and
// erases their storages. A storage that the catalog does not know is left alone.
//
// Invariants:
// - Before begin() it starts nothing. After a crash, the catalog on the disk may lack a removal
//   that this machine has carried out, or has missed.
// - It erases a storage only after a read of the catalog that began when the node had stopped.
//   Otherwise the group may have returned to this machine meanwhile, and count on that node.
// - The storage of a group that stays is erased only while the catalog calls this machine
//   uncleared, and no node starts meanwhile (catalog_foundings.cpp).
class LocalGroups {
 public:
  explicit LocalGroups(MachineShared& shared) : shared_(shared) {}

  // These had a storage at the start.
  void note_stored(const std::vector<GroupId>& stored);
  // Requires: a linearizable read of the catalog has succeeded.
  void begin();
  // The group, or any group, may need work. It acts only later.
  void touch(std::optional<GroupId> group);
  // Stops all groups, for good. Called once, before MachineShared::close().
  void close(Task done);

  // Null if the catalog has no copy on this machine, and none is left.
  [[nodiscard]] LocalGroup* find(GroupId group);
  // The first group above `after` that has a node with a state on disk. The node is null if none
  // has.
  [[nodiscard]] std::pair<GroupId, GroupNodePtr> next_on_disk(GroupId after) const;
  // A caller waits for the group, so it starts before the others, unless it is new.
  void hurry(GroupId group);
  [[nodiscard]] bool was_stored(GroupId group) const { return stored_.contains(group); }
  // Whether its node is being stopped, or its storage may be being erased.
  [[nodiscard]] bool is_leaving(GroupId group) const { return leaving_.contains(group); }
  [[nodiscard]] bool has_given_up_leads() const;
  // It sets what concerns the groups.
  [[nodiscard]] Bulletin bulletin() const;
  void status(Reply<std::vector<GroupStatus>> reply);

 private:
  void work_later();
  void work();
  void compare(const Catalog& catalog, GroupId group);
  void compare_own(const Catalog& catalog, GroupId group, const GroupRecord& record);
  [[nodiscard]] bool must_clear(GroupId group, const GroupRecord& record) const;
  void note_condition(GroupId group);
  void enqueue(GroupId group, const GroupRecord& record);
  [[nodiscard]] bool may_start() const;
  void start_next(const Catalog& catalog);
  void end_long_starts();

  void retire(GroupId group, const absl::Status& reason);
  // As retire(), for a group that stays.
  void pause(GroupId group);
  [[nodiscard]] Task confirmation_of(GroupId group);
  void confirm(GroupId group);
  void confirm_after(Duration delay, GroupId group);
  // `attempt` is that for which the machine is then cleared; 0: none.
  void erase(GroupId group, std::uint32_t attempt);
  void note_erased(GroupId group, std::uint32_t attempt);
  void forget(GroupId group);
  void end_task();
  [[nodiscard]] std::vector<GroupStatus> known_status() const;

  MachineShared& shared_;
  absl::btree_map<GroupId, std::shared_ptr<LocalGroup>> groups_;
  absl::btree_set<GroupId> stored_;
  absl::btree_set<GroupId> touched_;
  bool are_all_touched_ = false;
  // By rank. Some may have started since.
  absl::btree_set<std::pair<std::uint64_t, GroupId>> waiting_;
  absl::btree_map<GroupId, Timestamp> starting_;  // Since when.
  std::set<GroupId> leaving_;
  std::map<GroupId, std::uint32_t> cleared_;  // The attempt of each Clearance on its way.
  // These have moved away, but must not be erased, as after a violation. They count as failed, so
  // that a repair hides nothing from the operator.
  std::map<GroupId, absl::Status> kept_;
  // For the bulletin.
  absl::btree_set<GroupId> idle_;
  std::map<GroupId, std::uint32_t> units_;
  bool has_compared_all_ = false;
  bool has_begun_ = false;
  bool is_work_posted_ = false;
  bool is_timer_set_ = false;
  std::size_t tasks_ = 0;  // Nodes that stop, and storages that are being erased.
  Task on_closed_;
};

}  // namespace synod::groups
