// All decorations at once, for --decorations.
#pragma once

#include <memory>
#include <vector>

#include <synod/decoration.hpp>
#include <synod/types.hpp>

namespace synod::simulation::tool {

// Every node has all that are built, in the order in which a program would have them.
[[nodiscard]] std::vector<std::unique_ptr<Decoration>> decorate(NodeId node);
// The leases and the window, if they are built. The swarm changes the members by its own entries.
[[nodiscard]] std::vector<std::unique_ptr<Component>> make_components();

}  // namespace synod::simulation::tool
