// Decides which copies and leads should move. It is a pure function of its arguments.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "groups/catalog/group_health.hpp"

namespace synod::groups {

// Use each object for one call. The arguments must outlive it.
//
// Repairs come before all other moves, and the worst group first. PlacementOptions limits the moves
// that have a *turn* at once. Only a move that can end has one, so no other blocks a repair.
//
// A copy weighs 1, and 1 more for each PlacementOptions::copy_bytes of its snapshot. No move that
// makes the weights even makes a group more crowded, so it never undoes one that separates copies.
class Balancer {
 public:
  Balancer(const Catalog& catalog, const Machines& machines, const PlacementOptions& options,
           std::uint64_t groups_max);

  // What the leader of group 0 should record now. It fits into one entry.
  [[nodiscard]] CatalogChanges next_changes();

  struct DrainProgress {
    std::uint64_t copies = 0;  // These two will still move.
    std::uint64_t leads = 0;
    Remainder remainder;
  };
  [[nodiscard]] DrainProgress progress_of(NodeId drained) const;
  // For a group without a move or an Obstacle. It continues a sentence that begins with the group.
  // Null if no repair is due.
  [[nodiscard]] const char* why_repair_waits(GroupId group) const;

 private:
  enum class Zeal : std::uint8_t {
    kUnmoved,       // As the next, for groups that have never moved.
    kAboveAverage,  // A copy leaves only a machine that has more than the average.
    kAny,
  };
  // As it will be after the moves.
  struct Share {
    std::int64_t copies = 0;
    std::int64_t leads = 0;
    std::int64_t weight = 0;
    std::int64_t disk_copies = 0;
    std::uint64_t coming_units = 0;  // Of the copies that move to it.
    std::uint32_t moves = 0;
    bool is_open = false;
    bool is_heard = false;
    bool takes_copies = false;
  };
  // The greater, the sooner a copy leaves its machine.
  struct Badness {
    bool frees_target = false;  // It is broken, and its machine could take a new copy in its place.
    bool is_down = false;       // It is broken, or its machine does not run.
    bool is_idle = false;
    std::ptrdiff_t dead_links = 0;  // To the other copies.
    bool is_doubtful = false;
    bool is_dismissed = false;
    Crowding crowding;
    std::int64_t weight = 0;

    friend auto operator<=>(const Badness&, const Badness&) = default;
  };

  // --- balancer.cpp ---
  void weigh();
  void count_move(GroupId group, const GroupRecord& record);
  // The machine, if it is not 0, gains or loses `step` copies of the group.
  void count_copy(GroupId group, const GroupRecord& record, NodeId machine, std::int64_t step);
  void take_turns(GroupId group, const GroupRecord& record, const Move& move);
  void separate(GroupId group, const GroupRecord& record);
  void spread_copies(Zeal zeal);
  void place_lead(GroupId group, const GroupRecord& record);
  void begin_move(GroupId group, NodeId from, NodeId to);
  [[nodiscard]] bool is_full() const;

  // --- balancer_repairs.cpp ---
  void abandon_moves();
  [[nodiscard]] bool is_futile(GroupId group, const GroupRecord& record) const;
  void refound(GroupId group, const GroupRecord& record);
  void repair();
  void mend(GroupId group, const GroupRecord& record);
  [[nodiscard]] bool needs_repair(GroupId group, const GroupRecord& record) const;
  [[nodiscard]] static bool has_surplus(const GroupRecord& record);
  [[nodiscard]] bool has_certain_quorums(GroupId group, const GroupRecord& record) const;
  // The group's next step, whether or not it has a turn. Empty if there is none. `flawed` is
  // the result of flawed_copies().
  [[nodiscard]] std::optional<Move> repair_of(GroupId group, const GroupRecord& record,
                                              std::vector<NodeId> flawed) const;
  // Whether the copy has failed, and its machine could take a new one once it has erased that.
  [[nodiscard]] bool can_rebuild_in_place(NodeId machine, GroupId group,
                                          const GroupRecord& record) const;
  [[nodiscard]] bool can_spare(NodeId machine, GroupId group, const GroupRecord& record) const;
  // The worst comes first.
  [[nodiscard]] std::vector<NodeId> flawed_copies(GroupId group, const GroupRecord& record) const;
  // The worst copy without which the group can commit. 0: none.
  [[nodiscard]] NodeId surplus_copy(GroupId group, const GroupRecord& record) const;
  [[nodiscard]] Badness badness_of(NodeId machine, GroupId group, const GroupRecord& record) const;

  // --- balancer_targets.cpp ---
  [[nodiscard]] bool is_free(GroupId group, const GroupRecord& record) const;
  // It is free, its plan leaves the choice to the hosts, and no other move is more urgent.
  [[nodiscard]] bool is_settled(GroupId group, const GroupRecord& record) const;
  // Whether the group's open move can end, as far as is known.
  [[nodiscard]] bool advances(GroupId group, const GroupRecord& record) const;
  [[nodiscard]] bool is_busy(NodeId machine) const;
  // A move from it needs no command, but counts against PlacementOptions::replacements_max.
  [[nodiscard]] bool is_replaced(NodeId machine, GroupId group, const GroupRecord& record) const;
  [[nodiscard]] std::uint32_t units_of(GroupId group) const;
  [[nodiscard]] Crowding crowding(NodeId machine, const GroupRecord& record, NodeId leaving) const;
  [[nodiscard]] bool can_take(NodeId machine, GroupId group, const GroupRecord& record) const;
  [[nodiscard]] bool is_cut_off(NodeId target, GroupId group, const GroupRecord& record) const;
  // For the copy on `from`, or for a further one if that is 0. 0: none.
  [[nodiscard]] NodeId target_for(GroupId group, const GroupRecord& record, NodeId from) const;
  // Why target_for() finds none for a copy that must leave.
  [[nodiscard]] const char* lack_of_target(GroupId group, const GroupRecord& record) const;
  // Between the machines whose weights differ most, and no more crowded. `to` is 0 if none is.
  [[nodiscard]] Move lightening_move(GroupId group, const GroupRecord& record) const;

  const Catalog& catalog_;
  const Machines& machines_;
  const PlacementOptions& options_;
  std::uint64_t groups_max_;
  std::map<NodeId, Share> shares_;  // For all members, and all machines with copies.
  std::map<GroupId, std::uint32_t> units_;
  std::uint32_t replacements_ = 0;
  std::set<GroupId> begun_;
  CatalogChanges changes_;
};

}  // namespace synod::groups
