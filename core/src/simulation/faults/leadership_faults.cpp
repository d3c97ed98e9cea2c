#include "simulation/faults/leadership_faults.hpp"

namespace synod::simulation {

bool LeadershipFaults::strike(Fault fault) {
  switch (fault) {
    case Fault::kFalseDeath:
      report_death();
      return true;
    default:
      return false;
  }
}

void LeadershipFaults::report_death() {
  stage_.count(Fault::kFalseDeath);
  const NodeId leader = stage_.leader().id();
  for (const auto& node : stage_.nodes) {
    if (stage_.prng.chance(0.6)) stage_.world.network.report_gone(node->id(), leader);
  }
}

}  // namespace synod::simulation
