// One run of either simulator: that of one cluster, or that of many groups.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

#include <synod/simulation/cluster.hpp>

namespace synod::simulation::tool {

struct RunOptions : SimulationOptions {
  std::uint64_t groups = 0;  // At first; 0: one cluster, without a host.
  bool recovers = false;     // An operator recovers some of the groups.
  bool has_outages = false;  // Machines with groups die, and stay dead.
  bool takes_digest = false;
  // Gets a line for each output of each replica, if the run takes a digest; may be null.
  std::function<void(std::string_view)> print_output = nullptr;
};

struct RunReport : Report {
  std::uint64_t digest = 0;  // Of all outputs of all replicas; 0 if the run took none.
};

// Whether this build has synod::groups.
[[nodiscard]] bool plays_groups();
// Requires: plays_groups(), or no groups.
[[nodiscard]] RunReport play(const RunOptions& options);
[[nodiscard]] std::string command_of(const RunOptions& options);

}  // namespace synod::simulation::tool
