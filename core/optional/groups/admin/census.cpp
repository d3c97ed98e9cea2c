#include "groups/admin/census.hpp"

#include <algorithm>
#include <numeric>
#include <tuple>
#include <utility>

namespace synod::groups {
namespace {

constexpr std::size_t kFailureBytesMax = 800;

// The target of a move does not vote until it has caught up, and its source does not once the group
// has let it go. A source that does not hear its target may instead be waiting for it in vain.
bool is_excused_by_move(const GroupStatus& group, const HostStatus& host) {
  if (!group.move.has_value()) return false;
  const NodeId target = group.move->to;
  if (target == host.machines.id) return true;
  if (group.move->from != host.machines.id || group.phase != GroupPhase::kServing) return false;
  const auto machine = std::ranges::find(host.placement.machines, target, &MachineStatus::id);
  return target == NodeId() || (machine != host.placement.machines.end() && machine->is_heard);
}

GroupCondition condition_of(const GroupStatus& group, const HostStatus& host,
                            const std::vector<NodeId>& unheard) {
  using enum GroupCondition;
  if (group.phase == GroupPhase::kFailed) return kFailed;
  if (group.phase == GroupPhase::kSuspended) return kSuspended;
  if (group.phase == GroupPhase::kClosing) return kMoving;
  if (group.node.has_diverged) return kDiverged;
  if (!group.hears_quorums) return kNoQuorum;
  if (is_excused_by_move(group, host)) return kMoving;
  if (group.phase != GroupPhase::kServing) return kStarting;
  if (!group.node.votes) return kPassive;
  if (group.node.leader == NodeId()) return kNoLeader;
  if (group.node.is_behind) return kLagging;
  if (std::ranges::find_first_of(group.members, unheard) != group.members.end()) return kDegraded;
  if (group.move.has_value()) return kMoving;
  if (group.lacks_copies) return kDegraded;
  return group.node.is_resting ? kResting : kAwake;
}

std::string one_and_more(const std::string& one, const char* which, std::uint64_t count) {
  return count > 1 ? one + " (the " + which + " of " + std::to_string(count) + " groups)" : one;
}

}  // namespace

Census::Census(HostStatus of_host) : status(std::move(of_host)), here(status.groups.size()) {
  std::vector<NodeId> unheard;
  for (const MachineStatus& machine : status.placement.machines) {
    if (!machine.is_heard) unheard.push_back(machine.id);
    if (machine.id == status.machines.id) here = std::max(here, machine.copies);
  }
  troubled = here - status.groups.size();
  counts[static_cast<std::size_t>(GroupCondition::kStarting)] = troubled;
  conditions.reserve(status.groups.size());
  for (const GroupStatus& group : status.groups) {
    conditions.push_back(condition_of(group, status, unheard));
    ++counts[static_cast<std::size_t>(conditions.back())];
    if (is_trouble(conditions.back())) ++troubled;
    if (group.node.leads) ++leading;
  }
}

std::vector<std::size_t> Census::worst(std::size_t count_max) const {
  std::vector<std::size_t> places(conditions.size());
  std::iota(places.begin(), places.end(), 0);
  const auto is_worse = [this](std::size_t one, std::size_t other) {
    const NodeSummary& first = status.groups[one].node;
    const NodeSummary& second = status.groups[other].node;
    return std::tie(conditions[one], second.lag, second.storage_bytes, one) <
           std::tie(conditions[other], first.lag, first.storage_bytes, other);
  };
  const auto end = places.begin() + static_cast<std::ptrdiff_t>(std::min(count_max, places.size()));
  std::partial_sort(places.begin(), end, places.end(), is_worse);
  return {places.begin(), end};
}

std::string Census::trouble_of_journal() const {
  if (status.storage.hangs) return "the shared journal hangs";
  return status.storage.is_nearly_full ? "the disk of the shared journal is nearly full" : "";
}

std::string Census::trouble() const {
  std::string text = trouble_of_journal();
  if (const std::uint64_t unheard = status.placement.unheard_groups; unheard > 0) {
    if (!text.empty()) text += "; ";
    text += "groups without a member that is heard: " + std::to_string(unheard);
  }
  if (troubled == 0) return text;
  if (!text.empty()) text += "; ";
  text += std::to_string(troubled) + " of the " + std::to_string(here) + " groups here cannot work";
  const char* separator = ": ";
  for (std::size_t i = 0; is_trouble(static_cast<GroupCondition>(i)); ++i) {
    if (counts[i] == 0) continue;
    text.append(std::exchange(separator, ", ")).append(std::to_string(counts[i])).append(" ");
    text.append(kConditionNames[i]);
  }
  const auto failed = std::ranges::find(status.groups, GroupPhase::kFailed, &GroupStatus::phase);
  if (failed != status.groups.end() && !failed->failure.ok()) text += "; " + failure_of(*failed);
  return text;
}

std::string Census::incompleteness() const {
  return one_and_more(status.placement.first_incomplete, "worst",
                      status.placement.incomplete_groups);
}

std::string Census::crowdedness() const {
  return one_and_more(status.placement.first_crowded, "first", status.placement.crowded_groups);
}

std::string state_of(const MachineStatus& machine, std::string_view separator) {
  std::string text = machine.is_heard ? "heard" : "unheard";
  if (machine.is_dead) text.append(separator).append("dead");
  if (machine.is_draining) text.append(separator).append("draining");
  if (!machine.is_member) text.append(separator).append("removed");
  return text;
}

std::string failure_of(const GroupStatus& group) {
  if (group.phase != GroupPhase::kFailed) return {};
  return std::string(group.failure.message().substr(0, kFailureBytesMax));
}

std::string joined_ids(const std::vector<NodeId>& ids, std::string_view separator) {
  std::string text;
  for (const NodeId id : ids) text.append(text.empty() ? "" : separator).append(to_string(id));
  return text;
}

}  // namespace synod::groups
