// Empty directories, during the founding or in a way that invites a second founding.
#pragma once

#include <map>

#include "simulation/faults/fault_family.hpp"

namespace synod::simulation {

class FoundingFaults final : public FaultFamily {
 public:
  using FaultFamily::FaultFamily;

  void before_founding() override;
  bool strike(Fault fault) override;
  void heal() override;

 private:
  void crash_founder(SimulatedNode& node);
  void unmount_all();
  void mount(SimulatedNode& node);

  struct Missing {
    SimulatedDisk::Volume volume;
    bool at_risk = false;  // It may be damaged, or hold nothing yet.
  };
  std::map<NodeId, Missing> volumes_;
};

}  // namespace synod::simulation
