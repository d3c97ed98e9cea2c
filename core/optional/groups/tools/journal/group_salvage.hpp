// Makes the first memory of one recovered group (ADR 71).
#pragma once

#include <string>
#include <vector>

#include "groups/catalog/changes.hpp"
#include "groups/catalog/group_record.hpp"
#include "groups/tools/journal/machine_source.hpp"

namespace synod::tools {

struct SalvagedGroup {
  groups::Restoration restoration;
  protocol::Salvage::Result log;
  std::vector<std::string> skipped;  // Why a snapshot could not be read.
};

// `cluster` is the name of the hosts' cluster. NotFound: the sources hold nothing of the group.
[[nodiscard]] absl::StatusOr<SalvagedGroup> salvage_group(
    groups::GroupId group, const groups::GroupRecord& record, const std::string& cluster,
    NodeId survivor, const std::vector<const MachineSource*>& sources);

// Whether a directory among the sources has a copy that founded the group, or has caught up with it
// once. A new copy records the genesis map before it fetches anything. Requires: all hold the
// group.
[[nodiscard]] bool has_settled_copy(groups::GroupId group,
                                    const std::vector<const MachineSource*>& sources);

// Makes `cluster` the members that a state without its own wants, and returns the new genesis map.
// Requires: `memory` is a result of Salvage.
GenesisMap replace_founders(protocol::Salvage::Memory& memory, const Cluster& cluster);

}  // namespace synod::tools
