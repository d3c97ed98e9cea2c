#include "simulation/faults/voter_faults.hpp"

#include <iterator>

namespace synod::simulation {

void VoterFaults::begin() {
  constexpr double kStubborn[] = {0, 0.02, 0.2, 1};
  for (auto& node : stage_.nodes) {
    node->moods().nay = stage_.plan.nay;
    node->moods().abstain = stage_.plan.abstain;
    node->moods().throws = stage_.plan.throws;
    const double stubborn = kStubborn[stage_.prng.below(std::size(kStubborn))];
    if (stage_.plan.faults.has(Fault::kStubbornVoter)) node->moods().stubborn = stubborn;
  }
}

void VoterFaults::heal() {
  for (auto& node : stage_.nodes) {
    if (stage_.heals(node->id())) node->moods().calm();
  }
}

void VoterFaults::count_up() {
  for (const auto& node : stage_.nodes) {
    stage_.count(Fault::kNay, node->moods().nays);
    stage_.count(Fault::kAbstain, node->moods().abstentions);
    stage_.count(Fault::kThrowingVoter, node->moods().thrown);
    stage_.count(Fault::kStubbornVoter, node->moods().disliked.size());
  }
}

}  // namespace synod::simulation
