// How a group gets all its copies back, and when a move is given up.
#include <algorithm>
#include <functional>
#include <utility>

#include "groups/catalog/balancer.hpp"

namespace synod::groups {

// --- Moves that cannot end -----------------------------------------------------------------------

void Balancer::abandon_moves() {
  for (const GroupId group : catalog_.moving()) {
    const GroupRecord& record = *catalog_.find(group);
    if (record.move->is_abandoned || is_full() || !is_futile(group, record)) continue;
    changes_.emplace_back(Abandonment{group, record.moves});
  }
}

bool Balancer::is_futile(GroupId group, const GroupRecord& record) const {
  const Move& move = *record.move;
  const auto is_out = [&](NodeId machine) {
    return machines_.lost.contains(machine) || !machines_.members.contains(machine) ||
           machines_.broken.contains({group, machine});
  };
  if (move.to != NodeId()) {
    return is_out(move.to) || !shares_.at(move.to).is_open || !machines_.has_space(move.to, 0) ||
           is_cut_off(move.to, group, record);
  }
  const Cluster rest = record.after(move);
  std::vector<NodeId> staying = ids_of(rest.members);
  std::erase_if(staying, is_out);
  return !can_commit(rest, staying, machines_);
}

// --- Groups that are not founded -----------------------------------------------------------------

// Replaces the founders that are down. If there are too few machines for that, a majority of the
// copies may begin, and the group grows later.
void Balancer::refound(GroupId group, const GroupRecord& record) {
  if (record.annex.is_suspended || is_full()) return;
  const auto is_gone = [this](const Member& member) {
    return !machines_.members.contains(member.id) || machines_.absent.contains(member.id);
  };
  const std::size_t wanted = record.copies_wanted();
  const bool is_in_vain = record.annex.needs_all && record.members.size() < wanted;
  if (!is_in_vain && std::ranges::none_of(record.members, is_gone)) return;
  GroupRecord draft = record;
  std::erase_if(draft.members, is_gone);
  while (draft.members.size() < wanted) {
    const NodeId to = target_for(group, draft, NodeId());
    if (to == NodeId()) break;
    draft.members = draft.after({NodeId(), to}).members;
  }
  const std::size_t size = draft.members.size();
  if (size < (record.annex.needs_all ? wanted : wanted / 2 + 1)) return;
  const std::uint32_t attempt = record.annex.attempt + 1;
  const std::string name =
      machines_.cluster + "/" + std::to_string(group.value()) + "#" + std::to_string(attempt);
  if (name.size() > kClusterBytesMax || !refusal(draft.present(), size).empty()) return;
  for (const Member& member : record.members) count_copy(group, record, member.id, -1);
  for (const Member& member : draft.members) count_copy(group, record, member.id, 1);
  changes_.emplace_back(Refounding{group, attempt, std::move(draft.members), name});
}

// --- Groups that lack copies, or have too many ---------------------------------------------------

// The worst group comes first. A machine that has not said which of its copies vote may leave a
// move without a quorum. So the groups that depend on such a copy get only the turns that are left,
// and their moves take none from the others.
void Balancer::repair() {
  std::vector<std::pair<Margin, GroupId>> certain;
  std::vector<std::pair<Margin, GroupId>> doubtful;
  for (const auto& [group, record] : catalog_.groups()) {
    if (record.identity == ClusterId()) refound(group, record);
    if (!needs_repair(group, record) || !is_free(group, record)) continue;
    (has_certain_quorums(group, record) ? certain : doubtful)
        .emplace_back(margin_of(group, record, machines_), group);
  }
  for (auto* const needy : {&certain, &doubtful}) {
    for (const GroupId group : catalog_.moving()) {
      const GroupRecord& record = *catalog_.find(group);
      const bool is_of_these = has_certain_quorums(group, record) == (needy == &certain);
      if (is_of_these && advances(group, record)) take_turns(group, record, *record.move);
    }
    std::ranges::sort(*needy);
    for (const auto& [margin, group] : *needy) mend(group, *catalog_.find(group));
  }
}

void Balancer::mend(GroupId group, const GroupRecord& record) {
  if (is_full()) return;
  const auto must_wait = [&](NodeId from) {
    return replacements_ >= options_.replacements_max && is_replaced(from, group, record);
  };
  // Most groups wait, and the search for a target is what costs time.
  std::vector<NodeId> flawed = flawed_copies(group, record);
  if (!has_surplus(record) && !flawed.empty() && must_wait(flawed.front())) return;
  const std::optional<Move> move = repair_of(group, record, std::move(flawed));
  if (!move.has_value() || (move->to != NodeId() && must_wait(move->from))) return;
  begin_move(group, move->from, move->to);
}

bool Balancer::needs_repair(GroupId group, const GroupRecord& record) const {
  const auto is_flawed = [&](const Member& member) {
    return flaw_of(member.id, group, record, catalog_, machines_) != Flaw::kNone;
  };
  return has_surplus(record) || record.members.size() < record.copies_wanted() ||
         std::ranges::any_of(record.members, is_flawed);
}

bool Balancer::has_surplus(const GroupRecord& record) {
  return record.annex.copies != 0 && record.members.size() > record.annex.copies;
}

bool Balancer::has_certain_quorums(GroupId group, const GroupRecord& record) const {
  const Cluster present = record.present();
  return can_commit(present, working_copies(group, present, machines_), machines_);
}

// A rebuild in place comes last, because the failed copy may still vote, and the group lacks that
// vote until the machine can run a new copy.
std::optional<Move> Balancer::repair_of(GroupId group, const GroupRecord& record,
                                        std::vector<NodeId> flawed) const {
  if (has_surplus(record)) {
    if (const NodeId from = surplus_copy(group, record); from != NodeId()) return Move{from, {}};
  }
  if (record.members.size() < record.copies_wanted()) flawed.emplace_back();
  for (const NodeId from : flawed) {
    if (const NodeId to = target_for(group, record, from); to != NodeId()) return Move{from, to};
  }
  for (const NodeId from : flawed) {
    if (can_rebuild_in_place(from, group, record)) return Move{from, {}};
  }
  return std::nullopt;
}

// The quorums of a plan that has its own fit only one number of copies.
bool Balancer::can_rebuild_in_place(NodeId machine, GroupId group,
                                    const GroupRecord& record) const {
  if (record.plan.policy != QuorumPolicy()) return false;
  if (!machines_.broken.contains({group, machine}) || !machines_.has_failed_copy(machine, group)) {
    return false;
  }
  const Share& share = shares_.at(machine);
  return share.takes_copies && std::cmp_less_equal(share.copies, groups_max_) &&
         machines_.has_space(machine, units_of(group)) && !is_cut_off(machine, group, record) &&
         can_spare(machine, group, record);
}

// The copies that stay need not all work, or a group could never give up the first of two dead
// ones.
bool Balancer::can_spare(NodeId machine, GroupId group, const GroupRecord& record) const {
  const Cluster rest = record.after({machine, NodeId()});
  return refusal(rest, rest.members.size()).empty() &&
         can_commit(rest, working_copies(group, rest, machines_), machines_);
}

std::vector<NodeId> Balancer::flawed_copies(GroupId group, const GroupRecord& record) const {
  std::vector<NodeId> flawed = ids_of(record.members);
  std::erase_if(flawed, [&](NodeId machine) {
    return flaw_of(machine, group, record, catalog_, machines_) == Flaw::kNone;
  });
  std::ranges::stable_sort(flawed, std::greater(),
                           [&](NodeId machine) { return badness_of(machine, group, record); });
  return flawed;
}

NodeId Balancer::surplus_copy(GroupId group, const GroupRecord& record) const {
  NodeId worst;
  for (const Member& member : record.members) {
    if (!can_spare(member.id, group, record)) continue;
    if (worst == NodeId() ||
        badness_of(member.id, group, record) > badness_of(worst, group, record)) {
      worst = member.id;
    }
  }
  return worst;
}

Balancer::Badness Balancer::badness_of(NodeId machine, GroupId group,
                                       const GroupRecord& record) const {
  const auto dead_links = std::ranges::count_if(record.members, [&](const Member& other) {
    return machines_.cuts.contains({machine, other.id});
  });
  const Share& share = shares_.at(machine);
  const bool is_broken = machines_.broken.contains({group, machine});
  return {.frees_target = is_broken && share.takes_copies && machines_.has_space(machine, 0) &&
                          !machines_.has_dead_link(machine),
          .is_down = is_broken || !machines_.runs(machine),
          .is_idle = machines_.has_idle_copy(machine, group),
          .dead_links = dead_links,
          .is_doubtful = !machines_.has_working_copy(machine, group),
          .is_dismissed = !share.is_open,
          .crowding = crowding(machine, record, NodeId()),
          .weight = share.weight};
}

const char* Balancer::why_repair_waits(GroupId group) const {
  const GroupRecord& record = *catalog_.find(group);
  if (!needs_repair(group, record)) return nullptr;
  return repair_of(group, record, flawed_copies(group, record)).has_value()
             ? "waits for its turn to move"
             : lack_of_target(group, record);
}

}  // namespace synod::groups
