// Empty directories, during the founding or in a way that invites a second founding.
#include <algorithm>
#include <map>

#include "simulation/faults/fault_family.hpp"

namespace synod::simulation {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

// About the duration of an undisturbed founding.
constexpr Duration kFoundingMax = milliseconds(30);
constexpr Duration kMissingMin = seconds(1);
constexpr Duration kCommandPause = milliseconds(300);

class FoundingFaults final : public FaultFamily {
 public:
  using FaultFamily::FaultFamily;

  // Founders crash during the founding and keep their disks. One may lose its disk and continue
  // with an empty one.
  void before_founding() override {
    if (stage_.plan.faults.has(Fault::kMissingVolumes) && stage_.prng.chance(0.5)) {
      stage_.world.founds_on_command = true;
      command_later();
    }
    if (!stage_.plan.faults.has(Fault::kFounderWiped)) return;
    for (auto& node : stage_.nodes) {
      if (node->in_service()) crash_founder(*node);
    }
    SimulatedNode& node = stage_.any_node();
    stage_.certainly_later(stage_.prng.between(Duration::zero(), kFoundingMax), [this, &node] {
      if (!stage_.atlas.may_lose(node) || may_found_twice_without(node)) return;
      stage_.count(Fault::kFounderWiped);
      stage_.wipe(node);
      FaultStage::start(node);
    });
  }

  bool strike(Fault fault) override {
    if (fault != Fault::kMissingVolumes) return false;
    const bool all_there = std::ranges::all_of(stage_.nodes, [](const auto& node) {
      return !node->in_service() || (node->has_its_own_disk() && !node->evicted());
    });
    if (volumes_.empty() && all_there && stage_.founded() != ClusterId()) unmount_all();
    return true;
  }

  void heal() override {
    for (auto& node : stage_.nodes) {
      if (stage_.heals(node->id())) mount(*node);
    }
  }

 private:
  // A founding by quorum is plain Paxos, in which no acceptor may forget (ADR 42). One that forgets
  // its vote can found a second cluster. So with --roles, founder-wiped wipes only a founder that
  // does not accept.
  [[nodiscard]] bool may_found_twice_without(const SimulatedNode& node) const {
    return stage_.world.options.replica.found_by_quorum &&
           stage_.world.cluster.find(node.id())->roles.accept;
  }

  // An impatient operator gives the command at any founder, until all of them have the cluster.
  void command_later() {
    stage_.certainly_later(stage_.prng.between(milliseconds(1), kCommandPause), [this] {
      const bool is_done = std::ranges::all_of(stage_.nodes, [](const auto& node) {
        return !node->in_service() || (node->ready() && node->view().cluster_id != ClusterId());
      });
      if (is_done) return;
      if (SimulatedNode& node = stage_.any_node(); node.ready() && volumes_.empty()) node.found();
      command_later();
    });
  }

  void crash_founder(SimulatedNode& node) {
    for (std::uint64_t crashes = stage_.prng.below(4); crashes > 0; --crashes) {
      const Duration when = stage_.prng.between(Duration::zero(), kFoundingMax);
      stage_.certainly_later(when, [this, &node] {
        if (!node.up()) return;
        stage_.crash(node);
        FaultStage::start(node);
      });
    }
  }

  // All machines restart, and no volume is mounted: each node finds an empty directory. Its service
  // file names the cluster that it belongs to, or lets it found only on command.
  void unmount_all() {
    stage_.count(Fault::kMissingVolumes);
    for (auto& node : stage_.nodes) {
      if (!node->in_service()) continue;
      const bool at_risk = stage_.atlas.is_at_risk(*node) || !node->has_memory();
      stage_.atlas.doubt(*node);
      if (!stage_.world.founds_on_command) node->join(stage_.founded());
      if (node->up()) stage_.crash(*node);
      volumes_[node->id()] = {node->volume(), at_risk};
      node->expect_memory_loss();
      node->replace_disk({}, NodeId());
      stage_.start_later(*node);
    }
    stage_.later(kMissingMin + stage_.length() * 4, [this] {
      for (auto& node : stage_.nodes) {
        mount(*node);
        FaultStage::start(*node);
      }
    });
  }

  void mount(SimulatedNode& node) {
    const auto missing = volumes_.find(node.id());
    if (missing == volumes_.end()) return;
    if (node.up()) stage_.crash(node);
    node.roll_back(missing->second.volume);
    stage_.atlas.trust(node.id());
    if (missing->second.at_risk) stage_.atlas.lose(node);
    volumes_.erase(missing);
  }

  struct Missing {
    SimulatedNode::OwnVolume volume;
    bool at_risk = false;  // It may be damaged, or hold nothing yet.
  };
  std::map<NodeId, Missing> volumes_;
};

}  // namespace

std::unique_ptr<FaultFamily> make_founding_faults(FaultStage& stage) {
  return std::make_unique<FoundingFaults>(stage);
}

}  // namespace synod::simulation
