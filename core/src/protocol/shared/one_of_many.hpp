// Which advice fits a node.
#pragma once

#include <synod/replica.hpp>

namespace synod::protocol {

// Whether the node is a group's, as its command shows. It then shares its directory and its process
// with other groups, which no advice may put at risk.
[[nodiscard]] inline bool is_one_of_many(const ReplicaOptions& options) {
  return options.command != ReplicaOptions().command;
}

}  // namespace synod::protocol
