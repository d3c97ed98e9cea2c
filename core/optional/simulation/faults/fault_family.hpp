// The base class of the fault families, and their shared context.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <memory>
#include <utility>
#include <vector>

#include <synod/simulation/faults.hpp>

#include "simulation/faults/fault_atlas.hpp"
#include "simulation/simulated_node.hpp"
#include "simulation/workload.hpp"

namespace synod::simulation {

// Shared by all families of one simulation; outlives them.
class FaultStage {
 public:
  FaultStage(World& stage_world, Workload::Nodes& stage_nodes, Workload& stage_workload,
             FaultPlan stage_plan, std::uint64_t seed)
      : world(stage_world),
        nodes(stage_nodes),
        workload(stage_workload),
        plan(stage_plan),
        prng(seed),
        atlas(stage_world, stage_nodes) {}

  // Runs `work` after `pause`, unless these faults are over by then.
  template <class Later>
  void later(Duration pause, Later work) {
    world.scheduler.at(world.scheduler.now().after(pause),
                       [this, begun = period, work = std::move(work)]() mutable {
                         if (on && begun == period) work();
                       });
  }
  // Runs `work` after `pause`, even if the faults are over.
  template <class Later>
  void certainly_later(Duration pause, Later work) {
    world.scheduler.at(world.scheduler.now().after(pause), std::move(work));
  }
  // Draws the duration of a fault, around the plan's mean.
  [[nodiscard]] Duration length() {
    return prng.between(std::chrono::milliseconds(1), 2 * plan.mean_length);
  }
  // A random node that is in service, and that is not spared if there is such a node.
  [[nodiscard]] SimulatedNode& any_node() { return any_node_but(has_target() ? spared : 0); }
  [[nodiscard]] SimulatedNode& any_node_but(NodeSet others) {
    SimulatedNode* node = nullptr;
    while (node == nullptr || !node->in_service() || has(others, node->id())) {
      node = nodes[prng.below(nodes.size())].get();
    }
    return *node;
  }
  [[nodiscard]] bool has_target() const {
    return std::ranges::any_of(
        nodes, [this](const auto& node) { return node->in_service() && !has(spared, node->id()); });
  }
  // Whether the current healing includes `node`. The other nodes keep their faults.
  [[nodiscard]] bool heals(NodeId node) const { return has(healing, node); }
  [[nodiscard]] bool is_founder(const SimulatedNode& node) const {
    return world.cluster.find(node.id()) != nullptr;
  }
  // The founded cluster's id; 0 until a node knows it.
  [[nodiscard]] ClusterId founded() const {
    const std::optional<GenesisMap>& genesis = world.checker.genesis();
    return genesis.has_value() ? identity_of(world.name, *genesis) : ClusterId();
  }
  [[nodiscard]] std::vector<NodeId> ids_in(NodeSet some) const {
    std::vector<NodeId> ids;
    for (const auto& node : nodes) {
      if (has(some, node->id())) ids.push_back(node->id());
    }
    return ids;
  }
  void count(Fault fault, std::uint64_t times = 1) {
    struck[static_cast<std::size_t>(fault)] += times;
  }
  // Crashes the node and tells the clients. Requires: it is up.
  void crash(SimulatedNode& node) {
    node.crash();
    workload.node_died(node.id());
  }
  // The node goes on with the damaged bytes until a call meets them. Requires: it is down.
  void damage_database(SimulatedNode& node) {
    SimulatedDatabase::Content content = node.database().copy();
    content.damage = SimulatedDatabase::Damage::kHidden;
    world.tell(Happening::kDiskFault, node.id(), "bytes of its database are damaged");
    atlas.lose_state(node);
    node.database().become(content);
  }
  // Cuts the power if writes are unsynced, so that an audit sees the disk's final content.
  void settle_disk(SimulatedNode& node) {
    if (node.disk().unsynced_bytes() == 0) return;
    const bool was_up = node.up();
    node.lose_power();
    if (!was_up) return;
    workload.node_died(node.id());
    start_later(node);
  }
  // A lost vote matters most if the other voters fail too, and come back later than this one.
  void cut_power(SimulatedNode& victim) {
    const bool everywhere = prng.chance(0.5);
    for (const auto& node : nodes) {
      if (node.get() != &victim && !(everywhere && node->up())) continue;
      if (has(spared, node->id())) continue;
      node->up() ? crash(*node) : node->lose_power();
      start_later(*node);
    }
  }
  // Kills the process; its writes survive. Requires: the node is up.
  void kill(SimulatedNode& node) {
    node.kill();
    workload.node_died(node.id());
  }
  // Erases the node's disk and leaves the node down.
  void wipe(SimulatedNode& node) {
    atlas.lose(node);
    if (node.up()) crash(node);
    node.replace_disk({}, node.id());
  }
  // Starts the node if it is down, in service and not evicted.
  static void start(SimulatedNode& node) {
    if (node.may_start()) node.start();
  }
  void start_later(SimulatedNode& node) {
    later(length(), [&node] { start(node); });
  }
  // The leader with the highest ballot, or a random node if none leads.
  [[nodiscard]] SimulatedNode& leader() {
    SimulatedNode* leads = nullptr;
    for (auto& node : nodes) {
      if (!node->ready() || node->view().mandate == CoordNum{}) continue;
      const bool newer = leads == nullptr || leads->view().mandate < node->view().mandate;
      if (newer) leads = node.get();
    }
    return leads == nullptr ? any_node() : *leads;
  }

  World& world;
  Workload::Nodes& nodes;
  Workload& workload;
  FaultPlan plan;
  Prng prng;
  FaultAtlas atlas;
  bool on = false;           // Faults strike.
  std::uint64_t period = 0;  // Counts the periods of faults.
  NodeSet healing = 0;       // While heal() runs.
  NodeSet spared = 0;        // In a siege, no fault harms these nodes or the links between them.
  FaultCounts struck{};      // How often each class did something.
};

// A group of related fault classes. Continuous faults last from begin() to heal(). Faults that
// strike at moments also undo themselves.
class FaultFamily {
 public:
  explicit FaultFamily(FaultStage& stage) : stage_(stage) {}
  virtual ~FaultFamily() = default;
  FaultFamily(const FaultFamily&) = delete;
  FaultFamily& operator=(const FaultFamily&) = delete;

  // The nodes are about to be started for the first time.
  virtual void before_founding() {}
  // Switches the continuous faults on.
  virtual void begin() {}
  // Injects `fault` now. Returns false if it belongs to another family.
  virtual bool strike(Fault fault) = 0;
  // Undoes the faults of the nodes that FaultStage::heals(), and of the links between them.
  virtual void heal() {}
  // These run inside a node's turn, so a family must defer its reaction.
  virtual void on_delivery(NodeId /*to*/, const Received& /*received*/) {}
  virtual void on_event(NodeId /*node*/, const Event& /*event*/) {}
  // Runs at the end of a run that has found no violation so far.
  virtual void finish() {}
  // Adds the counts kept by the network and the nodes to those of the stage.
  virtual void count_up() {}
  // A node that stopped by itself, for a good reason, is down and about to be started again.
  virtual void before_restart(SimulatedNode& /*node*/) {}

 protected:
  FaultStage& stage_;
};

// Each family is private to the source of its name.
[[nodiscard]] std::unique_ptr<FaultFamily> make_clock_faults(FaultStage& stage);
[[nodiscard]] std::unique_ptr<FaultFamily> make_database_faults(FaultStage& stage);
[[nodiscard]] std::unique_ptr<FaultFamily> make_disk_faults(FaultStage& stage);
[[nodiscard]] std::unique_ptr<FaultFamily> make_eject_faults(FaultStage& stage);
[[nodiscard]] std::unique_ptr<FaultFamily> make_forgetting_faults(FaultStage& stage);
[[nodiscard]] std::unique_ptr<FaultFamily> make_founding_faults(FaultStage& stage);
[[nodiscard]] std::unique_ptr<FaultFamily> make_gray_faults(FaultStage& stage);
[[nodiscard]] std::unique_ptr<FaultFamily> make_leadership_faults(FaultStage& stage);
[[nodiscard]] std::unique_ptr<FaultFamily> make_link_faults(FaultStage& stage);
[[nodiscard]] std::unique_ptr<FaultFamily> make_membership_faults(FaultStage& stage);
[[nodiscard]] std::unique_ptr<FaultFamily> make_neighbour_faults(FaultStage& stage);
[[nodiscard]] std::unique_ptr<FaultFamily> make_network_faults(FaultStage& stage);
[[nodiscard]] std::unique_ptr<FaultFamily> make_node_faults(FaultStage& stage);
[[nodiscard]] std::unique_ptr<FaultFamily> make_poison_faults(FaultStage& stage);
[[nodiscard]] std::unique_ptr<FaultFamily> make_rollback_to_alone(FaultStage& stage);
[[nodiscard]] std::unique_ptr<FaultFamily> make_rot_beside_bad_tail(FaultStage& stage);
[[nodiscard]] std::unique_ptr<FaultFamily> make_snapshot_faults(FaultStage& stage);
[[nodiscard]] std::unique_ptr<FaultFamily> make_state_faults(FaultStage& stage);
[[nodiscard]] std::unique_ptr<FaultFamily> make_strange_frames(FaultStage& stage);
[[nodiscard]] std::unique_ptr<FaultFamily> make_twin_faults(FaultStage& stage);
[[nodiscard]] std::unique_ptr<FaultFamily> make_upgrade_faults(FaultStage& stage);
[[nodiscard]] std::unique_ptr<FaultFamily> make_usage_faults(FaultStage& stage);
[[nodiscard]] std::unique_ptr<FaultFamily> make_voter_faults(FaultStage& stage);

}  // namespace synod::simulation
