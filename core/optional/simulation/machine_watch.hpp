// Plays the heartbeat of the machines, for nodes that rest (ADR 64).
#pragma once

#include <cstdint>
#include <map>
#include <utility>

#include "simulation/simulated_node.hpp"
#include "simulation/workload.hpp"

namespace synod::simulation {

// A machine is heard if its node runs, and neither direction of the link is cut. So the nodes do
// not learn of loss, delay, clogs or failing disks, nor of anything that ends between two looks.
class MachineWatch {
 public:
  MachineWatch(const World& world, const Workload::Nodes& nodes) : world_(world), nodes_(nodes) {}

  // Tells each node what has changed, and everything after it has started or named other members.
  void look();

 private:
  struct Told {
    std::pair<std::uint64_t, std::uint64_t> life_and_list;
    NodeSet heard = 0;
  };

  [[nodiscard]] bool hears(const SimulatedNode& node, const SimulatedNode& other) const;

  const World& world_;
  const Workload::Nodes& nodes_;
  std::map<NodeId, Told> told_;
};

}  // namespace synod::simulation
