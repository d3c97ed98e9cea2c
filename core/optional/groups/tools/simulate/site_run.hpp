// One seed of machines with many groups (docs/testing/simulator.md).
//
// The machines create the groups. Then faults strike, while clients append and an operator creates,
// removes, moves, resizes and suspends groups, drains a machine and adds one. The machines must
// become calm after the faults, again after an append and a read in each group, and once more after
// all have shut down or lost their power.
#pragma once

#include <cstdint>

#include <synod/simulation/cluster.hpp>

namespace synod::groups::simulated {

// What a run adds after its first calm.
struct SitePhases {
  // The faults return, and the operator recovers some groups.
  bool recovers = false;
  // Two machines die, one after the other, and stay dead. Beside the first, another may lose its
  // disk. The groups must become whole each time. The run has at least five machines.
  bool has_outages = false;
};

// Of the options it uses `seed`, `nodes`, `entries`, `concurrency`, `faults`, `exactly`, `buggify`,
// `strikes` and `trace`. The report has no `replay`, and its `checked.histories` counts the groups
// and their recoveries.
[[nodiscard]] simulation::Report simulate_groups(const simulation::SimulationOptions& options,
                                                 std::uint64_t groups, SitePhases phases = {});

}  // namespace synod::groups::simulated
