// Legal but unusual ways to set up and use a cluster. Healing does not undo them.
#pragma once

#include "simulation/faults/fault_family.hpp"

namespace synod::simulation {

// The nodes of `options`, and what `faults` add: other quorums, and a member that only learns.
[[nodiscard]] Cluster draw_founders(Prng& prng, const SimulationOptions& options,
                                    const Faults& faults);

class UsageFaults final : public FaultFamily {
 public:
  using FaultFamily::FaultFamily;

  void before_founding() override;
  bool strike(Fault /*fault*/) override { return false; }
  void on_delivery(NodeId to, const Received& received) override;
  void count_up() override;

 private:
  void vary(ReplicaOptions& options);
  [[nodiscard]] bool is_on(Fault fault) const { return stage_.plan.faults.has(fault); }
};

}  // namespace synod::simulation
