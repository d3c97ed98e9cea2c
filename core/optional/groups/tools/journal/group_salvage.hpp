// Makes the first memory of one recovered group (ADR 71).
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "groups/catalog/catalog.hpp"
#include "groups/tools/journal/machine_source.hpp"

namespace synod::tools {

struct SalvagedGroup {
  groups::Restoration restoration;
  protocol::Salvage::Result log;
  std::vector<std::string> skipped;  // Why a snapshot could not be read.
};

// `cluster` is the name of the hosts' cluster. NotFound: the sources hold nothing of the group.
// `leap_to` is as in Salvage::finish(). Requires: the catalog has the group.
[[nodiscard]] absl::StatusOr<SalvagedGroup> salvage_group(
    groups::GroupId group, const groups::Catalog& catalog, const std::string& cluster,
    NodeId survivor, const std::vector<const MachineSource*>& sources,
    std::optional<RoundNum> leap_to = {});

// Of a group that was recovered alone, leaves only what belongs to its present history.
void drop_other_histories(ClusterId name, ClusterId identity, GroupRemains& remains);

// Whether a directory among the sources has a copy that founded the group, or has caught up with it
// once. A new copy records the genesis map before it fetches anything. Requires: all hold the
// group.
[[nodiscard]] bool has_settled_copy(groups::GroupId group,
                                    const std::vector<const MachineSource*>& sources);

}  // namespace synod::tools
