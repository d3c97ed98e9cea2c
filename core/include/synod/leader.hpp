// File: leader.hpp
//
// One node's view of the leader. It is only a hint for routing: for a moment, two nodes may both
// believe that they lead. Do not use it as a lock.
#pragma once

#include <cstdint>

#include <synod/types.hpp>

namespace synod {

// All zero if the node reaches no leader.
struct Leader {
  static constexpr std::uint32_t kHopsMax = 3;

  CoordNum coord;          // The number of its mandate.
  Timestamp since;         // When this node learned of that mandate, by its own clock.
  NodeId via;              // The next node on the route: the leader itself, unless a link is down.
  std::uint32_t hops = 0;  // 1 if this node talks to the leader directly.

  [[nodiscard]] NodeId id() const { return coord.proposer; }
  [[nodiscard]] bool is_known() const { return id() != NodeId(); }
  [[nodiscard]] bool is_self() const { return is_known() && hops == 0; }
  [[nodiscard]] bool is_another() const { return hops > 0; }
  SYNOD_PRINTED(coord, since, via, hops);
};

}  // namespace synod
