#include "groups/catalog/balancer.hpp"

#include <algorithm>
#include <limits>
#include <utility>

namespace synod::groups {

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

// A move that is given up, or whose group has no quorum, must not keep others waiting.
Balancer::Balancer(const Catalog& catalog, const Machines& machines,
                   const PlacementOptions& options, std::uint64_t groups_max)
    : catalog_(catalog), machines_(machines), options_(options), groups_max_(groups_max) {
  for (const NodeId machine : machines.members) shares_[machine] = {};
  for (const auto& [machine, load] : catalog.loads()) shares_[machine] = {load.copies, load.leads};
  for (auto& [machine, share] : shares_) {
    share.is_open = is_open(catalog, machines, machine);
    share.is_heard = machines.heard.contains(machine);
    share.takes_copies = share.is_open && share.is_heard && !machines.shunned.contains(machine);
  }
  for (const GroupId group : catalog.moving()) {
    const GroupRecord& record = *catalog.find(group);
    const Move& move = *record.move;
    const NodeId loser = move.is_abandoned ? move.to : move.from;
    if (loser != NodeId()) --shares_.at(loser).copies;
    if (move.is_abandoned || !hears_quorums(record)) continue;
    ++shares_.at(move.to).moves;
    if (move.from != NodeId() && shares_.at(move.to).is_heard) ++shares_.at(move.from).moves;
  }
}

CatalogChanges Balancer::next_changes() {
  abandon_moves();
  for (const auto& [group, record] : catalog_.groups()) mend(group, record);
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

void Balancer::abandon_moves() {
  for (const GroupId group : catalog_.moving()) {
    const GroupRecord& record = *catalog_.find(group);
    const NodeId target = record.move->to;
    const bool is_futile = !shares_.at(target).is_open || machines_.lost.contains(target);
    if (!is_futile || record.move->is_abandoned || is_full()) continue;
    changes_.emplace_back(Abandonment{group, record.moves});
  }
}

// Replaces a copy on a machine that is not open, or adds one that is missing.
void Balancer::mend(GroupId group, const GroupRecord& record) {
  NodeId from;
  for (const Member& member : record.members) {
    const Share& share = shares_.at(member.id);
    if (!share.is_open && (from == NodeId() || !share.is_heard)) from = member.id;
  }
  if (from == NodeId() && record.members.size() >= record.copies_wanted()) return;
  if (!is_free(group, record)) return;
  if (const NodeId to = target_for(record); to != NodeId()) begin_move(group, from, to);
}

// Groups that have moved come last, so that a move on command is not undone at once.
void Balancer::spread_copies(Zeal zeal) {
  std::int64_t fewest = std::numeric_limits<std::int64_t>::max();
  std::int64_t most = 0;
  std::int64_t sum = 0;
  std::int64_t machines = 0;
  for (const auto& [machine, share] : shares_) {
    if (share.takes_copies && share.moves < options_.moves_max) {
      fewest = std::min(fewest, share.copies);
    }
    if (!share.is_open) continue;
    most = std::max(most, share.copies);
    sum += share.copies;
    ++machines;
  }
  if (fewest > most - 2) return;
  const auto copies_of = [this](const Member& member) { return shares_.at(member.id).copies; };
  const auto is_sound = [this](const Member& member) {
    return shares_.at(member.id).is_open && shares_.at(member.id).is_heard;
  };
  for (const auto& [group, record] : catalog_.groups()) {
    if (record.plan.copies == 0 || (zeal == Zeal::kUnmoved && record.moves > 0)) continue;
    const Member& from = *std::ranges::max_element(record.members, {}, copies_of);
    if (zeal != Zeal::kAny && copies_of(from) * machines <= sum) continue;
    const NodeId to = target_for(record);
    if (to == NodeId() || shares_.at(to).copies > copies_of(from) - 2) continue;
    if (zeal != Zeal::kAny && shares_.at(to).copies * machines >= sum) continue;
    if (std::ranges::all_of(record.members, is_sound) && is_free(group, record)) {
      begin_move(group, from.id, to);
    }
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

void Balancer::begin_move(GroupId group, NodeId from, NodeId to) {
  const auto is_busy = [this](NodeId machine) {
    return shares_.at(machine).is_heard && shares_.at(machine).moves >= options_.moves_max;
  };
  if (is_busy(to) || (from != NodeId() && is_busy(from))) return;
  ++shares_.at(to).copies;
  ++shares_.at(to).moves;
  if (from != NodeId()) {
    --shares_.at(from).copies;
    ++shares_.at(from).moves;
  }
  begun_.insert(group);
  changes_.emplace_back(Departure{group, from, to, groups_max_});
}

bool Balancer::is_free(GroupId group, const GroupRecord& record) const {
  return !record.move.has_value() && !begun_.contains(group) && !is_full() &&
         obstacle(record) == nullptr;
}

const char* Balancer::obstacle(const GroupRecord& record) const {
  if (record.identity == ClusterId()) return "is not founded yet";
  if (!record.can_move) return "has a state without a synod::Membership";
  return hears_quorums(record) ? nullptr : "has too few members on machines that answer";
}

bool Balancer::hears_quorums(const GroupRecord& record) const {
  std::vector<NodeId> heard = ids_of(record.members);
  const auto is_unheard = [this](NodeId machine) { return !machines_.heard.contains(machine); };
  return std::erase_if(heard, is_unheard) == 0 || record.present().has_quorums(heard);
}

// A machine that the plan names comes first.
NodeId Balancer::target_for(const GroupRecord& record) const {
  NodeId best;
  std::pair<bool, std::int64_t> best_rank;
  for (const auto& [machine, share] : shares_) {
    if (!share.takes_copies || record.has_member(machine)) continue;
    if (std::cmp_greater_equal(share.copies, groups_max_)) continue;
    const std::pair rank(std::ranges::count(record.plan.members, machine, &Member::id) == 0,
                         share.copies);
    if (best != NodeId() && rank >= best_rank) continue;
    best = machine;
    best_rank = rank;
  }
  return best;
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
    const char* why = obstacle(record);
    if (why == nullptr && !record.move.has_value() && target_for(record) == NodeId()) {
      why = "finds no other machine that answers, has room and lacks a copy";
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
