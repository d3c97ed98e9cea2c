#include "groups/catalog/soundness.hpp"

#include <algorithm>
#include <set>
#include <string>

namespace synod::groups {
namespace {

// Empty if no link between two members is known to be dead.
std::string dead_link_in(const GroupRecord& record, const Machines& machines) {
  for (const Member& member : record.members) {
    const NodeId other = machines.member_cut_from(member.id, record);
    if (other == NodeId()) continue;
    return "has copies on " + machine_names({member.id, other}) +
           ", which do not reach each other: check the network";
  }
  return {};
}

// An unheard machine may only be cut off, and serve on with others. A removed one cannot return.
std::string advice_without_quorum(const GroupRecord& record, const Machines& machines) {
  std::vector<NodeId> left = ids_of(record.members);
  std::erase_if(left, [&machines](NodeId id) { return !machines.members.contains(id); });
  return record.present().has_quorums(left)
             ? ". No quorum of it is heard here: start its machines, or check the network"
             : ". Too many of its machines are removed for a quorum: recover or restore it";
}

// What becomes of the copy on a machine that is unheard or removed.
std::string prospect_of(NodeId machine, const GroupRecord& record, const Machines& machines) {
  if (machines.absent.contains(machine) && machines.hearers_of(machine) > 0)
    return " here. Other machines hear it: check the network";
  if (const std::string link = dead_link_in(record, machines); !link.empty()) return ". It " + link;
  std::vector<NodeId> heard = ids_of(record.members);
  std::erase_if(heard, [&machines](NodeId id) { return !machines.heard.contains(id); });
  if (!record.present().has_quorums(heard)) return advice_without_quorum(record, machines);
  if (!record.can_move) return {};
  if (record.move.has_value()) return ". It is moving";
  if (!machines.members.contains(machine) ||
      (record.plan.copies != 0 && machines.dead.contains(machine))) {
    return ". It waits for its turn to move, or for a machine that can take it";
  }
  return record.plan.copies != 0 && machines.are_many_unheard
             ? ". No copy is replaced while so many machines are unheard: start or remove them"
             : "";
}

// Empty unless the machine's bulletin does not say which of its copies work.
std::string caveat_about(NodeId machine, const Machines& machines) {
  const auto found = machines.bulletins.find(machine);
  if (found == machines.bulletins.end() || !found->second.is_starting) return {};
  return ", as far as is known: no copy counts while its machine starts, or has more than " +
         std::to_string(Bulletin::kListMax) + " copies that do not vote";
}

// Empty if the group has all its copies, and each works.
std::string what_group_lacks(GroupId group, const GroupRecord& record, const Machines& machines) {
  if (record.annex.is_deferred) return "waits for `synod groups restore deferred BACKUP`";
  if (record.awaits_recovery()) {
    return "is being recovered on " + machine_name(record.annex.survivor);
  }
  if (record.annex.is_suspended) return "is suspended";
  if (record.identity == ClusterId()) return "is not founded yet";
  if (record.members.size() < record.copies_wanted()) {
    return "has " + std::to_string(record.members.size()) + " of its " +
           std::to_string(record.copies_wanted()) +
           (record.move.has_value() ? " copies, and grows"
                                    : " copies, and waits for a machine that can take another");
  }
  for (const Member& member : record.members) {
    if (machines.has_working_copy(member.id, group)) continue;
    const std::string name = machine_name(member.id);
    if (machines.has_failed_copy(member.id, group)) return "has failed on " + name;
    const bool is_member = machines.members.contains(member.id);
    if (is_member && machines.heard.contains(member.id))
      return "has a copy on " + name + " that does not vote" + caveat_about(member.id, machines);
    return "has a copy on " + (is_member ? name + ", which is unheard" : "the removed " + name) +
           prospect_of(member.id, record, machines);
  }
  return dead_link_in(record, machines);
}

// Empty unless two copies lie together.
std::string where_group_crowds(const GroupRecord& record, const Domains& domains, bool has_zones) {
  for (const Member& member : record.members) {
    const Crowding crowding = crowding_of(member.id, record.members, domains);
    if (crowding.in_rack > 0) {
      return std::to_string(crowding.in_rack + 1) + " copies in rack " + domains.at(member.id).rack;
    }
    if (has_zones && crowding.in_zone > 0) {
      return std::to_string(crowding.in_zone + 1) + " copies in zone " + domains.at(member.id).zone;
    }
  }
  return {};
}

std::vector<MachineStatus> status_of_each_machine(const Catalog& catalog,
                                                  const Machines& machines) {
  Loads loads = catalog.loads();
  for (const NodeId machine : machines.members) loads.try_emplace(machine);
  std::vector<MachineStatus> all;
  for (const auto& [machine, load] : loads) {
    const auto found = catalog.domains().find(machine);
    const Domain domain = found != catalog.domains().end() ? found->second : Domain();
    all.push_back({machine, machines.members.contains(machine), machines.heard.contains(machine),
                   catalog.drains().contains(machine), static_cast<std::uint64_t>(load.copies),
                   static_cast<std::uint64_t>(load.leads), domain.zone, domain.rack,
                   machines.dead.contains(machine)});
  }
  return all;
}

bool has_several_zones(const std::vector<MachineStatus>& machines) {
  std::set<std::string> zones;
  for (const MachineStatus& machine : machines) zones.insert(machine.zone);
  return zones.size() > 1;
}

bool goes_on_without(const std::vector<NodeId>& going, GroupId group, const Cluster& cluster,
                     const Machines& machines) {
  std::vector<NodeId> staying;
  bool has_proposer = false;
  for (const Member& member : cluster.members) {
    if (std::ranges::count(going, member.id) > 0) continue;
    if (!machines.has_working_copy(member.id, group)) continue;
    staying.push_back(member.id);
    has_proposer = has_proposer || member.roles.propose;
  }
  return has_proposer && cluster.has_quorums(staying);
}

// During a move, either list of members may be the one that takes part.
bool is_stranded(const std::vector<NodeId>& going, GroupId group, const GroupRecord& record,
                 const Machines& machines) {
  const auto loses_copy = [&](NodeId machine) {
    return machines.members.contains(machine) && record.has_copy_on(machine);
  };
  if (record.awaits_recovery()) return std::ranges::count(going, record.annex.survivor) > 0;
  if (std::ranges::none_of(going, loses_copy)) return false;
  if (record.identity == ClusterId()) return !machines.is_upgraded;  // It gets other founders.
  return !goes_on_without(going, group, record.present(), machines) ||
         (record.move.has_value() &&
          !goes_on_without(going, group, record.after(*record.move), machines));
}

}  // namespace

PlacementStatus placement_status(const Catalog& catalog, const Machines& machines) {
  PlacementStatus status;
  status.groups = catalog.groups().size();
  status.machines = status_of_each_machine(catalog, machines);
  for (const GroupId group : catalog.moving()) {
    const Move& move = *catalog.find(group)->move;
    status.moves.push_back({group, move.from, move.to, move.is_abandoned});
  }
  const bool has_zones = has_several_zones(status.machines);
  const auto is_heard = [&](const Member& member) { return machines.heard.contains(member.id); };
  for (const auto& [group, record] : catalog.groups()) {
    if (std::ranges::none_of(record.members, is_heard)) ++status.unheard_groups;
    const std::string lack = what_group_lacks(group, record, machines);
    if (!lack.empty() && status.incomplete_groups++ == 0) {
      status.first_incomplete = describe(group) + " " + lack;
    }
    const std::string crowd = where_group_crowds(record, catalog.domains(), has_zones);
    if (!crowd.empty() && status.crowded_groups++ == 0) {
      status.first_crowded = describe(group) + " has " + crowd;
    }
  }
  return status;
}

absl::Status check_going(const std::vector<NodeId>& going, const Catalog& catalog,
                         const Machines& machines) {
  std::string names;
  std::uint64_t count = 0;
  for (const auto& [group, record] : catalog.groups()) {
    if (is_stranded(going, group, record, machines) && count++ == 0) names = describe(group);
  }
  if (count == 0) return absl::OkStatus();
  if (count > 1) names += " and " + std::to_string(count - 1) + " more";
  return absl::FailedPreconditionError(
      names +
      " would keep no quorum of copies that vote, and could not move any more. Start the machines "
      "that are down, mend or resume the groups that `groups` shows there, and run `groups drain "
      "MACHINE` first. To remove it anyway, keep its directory, and use `remove MACHINE force`");
}

}  // namespace synod::groups
