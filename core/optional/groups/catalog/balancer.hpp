// Decides which copies and leads should move. It is a pure function of its arguments.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "groups/catalog/machines.hpp"

namespace synod::groups {

// Use each object for one call. The arguments must outlive it. balancer_targets.cpp finds the
// machines for a copy.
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

  // --- balancer.cpp ---
  void weigh();
  void count_move(GroupId group, const GroupRecord& record);
  // The machine, if it is not 0, gains or loses `step` copies of the group.
  void count_copy(GroupId group, const GroupRecord& record, NodeId machine, std::int64_t step);
  void abandon_moves();
  void refound(GroupId group, const GroupRecord& record);
  void mend(GroupId group, const GroupRecord& record);
  void reduce(GroupId group, const GroupRecord& record);
  void separate(GroupId group, const GroupRecord& record);
  void spread_copies(Zeal zeal);
  void place_lead(GroupId group, const GroupRecord& record);
  void begin_move(GroupId group, NodeId from, NodeId to);
  [[nodiscard]] bool is_full() const;

  // --- balancer_targets.cpp ---
  [[nodiscard]] bool is_free(GroupId group, const GroupRecord& record) const;
  // It is free, its plan leaves the choice to the hosts, and no other move is more urgent.
  [[nodiscard]] bool is_settled(GroupId group, const GroupRecord& record) const;
  // Why the group cannot move; null if it can.
  [[nodiscard]] const char* obstacle(GroupId group, const GroupRecord& record) const;
  [[nodiscard]] bool is_busy(NodeId machine) const;
  // A move from it needs no command, but counts against PlacementOptions::replacements_max.
  [[nodiscard]] bool is_replaced(NodeId machine, const GroupRecord& record) const;
  [[nodiscard]] std::uint32_t units_of(GroupId group) const;
  [[nodiscard]] Crowding crowding(NodeId machine, const GroupRecord& record, NodeId leaving) const;
  [[nodiscard]] bool can_take(NodeId machine, GroupId group, const GroupRecord& record) const;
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
