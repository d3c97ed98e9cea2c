#include "groups/catalog/balancer.hpp"

#include <algorithm>
#include <limits>
#include <tuple>
#include <utility>

namespace synod::groups {

Balancer::Balancer(const Catalog& catalog, const Machines& machines,
                   const PlacementOptions& options, std::uint64_t groups_max)
    : catalog_(catalog), machines_(machines), options_(options), groups_max_(groups_max) {
  for (const NodeId machine : machines.members) shares_[machine] = {};
  for (const auto& [machine, load] : catalog.loads()) {
    shares_[machine] = {.copies = load.copies, .leads = load.leads, .weight = load.copies};
  }
  for (auto& [machine, share] : shares_) {
    share.is_open = is_open(catalog, machines, machine);
    share.is_heard = machines.heard.contains(machine);
    share.takes_copies = share.is_open && share.is_heard && !machines.shunned.contains(machine);
  }
  weigh();
  for (const GroupId group : catalog.moving()) count_move(group, *catalog.find(group));
}

void Balancer::weigh() {
  for (const auto& [machine, copies] : machines_.disk_copies(catalog_)) {
    shares_.at(machine).disk_copies = static_cast<std::int64_t>(copies);
  }
  for (const auto& [machine, bulletin] : machines_.bulletins) {
    for (const Bulletin::Size& size : bulletin.largest) {
      units_[size.group] = std::max(units_[size.group], size.units);
    }
  }
  for (const auto& [group, units] : units_) {
    const GroupRecord* const record = catalog_.find(group);
    for (auto& [machine, share] : shares_) {
      if (record != nullptr && record->has_copy_on(machine)) share.weight += units;
    }
  }
}

void Balancer::count_move(GroupId group, const GroupRecord& record) {
  const Move& move = *record.move;
  count_copy(group, record, move.is_abandoned ? move.to : move.from, -1);
  if (move.to != NodeId() && !move.is_abandoned)
    shares_.at(move.to).coming_units += units_of(group);
}

void Balancer::take_turns(GroupId group, const GroupRecord& record, const Move& move) {
  for (const NodeId machine : {move.from, move.to}) {
    if (machine != NodeId()) ++shares_.at(machine).moves;
  }
  if (move.to != NodeId() && is_replaced(move.from, group, record)) ++replacements_;
}

void Balancer::count_copy(GroupId group, const GroupRecord& record, NodeId machine,
                          std::int64_t step) {
  if (machine == NodeId()) return;
  Share& share = shares_.at(machine);
  share.copies += step;
  share.weight += step * (1 + std::int64_t{units_of(group)});
  if (machines_.disk_kinds.contains(record.plan.kind)) share.disk_copies += step;
}

CatalogChanges Balancer::next_changes() {
  abandon_moves();
  repair();
  if (!catalog_.domains().empty()) {
    for (const auto& [group, record] : catalog_.groups()) separate(group, record);
  }
  if (options_.spreads_copies) {
    spread_copies(Zeal::kUnmoved);
    spread_copies(Zeal::kAboveAverage);
    const auto moves = [](const auto& each) { return each.second.moves > 0; };
    if (std::ranges::none_of(shares_, moves)) spread_copies(Zeal::kAny);
  }
  for (const auto& [group, record] : catalog_.groups()) place_lead(group, record);
  // A new machine with the id of a removed one is not drained.
  for (const auto& [machine, stage] : catalog_.drains()) {
    if (!shares_.contains(machine)) changes_.emplace_back(Drain{machine, DrainStage::kNone});
  }
  return std::move(changes_);
}

// Moves a copy out of a zone or rack that has several, if there is a better place.
void Balancer::separate(GroupId group, const GroupRecord& record) {
  for (const Member& member : record.members) {
    const Crowding present = crowding(member.id, record, NodeId());
    if (present == Crowding() || !is_settled(group, record)) continue;
    const NodeId to = target_for(group, record, member.id);
    if (to != NodeId() && crowding(to, record, member.id) < present) {
      begin_move(group, member.id, to);
    }
  }
}

// Groups that have moved come last, so that a move on command is not undone at once.
void Balancer::spread_copies(Zeal zeal) {
  std::int64_t least = std::numeric_limits<std::int64_t>::max();
  std::int64_t most = 0;
  std::int64_t sum = 0;
  std::int64_t machines = 0;
  for (const auto& [machine, share] : shares_) {
    if (share.takes_copies && share.moves < options_.moves_max) {
      least = std::min(least, share.weight);
    }
    if (!share.is_open || machines_.dead.contains(machine)) continue;
    most = std::max(most, share.weight);
    sum += share.weight;
    ++machines;
  }
  if (least > most - 2) return;
  for (const auto& [group, record] : catalog_.groups()) {
    if (record.plan.copies == 0 || (zeal == Zeal::kUnmoved && record.moves > 0)) continue;
    const Move move = lightening_move(group, record);
    if (move.to == NodeId()) continue;
    const std::int64_t heavy = shares_.at(move.from).weight;
    const std::int64_t light = shares_.at(move.to).weight;
    if (light > heavy - 2 * (1 + std::int64_t{units_of(group)})) continue;
    if (zeal != Zeal::kAny && (heavy * machines <= sum || light * machines >= sum)) continue;
    if (is_settled(group, record)) begin_move(group, move.from, move.to);
  }
}

// A machine that is unheard keeps its leads, so they return with it.
void Balancer::place_lead(GroupId group, const GroupRecord& record) {
  if (record.identity == ClusterId() || is_full()) return;
  Share& present = shares_.at(record.leader);
  NodeId best;
  for (const Member& member : record.members) {
    const Share& share = shares_.at(member.id);
    if (!member.roles.propose || !share.is_open || !share.is_heard) continue;
    if (best == NodeId() || share.leads < shares_.at(best).leads) best = member.id;
  }
  if (best == NodeId()) return;
  const bool moves = record.move.has_value() || begun_.contains(group);
  if (present.is_open && (moves || shares_.at(best).leads > present.leads - 2)) return;
  --present.leads;
  ++shares_.at(best).leads;
  changes_.emplace_back(Appointment{group, best});
}

// Either machine may be 0.
void Balancer::begin_move(GroupId group, NodeId from, NodeId to) {
  if (is_busy(to) || is_busy(from)) return;
  const GroupRecord& record = *catalog_.find(group);
  count_copy(group, record, to, 1);
  count_copy(group, record, from, -1);
  take_turns(group, record, {from, to});
  begun_.insert(group);
  if (to == NodeId()) {
    changes_.push_back(has_surplus(record) ? CatalogChange(Reduction{group, from})
                                           : Eviction{group, from, record.moves});
    return;
  }
  shares_.at(to).coming_units += units_of(group);
  changes_.emplace_back(Departure{group, from, to, groups_max_});
}

bool Balancer::is_full() const {
  constexpr std::size_t kChangesMax = 1024;
  return changes_.size() >= kChangesMax;
}

Balancer::DrainProgress Balancer::progress_of(NodeId drained) const {
  DrainProgress progress;
  const auto is_heard = [this](NodeId machine) { return machines_.heard.contains(machine); };
  for (const auto& [group, record] : catalog_.groups()) {
    if (!record.has_copy_on(drained)) continue;
    if (record.leader == drained && record.identity != ClusterId() &&
        std::ranges::any_of(heirs_of(drained, record, catalog_, machines_), is_heard)) {
      ++progress.leads;
    }
    // Copies that have just started soon vote.
    const Obstacle obstacle = obstacle_of(group, record, machines_);
    const bool passes = obstacle == Obstacle::kPassive && !machines_.passive.contains(group);
    const char* why = obstacle == Obstacle::kNone || passes ? nullptr : explain(obstacle);
    if (why == nullptr && !record.move.has_value() &&
        target_for(group, record, drained) == NodeId()) {
      why = lack_of_target(group, record);
    }
    if (why == nullptr) {
      ++progress.copies;
    } else if (progress.remainder.copies++ == 0) {
      progress.remainder.reason = describe(group) + " " + why;
    }
  }
  return progress;
}

}  // namespace synod::groups
