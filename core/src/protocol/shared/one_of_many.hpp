// Whether a node runs by itself, or as a group of a host.
#pragma once

#include <synod/replica.hpp>

namespace synod::protocol {

// Whether the node is a group's, as its command shows. It then shares its directory and its process
// with other groups, which no advice may put at risk, and its list of nodes is from the catalog.
[[nodiscard]] inline bool is_one_of_many(const ReplicaOptions& options) {
  return options.command != ReplicaOptions().command;
}

}  // namespace synod::protocol
