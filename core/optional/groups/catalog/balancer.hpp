// Decides which copies and leads should move. It is a pure function of its arguments.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "groups/catalog/catalog.hpp"

namespace synod::groups {

// What one machine knows of the others, beside the catalog.
struct Machines {
  std::set<NodeId> members = {};  // Of group 0.
  std::set<NodeId> heard = {};
  std::set<NodeId> lost = {};     // Unheard for PlacementOptions::patience.
  std::set<NodeId> shunned = {};  // A move to them was given up lately.

  friend bool operator==(const Machines&, const Machines&) = default;
};

// Whether the machine should have copies and leads.
[[nodiscard]] bool is_open(const Catalog& catalog, const Machines& machines, NodeId machine);
// The other members that may lead, on open machines. The one that should lead comes first.
[[nodiscard]] std::vector<NodeId> heirs_of(NodeId machine, const GroupRecord& record,
                                           const Catalog& catalog, const Machines& machines);

// Use each object for one call. The arguments must outlive it.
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
    std::uint32_t moves = 0;
    bool is_open = false;
    bool is_heard = false;
    bool takes_copies = false;
  };

  void abandon_moves();
  void mend(GroupId group, const GroupRecord& record);
  void spread_copies(Zeal zeal);
  void place_lead(GroupId group, const GroupRecord& record);
  void begin_move(GroupId group, NodeId from, NodeId to);

  [[nodiscard]] bool is_free(GroupId group, const GroupRecord& record) const;
  // Why the group cannot move; null if it can.
  [[nodiscard]] const char* obstacle(const GroupRecord& record) const;
  [[nodiscard]] bool hears_quorums(const GroupRecord& record) const;
  // 0: none.
  [[nodiscard]] NodeId target_for(const GroupRecord& record) const;
  [[nodiscard]] bool is_full() const;

  const Catalog& catalog_;
  const Machines& machines_;
  const PlacementOptions& options_;
  std::uint64_t groups_max_;
  std::map<NodeId, Share> shares_;  // For all members, and all machines with copies.
  std::set<GroupId> begun_;
  CatalogChanges changes_;
};

}  // namespace synod::groups
