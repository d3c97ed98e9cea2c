// How long machines, links and copies have been out, and when that is too long.
#pragma once

#include <cstdint>
#include <map>
#include <utility>

#include <synod/groups/group_plan.hpp>

#include "groups/catalog/machines.hpp"

namespace synod::groups {

// Each outage has a clock. It begins anew only when that machine, link or copy is seen to work. It
// stands still while the outage says little about them, so other faults delay a repair but never
// undo the wait for it.
class Outages {
 public:
  explicit Outages(const PlacementOptions& options) : options_(options) {}

  // Sets `are_many_unheard`, `replaces` and the sets that follow these in `machines`, from the
  // fields before them. `step` is the time since the last call. `catalog` may be null.
  void judge(Duration step, const Catalog* catalog, Machines& machines);

 private:
  template <class Key>
  using Clocks = std::map<Key, Duration>;

  [[nodiscard]] bool are_many_unheard(const Catalog& catalog, const Machines& machines) const;
  [[nodiscard]] bool is_due(Duration outage, const Machines& machines) const {
    return machines.replaces && outage > options_.replace_after;
  }
  void judge_machines(Duration step, Machines& machines);
  void judge_links(Duration step, Machines& machines);
  void judge_copies(Duration step, const Catalog& catalog, Machines& machines);
  void judge_moves(Duration step, const Catalog& catalog, Machines& machines);

  const PlacementOptions& options_;
  Clocks<NodeId> silences_;
  Clocks<std::pair<NodeId, NodeId>> cuts_;
  Clocks<std::pair<GroupId, NodeId>> idle_copies_;
  Clocks<GroupId> passive_groups_;
  Clocks<std::pair<GroupId, std::uint32_t>> moves_;  // With their numbers.
};

}  // namespace synod::groups
