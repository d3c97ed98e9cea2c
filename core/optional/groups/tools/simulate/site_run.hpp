// One seed of machines with many groups (docs/testing/groups.md).
#pragma once

#include <cstdint>

#include <synod/simulation/cluster.hpp>

namespace synod::groups::simulated {

// Of the options it uses `seed`, `nodes`, `entries`, `concurrency`, `faults`, `exactly`, `buggify`,
// `strikes` and `trace`. The report has no `replay`, and its `checked.histories` counts the groups.
[[nodiscard]] simulation::Report simulate_groups(const simulation::SimulationOptions& options,
                                                 std::uint64_t groups);

}  // namespace synod::groups::simulated
