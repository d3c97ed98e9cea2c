// Events that move or pin the leadership although nothing is broken.
#pragma once

#include "simulation/faults/fault_family.hpp"

namespace synod::simulation {

class LeadershipFaults final : public FaultFamily {
 public:
  using FaultFamily::FaultFamily;

  void before_founding() override;
  bool strike(Fault fault) override;
  void on_event(NodeId node, const Event& event) override;
  void on_delivery(NodeId to, const Received& received) override;

 private:
  void report_death();
  void transfer();
  void stop_cleanly(SimulatedNode& node);
};

}  // namespace synod::simulation
