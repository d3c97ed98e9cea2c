// Declarations that this decoration's source files share.
#pragma once

#include <cstdint>
#include <tuple>

#include <synod/decorations/membership.hpp>

namespace synod::membership {

// The entry. It takes effect only if its version is the next one, so each
// roster was checked against the one that it replaces.
//
// Membership remembers the `author` of each of its last 64 changes, so a node knows whether its own
// took effect, even after it has installed a snapshot.
struct Versioned {
  std::uint64_t version = 0;
  std::uint64_t author = 0;  // Random: tells a node whether its own entry took effect.
  Roster roster;

  static auto fields(auto& m) { return std::tie(m.version, m.author, m.roster); }
};

// The state's roster, even before the first change. Requires: the node has a state.
[[nodiscard]] Roster roster_of(const DecorationContext& context);
// Requires: `promotion` is one of the roster's.
[[nodiscard]] Roster promoted(Roster roster, const Promotion& promotion);
[[nodiscard]] bool is_voter(const Cluster& cluster, NodeId node);
[[nodiscard]] bool has_same_votes(const Cluster& a, const Cluster& b);
}  // namespace synod::membership
