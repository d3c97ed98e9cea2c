// Judges the groups of the whole cluster, for an operator. These are pure functions.
#pragma once

#include <vector>

#include <synod/groups/host_status.hpp>

#include "groups/catalog/machines.hpp"

namespace synod::groups {

[[nodiscard]] PlacementStatus placement_status(const Catalog& catalog, const Machines& machines);

// FailedPrecondition if a group with a copy on the `going` machines would keep no quorums of
// working copies, or none that may lead. It could then not replace the others.
[[nodiscard]] absl::Status check_going(const std::vector<NodeId>& going, const Catalog& catalog,
                                       const Machines& machines);

}  // namespace synod::groups
