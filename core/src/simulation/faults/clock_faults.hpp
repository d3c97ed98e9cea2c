// Clocks that stop. Simulation::make_nodes() sets up the clocks that drift.
#pragma once

#include "simulation/faults/fault_family.hpp"

namespace synod::simulation {

class ClockFaults final : public FaultFamily {
 public:
  using FaultFamily::FaultFamily;

  bool strike(Fault fault) override;
  void count_up() override;

 private:
  void suspend(SimulatedNode& node);
};

}  // namespace synod::simulation
