// Voters that refuse, abstain and throw, at random; and voters that disagree for good.
#include <iterator>

#include "simulation/faults/fault_family.hpp"

namespace synod::simulation {
namespace {

class VoterFaults final : public FaultFamily {
 public:
  using FaultFamily::FaultFamily;

  void begin() override {
    constexpr double kStubborn[] = {0, 0.02, 0.2, 1};
    for (auto& node : stage_.nodes) {
      node->moods().nay = stage_.plan.nay;
      node->moods().abstain = stage_.plan.abstain;
      node->moods().throws = stage_.plan.throws;
      const double stubborn = kStubborn[stage_.prng.below(std::size(kStubborn))];
      if (stage_.plan.faults.has(Fault::kStubbornVoter)) node->moods().stubborn = stubborn;
    }
  }

  bool strike(Fault /*fault*/) override { return false; }

  void heal() override {
    for (auto& node : stage_.nodes) {
      if (stage_.heals(node->id())) node->moods().calm();
    }
  }

  void count_up() override {
    for (const auto& node : stage_.nodes) {
      stage_.count(Fault::kNay, node->moods().nays);
      stage_.count(Fault::kAbstain, node->moods().abstentions);
      stage_.count(Fault::kThrowingVoter, node->moods().thrown);
      stage_.count(Fault::kStubbornVoter, node->moods().disliked.size());
    }
  }
};

}  // namespace

std::unique_ptr<FaultFamily> make_voter_faults(FaultStage& stage) {
  return std::make_unique<VoterFaults>(stage);
}

}  // namespace synod::simulation
