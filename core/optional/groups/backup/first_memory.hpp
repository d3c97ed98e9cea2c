// The memory with which an imported or recovered group begins.
#pragma once

#include "protocol/members/salvage.hpp"

namespace synod::groups {

// Makes `cluster` the members that a state without its own wants, and returns the new genesis map.
// Requires: `memory` is a result of Salvage.
GenesisMap replace_founders(protocol::Salvage::Memory& memory, const Cluster& cluster);

}  // namespace synod::groups
