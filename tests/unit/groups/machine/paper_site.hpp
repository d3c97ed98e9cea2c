// Machines that exist only on paper, to test the balancer as a pure function. The rules here say
// which groups can commit and which moves can end, and use nothing of the product but its catalog.
#pragma once

#include <algorithm>
#include <array>
#include <bit>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "groups/catalog/balancer.hpp"

namespace synod::groups::test {

// A set of machines: machine N has bit N. The id 0 stands for no machine, and has no bit.
using Mask = std::uint32_t;
inline Mask bit_of(NodeId machine) { return machine == NodeId() ? 0 : Mask{1} << machine.value(); }

struct PaperCopies {
  Mask members = 0;
  Mask broken = 0;  // Among the members.

  [[nodiscard]] PaperCopies after(NodeId from, NodeId to) const {
    return {(members & ~bit_of(from)) | bit_of(to), broken & ~bit_of(from)};
  }
  [[nodiscard]] int size() const { return std::popcount(members); }
  friend auto operator<=>(const PaperCopies&, const PaperCopies&) = default;
};

// Each fault has lasted long, and the leader of group 0 knows of it.
class PaperSite {
 public:
  static constexpr std::uint64_t kMachinesMax = 8;

  explicit PaperSite(std::uint64_t count) {
    for (std::uint64_t id = 1; id <= count; ++id) machines.emplace_back(id);
  }

  std::vector<NodeId> machines;
  Catalog catalog;
  PlacementOptions options;
  Mask dead = 0;
  Mask removed = 0;  // Among the dead.
  Mask full = 0;
  std::array<Mask, kMachinesMax + 1> cut_from = {};
  std::map<GroupId, Mask> broken;

  void apply(const CatalogChange& change) { ASSERT_EQ(catalog.change(change), absl::OkStatus()); }
  void create(GroupId group, std::uint32_t copies, const std::vector<NodeId>& among) {
    apply(Creation{{group}, {.kind = "kind", .copies = copies}, kGroupsMax, among});
    apply(Foundation{group, ClusterId(group.value()), NodeId(1), true});
  }
  void cut(NodeId one, NodeId other) {
    cut_from.at(one.value()) |= bit_of(other);
    cut_from.at(other.value()) |= bit_of(one);
  }
  [[nodiscard]] PaperCopies copies_of(GroupId group) const {
    PaperCopies copies;
    for (const Member& member : catalog.find(group)->members) copies.members |= bit_of(member.id);
    copies.broken = broken.contains(group) ? broken.at(group) & copies.members : 0;
    return copies;
  }

  // --- The rules ---
  [[nodiscard]] Mask working(PaperCopies copies) const {
    return copies.members & ~copies.broken & ~dead;
  }
  // Whether a copy reaches a majority, if the machines `lost` fail too.
  [[nodiscard]] bool commits(PaperCopies copies, Mask lost = 0) const {
    const Mask left = working(copies) & ~lost;
    return std::ranges::any_of(machines, [&](NodeId leader) {
      const int reached = std::popcount(left & ~cut_from.at(leader.value()));
      return (left & bit_of(leader)) != 0 && 2 * reached > copies.size();
    });
  }
  // How many further machines may fail, whichever they are. -1: the group has stopped.
  [[nodiscard]] int tolerance(PaperCopies copies) const {
    int fewest = copies.size();
    for (Mask lost = 0; lost <= copies.members; lost += 2) {
      if (!commits(copies, lost)) fewest = std::min(fewest, std::popcount(lost));
    }
    return fewest - 1;
  }
  // Each working copy may lead, and must then reach the target.
  [[nodiscard]] bool can_move(PaperCopies copies, NodeId from, NodeId to) const {
    const bool takes = ((dead | full | copies.members) & bit_of(to)) == 0 &&
                       (cut_from.at(to.value()) & working(copies)) == 0;
    return takes && commits(copies) && commits(copies.after(from, to));
  }
  [[nodiscard]] bool is_complete(PaperCopies copies, int wanted) const {
    return copies.size() == wanted && working(copies) == copies.members &&
           std::ranges::none_of(machines, [&](NodeId id) {
             return (copies.members & bit_of(id)) != 0 &&
                    (cut_from.at(id.value()) & copies.members) != 0;
           });
  }
  // Of the broken copies, those of odd groups have failed. The others only do not vote.
  [[nodiscard]] static bool has_failures(GroupId group) { return group.value() % 2 == 1; }
  // Tries all sequences of moves.
  [[nodiscard]] bool can_become_complete(GroupId group, int wanted) const {
    const PaperCopies first = copies_of(group);
    std::set<PaperCopies> seen = {first};
    for (std::vector<PaperCopies> open = {first}; !open.empty();) {
      const PaperCopies copies = open.back();
      open.pop_back();
      if (is_complete(copies, wanted)) return true;
      for (const auto& [from, to] : moves_of(copies, wanted, has_failures(group))) {
        const PaperCopies next = copies.after(from, to);
        if (can_move(copies, from, to) && seen.insert(next).second) open.push_back(next);
      }
    }
    return false;
  }

  // Ends the group's open move, if the rules allow that.
  bool try_to_end_move(GroupId group) {
    const Move move = *catalog.find(group)->move;
    const std::uint32_t number = catalog.find(group)->moves;
    const PaperCopies before = copies_of(group);
    if (move.is_abandoned ? !commits(before) : !can_move(before, move.from, move.to)) return false;
    const PaperCopies after = move.is_abandoned ? before : before.after(move.from, move.to);
    for (const NodeId id : machines) {
      if ((working(after) & bit_of(id)) != 0) apply(Arrival{group, number, id, !move.is_abandoned});
    }
    broken[group] = after.broken;
    return true;
  }

  // --- The balancer ---
  [[nodiscard]] Machines view() const {
    Machines view{.replaces = true};
    for (const NodeId id : machines) {
      if ((removed & bit_of(id)) != 0) continue;
      view.members.insert(id);
      (dead & bit_of(id)) != 0 ? void(view.dead.insert(id)) : add_running(id, view);
    }
    view.absent = view.lost = view.dead;
    view.lasting_cuts = view.cuts;
    return view;
  }
  [[nodiscard]] CatalogChanges next_changes(const Machines& known) const {
    return Balancer(catalog, known, options, kGroupsMax).next_changes();
  }

 private:
  static constexpr std::uint64_t kGroupsMax = 1000;

  [[nodiscard]] std::vector<std::pair<NodeId, NodeId>> moves_of(PaperCopies copies, int wanted,
                                                                bool have_failed) const {
    std::vector<std::pair<NodeId, NodeId>> moves;
    for (const NodeId id : machines) {
      if (copies.size() < wanted) moves.emplace_back(NodeId(), id);
      if ((copies.members & bit_of(id)) == 0) continue;
      const bool has_failed = have_failed && (copies.broken & ~dead & ~full & bit_of(id)) != 0;
      if (copies.size() > wanted || has_failed) moves.emplace_back(id, NodeId());
      for (const NodeId to : machines) moves.emplace_back(id, to);
    }
    return moves;
  }
  void add_running(NodeId id, Machines& view) const {
    view.heard.insert(id);
    Bulletin& bulletin = view.bulletins[id];
    bulletin.is_nearly_full = (full & bit_of(id)) != 0;
    for (const auto& [group, mask] : broken) {
      if ((copies_of(group).broken & bit_of(id)) == 0) continue;
      bulletin.idle.push_back(group);
      if (has_failures(group)) bulletin.failed.push_back(group);
      view.broken.emplace(group, id);
    }
    for (const NodeId other : machines) {
      if ((cut_from.at(id.value()) & ~dead & bit_of(other)) != 0) view.cuts.emplace(id, other);
    }
  }
};

}  // namespace synod::groups::test
