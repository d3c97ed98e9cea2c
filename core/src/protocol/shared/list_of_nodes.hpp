// Names several nodes in a message for a person.
#pragma once

#include <string>
#include <vector>

#include <synod/types.hpp>

namespace synod::protocol {

// "node 1 and node 3", if `between` is " and ".
[[nodiscard]] inline std::string list_of_nodes(const std::vector<NodeId>& nodes,
                                               const char* between) {
  std::string text;
  for (const NodeId node : nodes) {
    if (!text.empty()) text += between;
    text += "node ";
    text += to_string(node);
  }
  return text;
}

}  // namespace synod::protocol
