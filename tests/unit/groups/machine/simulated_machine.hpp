// A Machine with the parts that a host gives it, on simulated time, links and disks.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include <synod/detail/state_adapter.hpp>
#include <synod/simulation/simulated_disk.hpp>
#include <synod/simulation/simulated_network.hpp>

#include "groups/journal/station.hpp"
#include "groups/machine/machine.hpp"
#include "groups/network/switchboard.hpp"
#include "unit/groups/machine/runner_node.hpp"

namespace synod::groups::test {

// What all machines share.
struct Site {
  explicit Site(std::uint64_t seed) : prng(seed), network(scheduler, seed, {}, limits) {}

  Prng prng;
  Limits limits;
  Tuning tuning;
  PlacementOptions placement;
  std::uint64_t groups_max = 16'384;
  simulation::Scheduler scheduler;
  simulation::SimulatedNetwork network;
  std::vector<Member> founders;  // Other machines have them as peers.
  // The state of a group of some kind, on some machine. An error fails the group there.
  std::function<absl::StatusOr<std::unique_ptr<StateMachine>>(NodeId, const NodeRecipe&)> states;
  // For all nodes, also those of group 0.
  std::function<std::vector<std::unique_ptr<Decoration>>()> decorations;
};

// The disks outlive the process. Before you destroy it, call crash() and empty the scheduler.
class SimulatedMachine final : private Environment {
 public:
  SimulatedMachine(Site& site, NodeId id);

  void start();
  // The power fails.
  void crash();
  // Requires: it is down.
  void lose_groups();

  [[nodiscard]] bool is_up() const { return life_ != nullptr; }
  // Whether machine() takes calls.
  [[nodiscard]] bool is_ready() const { return is_up() && life_->is_ready; }
  [[nodiscard]] Machine& machine() { return *life_->machine; }
  [[nodiscard]] Runner& runner_of_machines() { return life_->zero->runner(); }
  [[nodiscard]] MemberControl& member_control() { return *life_->member_control; }
  [[nodiscard]] const Catalog* catalog() const override { return life_->state->state(); }
  // Null unless the group has a node that has not stopped.
  [[nodiscard]] RunnerNode* node(GroupId group) const;
  // The groups that were listed at the start or have had a node since, and are not erased.
  [[nodiscard]] const std::set<GroupId>& stored() const { return life_->stored; }
  // Over all lives.
  [[nodiscard]] const std::vector<NodeRecipe>& made() const { return made_; }
  [[nodiscard]] SimulatedDisk& disk_of_groups() { return *groups_disk_; }
  // Runs a node of the group outside the catalog, as an import leaves it. Requires: is_ready().
  [[nodiscard]] RunnerNode& make_stray(const NodeRecipe& recipe);

 private:
  // Declared in dependency order.
  struct Life {
    std::unique_ptr<FileSystem> files;
    std::shared_ptr<JournalStation> station;
    std::shared_ptr<Switchboard> board;
    std::unique_ptr<RunnerNode> zero;
    StateAdapter<Catalog>* state = nullptr;
    MemberControl* member_control = nullptr;
    std::multimap<GroupId, std::shared_ptr<RunnerNode>> nodes;
    std::unique_ptr<Runtime> runtime;
    std::unique_ptr<Machine> machine;
    std::set<GroupId> stored;
    bool is_ready = false;
  };

  [[nodiscard]] Post way_back() override;
  [[nodiscard]] NodeStatus status_of_machines() const override;
  void append(Payload entry, Reply<absl::Status> reply) override;
  void read(Reply<absl::Status> reply) override;
  [[nodiscard]] absl::Status check_kind(const std::string& kind) const override;
  [[nodiscard]] absl::StatusOr<GroupNodePtr> make_node(const NodeRecipe& recipe,
                                                       std::unique_ptr<Decoration> agent) override;
  void erase(GroupId group, Reply<absl::Status> reply) override;
  void report(GroupId /*group*/, const absl::Status& /*failure*/) override {}

  void make_zero();
  void load_groups();
  [[nodiscard]] RunnerOptions options_of(const NodeRecipe& recipe);
  [[nodiscard]] std::unique_ptr<FileSystem> files_on(SimulatedDisk& disk);

  Site& site_;
  NodeId id_;
  simulation::Lane lane_;
  SimulatedDisk machines_disk_;
  std::unique_ptr<SimulatedDisk> groups_disk_;
  std::vector<std::unique_ptr<SimulatedDisk>> lost_disks_;  // Dropped work may refer to them.
  std::vector<NodeRecipe> made_;
  std::unique_ptr<Life> life_;
};

}  // namespace synod::groups::test
