// Does what `synod recover` does, with the simulated disks of a cluster.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "protocol/members/salvage.hpp"
#include "simulation/workload.hpp"

namespace synod::simulation {

struct DiskRecovery {
  // Empty if no journal or backup is left that a recovery can use.
  std::optional<protocol::Salvage::Result> result;
  // What its sources hold according to the ledgers: all rounds up to a sound snapshot, and for each
  // round a committed entry, or else the one that was accepted at the highest number.
  RoundNum snapshot;
  std::map<RoundNum, PlacedEntry> copies;
};

// Uses all journals, also those that a start has set aside. As the command's messages advise, it
// leaves out a journal that no longer names its cluster, and after a refusal those that need a
// snapshot which is gone. It changes no disk.
[[nodiscard]] DiskRecovery recover_disks(const World& world, const Workload::Nodes& nodes,
                                         const std::vector<SnapshotPtr>& backups);

}  // namespace synod::simulation
