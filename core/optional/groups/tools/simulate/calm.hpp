// The state that machines must reach by themselves once no fault strikes and no client works.
#pragma once

#include <string>

#include "groups/tools/simulate/simulated_machine.hpp"

namespace synod::groups::simulated {

// Empty if the balancer has no work, nothing moves, and each machine has exactly the catalog's
// copies. These must vote, have applied all rounds, rest, and follow the appointed leader.
// Otherwise the first thing that is amiss. Requires: the site has an audit.
[[nodiscard]] std::string what_is_amiss(Site& site, const SimulatedMachines& machines);

// Whether all copies vote and are sure of their votes, and no machine stores any other.
[[nodiscard]] bool have_all_votes(Site& site, const SimulatedMachines& machines);

// Empty if each shared journal is as small as its rule for compactions demands.
[[nodiscard]] std::string what_is_too_large(const Site& site, const SimulatedMachines& machines);

}  // namespace synod::groups::simulated
