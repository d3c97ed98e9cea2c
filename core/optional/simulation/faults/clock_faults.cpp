// Clocks that stop. Simulation::make_nodes() sets up the clocks that drift.
#include "simulation/faults/fault_family.hpp"

namespace synod::simulation {
namespace {

class ClockFaults final : public FaultFamily {
 public:
  using FaultFamily::FaultFamily;

  bool strike(Fault fault) override {
    if (fault != Fault::kSuspend) return false;
    suspend(stage_.any_node());
    return true;
  }

  void count_up() override {
    for (const auto& node : stage_.nodes) {
      const std::int64_t drift = node->drift_ppm();
      if (stage_.plan.faults.has(Fault::kClockRates)) {
        stage_.count(Fault::kClockRates, drift != 0 ? 1 : 0);
      } else if (stage_.plan.faults.has(Fault::kClockDrift)) {
        stage_.count(Fault::kClockDrift, drift != 0 ? 1 : 0);
      }
    }
  }

 private:
  // As CLOCK_MONOTONIC does in a suspended machine: the node does not notice that time has passed.
  void suspend(SimulatedNode& node) {
    if (!node.up() || node.paused()) return;
    stage_.count(Fault::kSuspend);
    node.pause(true);
    stage_.later(stage_.length() * 4, [&node, life = node.lives()] {
      if (node.lives() == life) node.resume();
    });
  }
};

}  // namespace

std::unique_ptr<FaultFamily> make_clock_faults(FaultStage& stage) {
  return std::make_unique<ClockFaults>(stage);
}

}  // namespace synod::simulation
