// What moves the lead although nothing is broken.
#pragma once

#include "simulation/faults/fault_family.hpp"

namespace synod::simulation {

class LeadershipFaults final : public FaultFamily {
 public:
  using FaultFamily::FaultFamily;

  bool strike(Fault fault) override;
  void on_event(NodeId node, const Event& event) override;

 private:
  void report_death();
  void transfer();
  void stop_cleanly(SimulatedNode& node);
};

}  // namespace synod::simulation
