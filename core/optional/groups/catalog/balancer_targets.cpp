// Which groups can move, and where a copy should go.
#include <algorithm>
#include <tuple>
#include <utility>

#include "groups/catalog/balancer.hpp"

namespace synod::groups {

bool Balancer::is_free(GroupId group, const GroupRecord& record) const {
  return !record.move.has_value() && !begun_.contains(group) && !is_full() &&
         obstacle_of(group, record, machines_) == Obstacle::kNone;
}

bool Balancer::is_settled(GroupId group, const GroupRecord& record) const {
  const auto is_sound = [&](const Member& member) {
    return shares_.at(member.id).is_open && shares_.at(member.id).is_heard &&
           !machines_.has_idle_copy(member.id, group);
  };
  return record.plan.copies != 0 && std::ranges::all_of(record.members, is_sound) &&
         is_free(group, record);
}

bool Balancer::advances(GroupId group, const GroupRecord& record) const {
  const Move& move = *record.move;
  return !move.is_abandoned && (move.to == NodeId() || shares_.at(move.to).is_heard) &&
         !machines_.overdue.contains(group) &&
         obstacle_of(group, record, machines_) == Obstacle::kNone;
}

bool Balancer::is_busy(NodeId machine) const {
  return machine != NodeId() && shares_.at(machine).is_heard &&
         shares_.at(machine).moves >= options_.moves_max;
}

bool Balancer::is_replaced(NodeId machine, GroupId group, const GroupRecord& record) const {
  return machine != NodeId() &&
         flaw_of(machine, group, record, catalog_, machines_) == Flaw::kOutage;
}

std::uint32_t Balancer::units_of(GroupId group) const {
  const auto found = units_.find(group);
  return found != units_.end() ? found->second : 0;
}

Crowding Balancer::crowding(NodeId machine, const GroupRecord& record, NodeId leaving) const {
  return crowding_of(machine, record.members, catalog_.domains(), leaving);
}

// A group that needs all its founders would otherwise wait for the end of a drain.
bool Balancer::can_take(NodeId machine, GroupId group, const GroupRecord& record) const {
  const Share& share = shares_.at(machine);
  const bool is_needed = record.annex.needs_all && record.identity == ClusterId() &&
                         share.is_heard && machines_.members.contains(machine);
  if ((!share.takes_copies && !is_needed) || record.has_member(machine)) return false;
  if (machines_.has_failed_copy(machine, group)) return false;
  if (std::cmp_greater_equal(share.copies, groups_max_)) return false;
  const std::uint32_t units = units_of(group);
  if (!machines_.has_space(machine, units > 0 ? units + share.coming_units : 0)) return false;
  return !machines_.disk_kinds.contains(record.plan.kind) ||
         std::cmp_less(share.disk_copies, machines_.disk_groups_max_of(machine));
}

// Any member may lead, even the one that leaves, and must then reach the target directly. Only a
// broken copy will not lead.
bool Balancer::is_cut_off(NodeId target, GroupId group, const GroupRecord& record) const {
  return std::ranges::any_of(record.members, [&](const Member& member) {
    return machines_.cuts.contains({target, member.id}) &&
           !machines_.broken.contains({group, member.id});
  });
}

// A machine that the plan names comes first. A group that grows back to its plan waits for it.
NodeId Balancer::target_for(GroupId group, const GroupRecord& record, NodeId from) const {
  const auto is_awaited = [&](const Member& named) {
    return !record.has_member(named.id) && is_open(catalog_, machines_, named.id);
  };
  const bool takes_only_named = from == NodeId() && record.annex.copies == 0 &&
                                std::ranges::any_of(record.plan.members, is_awaited);
  NodeId best;
  std::tuple<bool, bool, Crowding, std::int64_t> best_rank;
  for (const auto& [machine, share] : shares_) {
    const bool is_named = std::ranges::contains(record.plan.members, machine, &Member::id);
    if ((takes_only_named && !is_named) || !can_take(machine, group, record)) continue;
    if (is_cut_off(machine, group, record)) continue;
    const std::tuple rank(!is_named, !share.is_open, crowding(machine, record, from), share.weight);
    if (best != NodeId() && rank >= best_rank) continue;
    best = machine;
    best_rank = rank;
  }
  return best;
}

const char* Balancer::lack_of_target(GroupId group, const GroupRecord& record) const {
  const auto could_take = [&](const auto& each) { return can_take(each.first, group, record); };
  return std::ranges::any_of(shares_, could_take)
             ? "finds no other machine with room that its members reach: check the network"
             : "finds no other machine that answers, has room and lacks a copy";
}

Move Balancer::lightening_move(GroupId group, const GroupRecord& record) const {
  Move best;
  std::int64_t best_gap = 0;
  const auto weight_of = [this](const Member& member) { return shares_.at(member.id).weight; };
  const NodeId heaviest = std::ranges::max_element(record.members, {}, weight_of)->id;
  // Without domains, all members have the same target.
  if (catalog_.domains().empty()) return {heaviest, target_for(group, record, heaviest)};
  for (const Member& from : record.members) {
    const NodeId to = target_for(group, record, from.id);
    if (to == NodeId() || crowding(to, record, from.id) > crowding(from.id, record, NodeId())) {
      continue;
    }
    const std::int64_t gap = weight_of(from) - shares_.at(to).weight;
    if (gap <= best_gap) continue;
    best = {from.id, to};
    best_gap = gap;
  }
  return best;
}

}  // namespace synod::groups
