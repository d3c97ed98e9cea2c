// What the sources of this decoration share.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <tuple>

#include <synod/decorations/membership.hpp>

namespace synod::membership {

// The entry, and the snapshot. An entry takes effect only if its version is the next one, so each
// roster was checked against the one that it replaces.
struct Versioned {
  std::uint64_t version = 0;
  Roster roster;

  static auto fields(auto& m) { return std::tie(m.version, m.roster); }
};

// What the state wants, also before the first change. Requires: the node has a state.
[[nodiscard]] Roster roster_of(const DecorationContext& context);
// Requires: `promotion` is one of the roster's.
[[nodiscard]] Roster promoted(Roster roster, const Promotion& promotion);
[[nodiscard]] bool is_voter(const Cluster& cluster, NodeId node);
// Why `next` could not choose entries now, as this node sees its peers; empty if it could.
[[nodiscard]] std::string why_not_ready(const Cluster& next, const ReplicaStatus& self,
                                        std::span<const PeerStatus> peers);
// Why a promotion or the roster has not taken effect yet; empty if all have.
[[nodiscard]] std::string why_pending(const Roster& roster, std::span<const Promotion> promotions,
                                      const DecorationContext& context);

}  // namespace synod::membership
