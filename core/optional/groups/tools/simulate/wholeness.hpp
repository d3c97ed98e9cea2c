// What groups must reach by themselves while some machines stay dead. The rules here do not ask the
// balancer.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "groups/tools/simulate/simulated_machine.hpp"

namespace synod::groups::simulated {

// Those of `groups` that have quorums without the machines `out`. Requires: the site has an audit.
[[nodiscard]] std::vector<GroupId> groups_that_survive(Site& site, std::vector<GroupId> groups,
                                                       const std::set<NodeId>& out);

// Empty if exactly the living machines vote in group 0, and each of `groups` is *whole*: it does
// not move, and its copies on living machines vote. If its plan leaves the choice to the hosts,
// and enough undrained machines live, it also has all its copies on living ones. Otherwise the
// first thing that is amiss. Requires: the site has an audit, and three machines live.
[[nodiscard]] std::string what_is_not_whole(Site& site, const SimulatedMachines& machines,
                                            const std::vector<GroupId>& groups,
                                            const std::set<NodeId>& dead);

}  // namespace synod::groups::simulated
