// Nodes drop their states, and have to get them back from other nodes.
#include <algorithm>

#include "simulation/faults/fault_family.hpp"

namespace synod::simulation {
namespace {

class EjectFaults final : public FaultFamily {
 public:
  using FaultFamily::FaultFamily;

  // Never ejects the last state: without one, the rest of the run would test nothing.
  bool strike(Fault fault) override {
    if (fault != Fault::kEject) return false;
    SimulatedNode& node = stage_.any_node();
    const auto states =
        std::ranges::count_if(stage_.nodes, [](const auto& each) { return each->has_state(); });
    if (states > 1 && node.has_state() && !node.paused()) node.eject();
    return true;
  }

  void on_event(NodeId /*node*/, const Event& event) override {
    const auto* const ejected = std::get_if<Ejected>(&event);
    if (ejected != nullptr && ejected->reason == kEjectedOnPurpose) stage_.count(Fault::kEject);
  }

  // The operator does what the node's status says: it restarts the node if no other one is as far.
  void heal() override {
    for (auto& node : stage_.nodes) {
      if (!stage_.heals(node->id()) || !node->ready() || node->has_state()) continue;
      if (!has_source(*node, stage_.healing)) stage_.kill(*node);
    }
  }

 private:
  // Whether one of `others` is a member that `node` knows, with a state that is at least as far.
  [[nodiscard]] bool has_source(const SimulatedNode& node, NodeSet others) const {
    const std::shared_ptr<const Cluster> known = node.view().cluster;
    return known != nullptr && std::ranges::any_of(stage_.nodes, [&](const auto& other) {
             return has(others, other->id()) && known->find(other->id()) != nullptr &&
                    other->has_state() && other->applied() >= node.applied();
           });
  }
};

}  // namespace

std::unique_ptr<FaultFamily> make_eject_faults(FaultStage& stage) {
  return std::make_unique<EjectFaults>(stage);
}

}  // namespace synod::simulation
