#include "simulation/faults/eject_faults.hpp"

#include <algorithm>

namespace synod::simulation {

// Never ejects the last state: without one, the rest of the run would test nothing.
bool EjectFaults::strike(Fault fault) {
  if (fault != Fault::kEject) return false;
  SimulatedNode& node = stage_.any_node();
  const auto states =
      std::ranges::count_if(stage_.nodes, [](const auto& each) { return each->has_state(); });
  if (states > 1 && node.has_state() && !node.paused()) node.eject();
  return true;
}

void EjectFaults::on_event(NodeId /*node*/, const Event& event) {
  if (std::holds_alternative<Ejected>(event)) stage_.count(Fault::kEject);
}

// The operator does what the node's status says: it restarts the node if no other one is as far.
void EjectFaults::heal() {
  for (auto& node : stage_.nodes) {
    if (!stage_.heals(node->id()) || !node->ready() || node->has_state()) continue;
    if (!has_source(*node, stage_.healing)) stage_.kill(*node);
  }
}

bool EjectFaults::has_source(const SimulatedNode& node, NodeSet others) const {
  const std::shared_ptr<const Cluster> known = node.view().cluster;
  return known != nullptr && std::ranges::any_of(stage_.nodes, [&](const auto& other) {
           return has(others, other->id()) && known->find(other->id()) != nullptr &&
                  other->has_state() && other->applied() >= node.applied();
         });
}

}  // namespace synod::simulation
