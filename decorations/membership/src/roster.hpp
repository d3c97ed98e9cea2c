// Declarations that this decoration's source files share.
#pragma once

#include <synod/decorations/membership.hpp>

namespace synod::membership {

// The state's roster, even before the first change. Requires: the node has a state.
[[nodiscard]] Roster roster_of(const DecorationContext& context);
// Requires: `promotion` is one of the roster's.
[[nodiscard]] Roster promoted(Roster roster, const Promotion& promotion);
[[nodiscard]] bool is_voter(const Cluster& cluster, NodeId node);
[[nodiscard]] bool has_same_votes(const Cluster& a, const Cluster& b);
}  // namespace synod::membership
