// Zones and racks: the machines that may fail together.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <tuple>
#include <vector>

#include <synod/cluster.hpp>

namespace synod::groups {

// A machine shares an empty name with no other.
struct Domain {
  std::string zone = {};
  std::string rack = {};

  friend bool operator==(const Domain&, const Domain&) = default;
  static auto fields(auto& m) { return std::tie(m.zone, m.rack); }
};
using Domains = std::map<NodeId, Domain>;  // Of the machines that have a name.

// How many other copies of a group lie beside one. A zone weighs more than any number of racks.
struct Crowding {
  std::uint32_t in_zone = 0;
  std::uint32_t in_rack = 0;

  friend auto operator<=>(const Crowding&, const Crowding&) = default;
};

// For a copy on `machine`, among the `members` other than itself and `leaving`.
[[nodiscard]] Crowding crowding_of(NodeId machine, const std::vector<Member>& members,
                                   const Domains& domains, NodeId leaving = {});

}  // namespace synod::groups
