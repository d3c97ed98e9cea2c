#include "groups/tools/simulate/wholeness.hpp"

#include <algorithm>

#include "groups/tools/simulate/site_audit.hpp"

namespace synod::groups::simulated {
namespace {

bool is_voting(const Runner& runner) {
  return runner.view().participation == Participation::kActive;
}

// `takers` is the number of machines that may get a copy.
std::string what_keeps_group_partial(const GroupLedger& ledger, const SimulatedMachines& machines,
                                     const std::set<NodeId>& dead, std::size_t takers) {
  const GroupRecord& record = ledger.record;
  if (record.move.has_value()) return "still moves";
  const std::size_t wanted = record.copies_wanted();
  const bool must_refill = record.plan.copies != 0 && record.can_move && takers >= wanted;
  if (must_refill && record.members.size() != wanted) return "does not get all its copies";
  for (const NodeId id : ids_of(record.members)) {
    if (dead.contains(id) && must_refill) return "stays on the dead " + machine_name(id);
    if (dead.contains(id)) continue;
    RunnerNode* const node = machines[id.value() - 1]->node(ledger.group);
    if (node == nullptr || !is_voting(node->runner()))
      return "does not vote on " + machine_name(id);
  }
  return {};
}

}  // namespace

std::vector<GroupId> groups_that_survive(Site& site, std::vector<GroupId> groups,
                                         const std::set<NodeId>& out) {
  std::erase_if(groups, [&](GroupId group) {
    const GroupRecord& record = site.audit->ledger(group).record;
    std::vector<NodeId> left = ids_of(record.members);
    std::erase_if(left, [&out](NodeId id) { return out.contains(id); });
    return !record.present().has_quorums(left);
  });
  return groups;
}

std::string what_is_not_whole(Site& site, const SimulatedMachines& machines,
                              const std::vector<GroupId>& groups, const std::set<NodeId>& dead) {
  const Cluster& voters = site.audit->ledger(GroupId(0)).checker.newest_cluster();
  std::size_t takers = 0;
  for (const auto& machine : machines) {
    const std::string name = machine_name(machine->id());
    const Member* const member = voters.find(machine->id());
    const bool has_vote = member != nullptr && member->roles.accept;
    if (dead.contains(machine->id()) && has_vote) return "the dead " + name + " keeps its vote";
    if (dead.contains(machine->id())) continue;
    if (!machine->is_ready() || machine->catalog() == nullptr) return name + " does not start";
    if (!has_vote || !is_voting(machine->runner_of_machines())) return name + " gets no vote";
    takers += machine->catalog()->drains().contains(machine->id()) ? 0 : 1;
  }
  for (const GroupId group : groups) {
    const std::string lack =
        what_keeps_group_partial(site.audit->ledger(group), machines, dead, takers);
    if (!lack.empty()) return describe(group) + " " + lack;
  }
  return {};
}

}  // namespace synod::groups::simulated
