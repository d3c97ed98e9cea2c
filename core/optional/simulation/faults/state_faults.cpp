// Nodes restart with a bad release, whose state fails at the start or during the replay. They vote
// without a state until they have fetched one, or get the good release again.
#include <algorithm>
#include <utility>

#include "simulation/faults/fault_family.hpp"

namespace synod::simulation {
namespace {

class StateFaults final : public FaultFamily {
 public:
  using FaultFamily::FaultFamily;

  bool strike(Fault fault) override {
    if (fault != Fault::kFailingState) return false;
    SimulatedNode& node = stage_.any_node();
    if (stage_.prng.chance(0.5)) {
      break_release(node);
    } else {
      waits_for_checkpoint_ = true;
    }
    return true;
  }

  // Right after a checkpoint, the journal holds the latest entries without their acceptances.
  void on_event(NodeId id, const Event& event) override {
    SimulatedNode& node = **std::ranges::find(stage_.nodes, id, &SimulatedNode::id);
    if (std::holds_alternative<Ejected>(event) && node.defect().exists()) {
      stage_.count(Fault::kFailingState);
    }
    const bool checkpoints =
        std::holds_alternative<Installed>(event) || std::holds_alternative<SnapshotTaken>(event);
    if (!checkpoints || !std::exchange(waits_for_checkpoint_, false)) return;
    stage_.later(stage_.prng.between(Duration(1), std::chrono::milliseconds(30)),
                 [this, &node] { break_release(node); });
  }

  void heal() override {
    waits_for_checkpoint_ = false;
    for (auto& node : stage_.nodes) {
      if (stage_.heals(node->id())) mend_release(*node);
    }
  }

 private:
  void break_release(SimulatedNode& node) {
    if (!node.ready() || node.paused() || node.shuts_down() || node.defect().exists()) return;
    const bool at_start = stage_.prng.chance(0.5);
    stage_.world.trace(node.id(), "gets a bad release");
    node.set_defect({at_start, at_start ? 0 : 1 + stage_.prng.below(4)});
    stage_.kill(node);
    FaultStage::start(node);
    stage_.later(stage_.length(), [this, &node] {
      if (mend_release(node)) FaultStage::start(node);
    });
  }

  // Whether it has stopped the node for that.
  bool mend_release(SimulatedNode& node) {
    if (!node.defect().exists()) return false;
    stage_.world.trace(node.id(), "gets the good release again");
    node.set_defect({});
    if (!node.up()) return false;
    stage_.kill(node);
    return true;
  }

  bool waits_for_checkpoint_ = false;
};

}  // namespace

std::unique_ptr<FaultFamily> make_state_faults(FaultStage& stage) {
  return std::make_unique<StateFaults>(stage);
}

}  // namespace synod::simulation
