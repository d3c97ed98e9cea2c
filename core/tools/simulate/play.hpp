// One run of either simulator: that of one cluster, or that of many groups.
#pragma once

#include <cstdint>
#include <string>

#include <synod/simulation/cluster.hpp>

namespace synod::simulation::tool {

struct RunOptions : SimulationOptions {
  std::uint64_t groups = 0;  // At first; 0: one cluster, without a host.
  bool recovers = false;     // An operator recovers some of the groups.
};

// Whether this build has synod::groups.
[[nodiscard]] bool plays_groups();
// Requires: plays_groups(), or no groups.
[[nodiscard]] Report play(const RunOptions& options);
[[nodiscard]] std::string command_of(const RunOptions& options);

}  // namespace synod::simulation::tool
