// Judges the groups of the whole cluster, for an operator. These are pure functions.
#pragma once

#include <vector>

#include <synod/groups/host_status.hpp>

#include "groups/catalog/machines.hpp"

namespace synod::groups {

// The last two arguments are as for the Balancer.
[[nodiscard]] PlacementStatus placement_status(const Catalog& catalog, const Machines& machines,
                                               const PlacementOptions& options,
                                               std::uint64_t groups_max);

// FailedPrecondition if a group with a copy on the `going` machines would keep no quorums of
// working copies, or no copy that may lead and reaches them. It could then not replace the others.
[[nodiscard]] absl::Status check_going(const std::vector<NodeId>& going, const Catalog& catalog,
                                       const Machines& machines);

}  // namespace synod::groups
