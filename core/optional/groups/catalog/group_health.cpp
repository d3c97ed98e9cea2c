#include "groups/catalog/group_health.hpp"

#include <algorithm>

namespace synod::groups {

bool can_commit(const Cluster& cluster, const std::vector<NodeId>& voting,
                const Machines& machines) {
  return std::ranges::any_of(cluster.members, [&](const Member& leader) {
    if (!leader.roles.propose || !std::ranges::contains(voting, leader.id)) return false;
    std::vector<NodeId> reached = voting;
    std::erase_if(reached, [&](NodeId id) { return machines.cuts.contains({leader.id, id}); });
    return cluster.has_quorums(reached);
  });
}

std::vector<NodeId> working_copies(GroupId group, const Cluster& cluster,
                                   const Machines& machines) {
  std::vector<NodeId> working = ids_of(cluster.members);
  std::erase_if(working, [&](NodeId id) { return !machines.has_working_copy(id, group); });
  return working;
}

Obstacle lack_of_quorums(GroupId group, const GroupRecord& record, const Machines& machines) {
  std::vector<NodeId> left = ids_of(record.members);
  const auto stops_without = [&](const auto& is_out) {
    if (std::erase_if(left, is_out) == 0) return false;
    return !can_commit(record.present(), left, Machines());
  };
  if (stops_without([&](NodeId id) { return !machines.runs(id); })) return Obstacle::kUnheard;
  if (stops_without([&](NodeId id) { return machines.has_failed_copy(id, group); })) {
    return Obstacle::kFailed;
  }
  if (stops_without([&](NodeId id) { return machines.has_idle_copy(id, group); })) {
    return Obstacle::kPassive;
  }
  const bool is_cut = !machines.cuts.empty() && !can_commit(record.present(), left, machines);
  return is_cut ? Obstacle::kCut : Obstacle::kNone;
}

Obstacle obstacle_of(GroupId group, const GroupRecord& record, const Machines& machines) {
  if (record.identity == ClusterId()) return Obstacle::kUnfounded;
  if (record.awaits_recovery()) return Obstacle::kRecovery;
  if (!record.can_move) return Obstacle::kFixed;
  if (record.annex.is_suspended) return Obstacle::kSuspended;
  return lack_of_quorums(group, record, machines);
}

const char* explain(Obstacle obstacle) {
  switch (obstacle) {
    case Obstacle::kNone:
      break;
    case Obstacle::kUnfounded:
      return "is not founded yet";
    case Obstacle::kRecovery:
      return "waits for its recovery";
    case Obstacle::kFixed:
      return "has a state without a synod::Membership";
    case Obstacle::kSuspended:
      return "is suspended";
    case Obstacle::kUnheard:
      return "has too few members on machines that answer";
    case Obstacle::kFailed:
      return "has failed: `synod groups list failed` at its machines gives the cause";
    case Obstacle::kPassive:
      return "has too few copies that vote: start its machines that are down. If that does not "
             "help, `synod --group ID status` at its machines says what to do";
    case Obstacle::kCut:
      return "has too few members that reach each other: check the network";
  }
  return "can move";
}

// The copies of a plan that names its machines leave them only on command.
Flaw flaw_of(NodeId machine, GroupId group, const GroupRecord& record, const Catalog& catalog,
             const Machines& machines) {
  if (!is_open(catalog, machines, machine)) return Flaw::kDismissed;
  const auto is_severed = [&](const Member& other) {
    return machines.lasting_cuts.contains({machine, other.id});
  };
  const bool is_out = machines.dead.contains(machine) ||
                      machines.broken.contains({group, machine}) ||
                      std::ranges::any_of(record.members, is_severed);
  return is_out && record.plan.copies != 0 ? Flaw::kOutage : Flaw::kNone;
}

Margin margin_of(GroupId group, const GroupRecord& record, const Machines& machines) {
  const std::vector<NodeId> working = working_copies(group, record.present(), machines);
  const bool has_dead_link = std::ranges::any_of(working, [&](NodeId one) {
    return std::ranges::any_of(working,
                               [&](NodeId other) { return machines.cuts.contains({one, other}); });
  });
  const std::int64_t majority = std::ssize(record.members) / 2 + 1;
  return {std::ssize(working) - majority - (has_dead_link ? 1 : 0), working.size()};
}

}  // namespace synod::groups
