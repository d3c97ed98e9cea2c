#include "groups/catalog/machines.hpp"

#include <algorithm>

namespace synod::groups {

bool Machines::runs(NodeId machine) const {
  return heard.contains(machine) || (absent.contains(machine) && is_heard_by_others(machine));
}

bool Machines::has_working_copy(NodeId machine, GroupId group) const {
  if (!members.contains(machine) || !heard.contains(machine)) return false;
  const auto found = bulletins.find(machine);
  if (found == bulletins.end()) return false;
  return !found->second.is_starting && !std::ranges::binary_search(found->second.idle, group);
}

bool Machines::may_have_working_copy(NodeId machine, GroupId group) const {
  if (!heard.contains(machine)) return false;
  const auto found = bulletins.find(machine);
  return found == bulletins.end() || found->second.is_starting || has_working_copy(machine, group);
}

bool Machines::has_idle_copy(NodeId machine, GroupId group) const {
  const auto found = bulletins.find(machine);
  return found != bulletins.end() &&
         (std::ranges::binary_search(found->second.idle, group) || has_failed_copy(machine, group));
}

bool Machines::has_failed_copy(NodeId machine, GroupId group) const {
  const auto found = bulletins.find(machine);
  return found != bulletins.end() && std::ranges::binary_search(found->second.failed, group);
}

std::size_t Machines::hearers_of(NodeId machine) const {
  return std::ranges::count_if(bulletins, [machine](const auto& each) {
    return std::ranges::binary_search(each.second.heard, machine);
  });
}

bool Machines::is_heard_by_others(NodeId machine) const {
  return !bulletins.empty() && 2 * hearers_of(machine) >= bulletins.size();
}

bool Machines::has_dead_link(NodeId machine) const {
  const auto first = cuts.lower_bound({machine, NodeId()});
  return first != cuts.end() && first->first == machine;
}

NodeId Machines::member_cut_from(NodeId machine, const GroupRecord& record) const {
  for (const Member& member : record.members) {
    if (cuts.contains({machine, member.id})) return member.id;
  }
  return {};
}

bool Machines::has_space(NodeId machine, std::uint64_t units) const {
  const auto found = bulletins.find(machine);
  if (found == bulletins.end()) return true;
  return !found->second.is_nearly_full && found->second.free_units.value_or(2 * units) >= 2 * units;
}

DiskCopies Machines::disk_copies(const Catalog& catalog) const {
  DiskCopies copies;
  if (disk_kinds.empty()) return copies;
  for (const auto& [group, record] : catalog.groups()) {
    if (!disk_kinds.contains(record.plan.kind)) continue;
    for (const Member& member : record.members) ++copies[member.id];
    if (record.move.has_value() && record.move->to != NodeId()) ++copies[record.move->to];
  }
  return copies;
}

std::uint64_t Machines::disk_groups_max_of(NodeId machine) const {
  const auto found = bulletins.find(machine);
  return found != bulletins.end() ? found->second.disk_groups_max : disk_groups_max;
}

bool is_open(const Catalog& catalog, const Machines& machines, NodeId machine) {
  return machines.members.contains(machine) && !catalog.drains().contains(machine);
}

std::vector<NodeId> heirs_of(NodeId machine, const GroupRecord& record, const Catalog& catalog,
                             const Machines& machines) {
  std::vector<NodeId> heirs;
  for (const Member& member : record.members) {
    if (member.id == machine || !member.roles.propose) continue;
    if (!is_open(catalog, machines, member.id)) continue;
    heirs.insert(member.id == record.leader ? heirs.begin() : heirs.end(), member.id);
  }
  return heirs;
}

absl::Status no_room_on_disk(NodeId machine, std::uint64_t disk_groups_max) {
  return absl::ResourceExhaustedError(
      machine_name(machine) + " has room for only " + std::to_string(disk_groups_max) +
      " groups with a state on disk, because each takes descriptors and threads. Raise the "
      "process's limits on open files and tasks, or groups.disk_groups_max if that is set");
}

}  // namespace synod::groups
