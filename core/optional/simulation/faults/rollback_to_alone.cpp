// Rolls a node's volume back to when the node was a quorum by itself, after its cluster has grown.
// The cluster must have been founded alone, or other classes must shrink it; they also let it grow.
#include <map>
#include <variant>

#include "protocol/values/lineage.hpp"
#include "simulation/faults/fault_family.hpp"

namespace synod::simulation {
namespace {

class RollbackToAlone final : public FaultFamily {
 public:
  using FaultFamily::FaultFamily;

  void begin() override {
    if (is_on()) watch();
  }

  bool strike(Fault /*fault*/) override { return false; }

  void on_event(NodeId node, const Event& event) override {
    if (const auto* const changed = std::get_if<ClusterChanged>(&event)) {
      cluster_from_[node] = changed->from;
    }
  }

 private:
  struct Past {
    Incarnation memory;
    SimulatedNode::OwnVolume volume;
  };

  [[nodiscard]] bool is_on() const { return stage_.plan.faults.has(Fault::kRollbackToAlone); }

  // A later snapshot of a volume may replace an earlier one, so that some are taken just before the
  // cluster grows.
  void watch() {
    stage_.later(std::chrono::milliseconds(200), [this] { watch(); });
    for (const auto& node : stage_.nodes) {
      const auto past = pasts_.find(node->id());
      if (past != pasts_.end() && !stage_.prng.chance(0.2)) continue;
      if (is_durably_alone(*node)) {
        pasts_[node->id()] = {node->memory(), node->volume()};
      } else if (past != pasts_.end() && may_roll_back(*node, past->second)) {
        roll_back(*node, past->second.volume);
      }
    }
  }

  // No node may forget unless the others form quorums, so the cluster has grown.
  [[nodiscard]] bool may_roll_back(const SimulatedNode& node, const Past& past) {
    return protocol::is_same_journal(node.memory(), past.memory) && node.has_its_own_disk() &&
           stage_.atlas.may_forget(node);
  }

  // Whether a start with the present files would find the node a quorum by itself.
  [[nodiscard]] bool is_durably_alone(const SimulatedNode& node) {
    if (!node.ready() || stage_.atlas.is_at_risk(node)) return false;
    const ReplicaView view = node.view();
    return view.cluster != nullptr && view.durably_applied.next() >= cluster_from_[node.id()] &&
           stage_.world.checker.form_quorums(*view.cluster, {{node.id(), node.memory()}});
  }

  // The operator has kept the node's list up to date, and that list is not on the volume.
  void roll_back(SimulatedNode& node, const SimulatedNode::OwnVolume& volume) {
    stage_.cut_power(node);
    stage_.atlas.forget(node);
    stage_.count(Fault::kRollbackToAlone);
    node.roll_back(volume);
    node.list_members();
  }

  std::map<NodeId, RoundNum> cluster_from_;  // The first round of the last cluster that it knows.
  std::map<NodeId, Past> pasts_;
};

}  // namespace

std::unique_ptr<FaultFamily> make_rollback_to_alone(FaultStage& stage) {
  return std::make_unique<RollbackToAlone>(stage);
}

}  // namespace synod::simulation
