// Nodes drop their states, and have to get them back from other nodes.
#pragma once

#include "simulation/faults/fault_family.hpp"

namespace synod::simulation {

class EjectFaults final : public FaultFamily {
 public:
  using FaultFamily::FaultFamily;

  bool strike(Fault fault) override;
  void on_event(NodeId node, const Event& event) override;
  void heal() override;

 private:
  // Whether one of `others` is a member that `node` knows, with a state that is at least as far.
  [[nodiscard]] bool has_source(const SimulatedNode& node, NodeSet others) const;
};

}  // namespace synod::simulation
