#include "groups/catalog/soundness.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "groups/catalog/balancer.hpp"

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

// Why the group is not repaired yet, or how it will be. It follows what_group_lacks().
std::string prospect_of(GroupId group, const GroupRecord& record, const Machines& machines,
                        const Balancer& balancer) {
  switch (const Obstacle obstacle = lack_of_quorums(group, record, machines)) {
    case Obstacle::kNone:
      break;
    case Obstacle::kUnheard:
      return advice_without_quorum(record, machines);
    case Obstacle::kCut:
      return {};
    default:
      return std::string(". It ") + explain(obstacle);
  }
  if (!record.can_move) return ". It cannot move, because its state has no synod::Membership";
  if (machines.overdue.contains(group)) return ". Its move takes long: see its machines' logs";
  if (record.move.has_value()) return ". It is moving";
  if (const char* const why = balancer.why_repair_waits(group)) return std::string(". It ") + why;
  if (record.plan.copies == 0) return ". Its plan names its machines, so it moves only on command";
  if (!machines.replaces) {
    return ". No copy is replaced, because placement.replace_after is 0";
  }
  return machines.are_many_unheard
             ? ". No copy is replaced while so many machines are unheard: start or remove them"
             : ". If that lasts for placement.replace_after, the copy is replaced";
}

// Empty unless the machine's bulletin does not say which of its copies work.
std::string caveat_about(NodeId machine, const Machines& machines) {
  const auto found = machines.bulletins.find(machine);
  if (found == machines.bulletins.end() || !found->second.is_starting) return {};
  return ", as far as is known: no copy counts while its machine starts, or has more than " +
         std::to_string(Bulletin::kListMax) + " copies that do not vote";
}

// Empty unless the group runs nowhere on purpose, or not yet.
std::string why_group_is_stopped(const GroupRecord& record) {
  if (record.awaits_recovery()) return record.awaited_recovery();
  if (record.annex.is_suspended) return "is suspended";
  return record.identity == ClusterId() ? "is not founded yet" : "";
}

// Empty if the copy works.
std::string what_copy_lacks(NodeId machine, GroupId group, const Machines& machines) {
  if (machines.has_working_copy(machine, group)) return {};
  const std::string name = machine_name(machine);
  if (machines.has_failed_copy(machine, group)) return "has failed on " + name;
  if (!machines.members.contains(machine)) return "has a copy on the removed " + name;
  if (machines.heard.contains(machine)) {
    return "has a copy on " + name + " that does not vote" + caveat_about(machine, machines);
  }
  const bool is_cut_off = machines.absent.contains(machine) && machines.hearers_of(machine) > 0;
  return "has a copy on " + name + ", which is unheard" +
         (is_cut_off ? " here. Other machines hear it: check the network" : "");
}

// Empty if the group has all its copies, and these work and reach each other.
std::string what_group_lacks(GroupId group, const GroupRecord& record, const Machines& machines) {
  if (record.members.size() < record.copies_wanted()) {
    return "has " + std::to_string(record.members.size()) + " of its " +
           std::to_string(record.copies_wanted()) + " copies";
  }
  std::string link = dead_link_in(record, machines);
  for (const Member& member : record.members) {
    std::string lack = what_copy_lacks(member.id, group, machines);
    if (lack.empty()) continue;
    const bool names_link = machines.runs(member.id) && !machines.heard.contains(member.id);
    return link.empty() || names_link ? lack : lack.append(". It ").append(link);
  }
  return link;
}

// The lowest is the worst. A group that is stopped on purpose must not hide one without quorums.
std::pair<int, Margin> rank_of(GroupId group, const GroupRecord& record, const Machines& machines) {
  if (!why_group_is_stopped(record).empty()) return {record.awaits_recovery() ? 0 : 1, {}};
  const Cluster present = record.present();
  const bool commits = can_commit(present, working_copies(group, present, machines), machines);
  return {commits ? 2 : 0, margin_of(group, record, machines)};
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
  std::vector<NodeId> staying = working_copies(group, cluster, machines);
  std::erase_if(staying, [&going](NodeId id) { return std::ranges::contains(going, id); });
  return can_commit(cluster, staying, machines);
}

// During a move, either list of members may be the one that takes part.
bool is_stranded(const std::vector<NodeId>& going, GroupId group, const GroupRecord& record,
                 const Machines& machines) {
  const auto loses_copy = [&](NodeId machine) {
    return machines.members.contains(machine) && record.has_copy_on(machine);
  };
  if (record.awaits_recovery()) return std::ranges::contains(going, record.annex.survivor);
  if (std::ranges::none_of(going, loses_copy)) return false;
  if (record.identity == ClusterId()) return false;  // It gets other founders.
  return !goes_on_without(going, group, record.present(), machines) ||
         (record.move.has_value() &&
          !goes_on_without(going, group, record.after(*record.move), machines));
}

}  // namespace

PlacementStatus placement_status(const Catalog& catalog, const Machines& machines,
                                 const PlacementOptions& options, std::uint64_t groups_max) {
  PlacementStatus status;
  status.groups = catalog.groups().size();
  status.machines = status_of_each_machine(catalog, machines);
  for (const GroupId group : catalog.moving()) {
    const Move& move = *catalog.find(group)->move;
    status.moves.push_back({group, move.from, move.to, move.is_abandoned});
  }
  const bool has_zones = has_several_zones(status.machines);
  const auto is_heard = [&](const Member& member) { return machines.heard.contains(member.id); };
  std::optional<std::pair<std::pair<int, Margin>, GroupId>> worst;
  for (const auto& [group, record] : catalog.groups()) {
    if (std::ranges::none_of(record.members, is_heard)) ++status.unheard_groups;
    if (!why_group_is_stopped(record).empty() ||
        !what_group_lacks(group, record, machines).empty()) {
      ++status.incomplete_groups;
      const std::pair ranked(rank_of(group, record, machines), group);
      worst = std::min(worst.value_or(ranked), ranked);
    }
    const std::string crowd = where_group_crowds(record, catalog.domains(), has_zones);
    if (!crowd.empty() && status.crowded_groups++ == 0) {
      status.first_crowded = describe(group) + " has " + crowd;
    }
  }
  if (!worst.has_value()) return status;
  const GroupId group = worst->second;
  const GroupRecord& record = *catalog.find(group);
  std::string text = why_group_is_stopped(record);
  if (text.empty()) {
    text = what_group_lacks(group, record, machines) +
           prospect_of(group, record, machines, Balancer(catalog, machines, options, groups_max));
  }
  status.first_incomplete = describe(group) + " " + text;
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
      " would keep no quorum of copies that vote and reach each other, and could not move any "
      "more. Start the machines that are down, mend or resume the groups that `groups` shows "
      "there, and run `groups drain MACHINE` first. To remove it anyway, keep its directory, and "
      "use `remove MACHINE force`");
}

}  // namespace synod::groups
