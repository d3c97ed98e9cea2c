// A Machine with the parts that a host gives it, on simulated time, links and disks.
#pragma once

#include <deque>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include <synod/detail/state_adapter.hpp>
#include <synod/simulation/simulated_disk.hpp>

#include "groups/machine/machine.hpp"
#include "groups/machine/machine_life.hpp"
#include "groups/memory/memory_budget.hpp"
#include "groups/network/switchboard.hpp"
#include "groups/station/station.hpp"
#include "groups/tools/simulate/machine_databases.hpp"
#include "groups/tools/simulate/runner_node.hpp"
#include "groups/tools/simulate/simulated_imports.hpp"
#include "groups/tools/simulate/simulated_recoveries.hpp"
#include "groups/tools/simulate/site_audit.hpp"

namespace synod::groups::simulated {

// Each change of the machines fills a window with no-ops.
struct NarrowCatalog : Catalog {
  [[nodiscard]] static std::uint64_t concurrency() { return 16; }
};

// As in MachineHost, a MachineLife starts and stops the parts. Each strand is a lane of the
// scheduler. The disks outlive the process. Before you destroy it, call crash() and empty the
// scheduler.
class SimulatedMachine final : private Environment, private MachineLife::Parts {
 public:
  // All that the machine stores.
  struct Volume {
    SimulatedDisk::Volume machines;
    SimulatedDisk::Volume groups;
    MachineDatabases::Copy databases;
  };

  SimulatedMachine(Site& site, NodeId id, simulation::ClockDrift drift = {});

  void start();
  // The power fails. The machine may be down.
  void crash();
  // The process dies, and what it has written stays.
  void kill();
  // Asks for a clean shutdown, also during a start. The process then ends by itself.
  void stop();
  // Requires: it is down.
  void lose(JournalOf journal);
  [[nodiscard]] Volume volume() const;
  // Its nodes do not waive from now on, until end_doubt(). Requires: it is down.
  void roll_back(const Volume& volume);
  void end_doubt() { doubts_ = false; }
  // One strand gets no thread, or none does. Call resume() outside the scheduler's work, so that
  // each strand keeps its order.
  void stall(std::uint64_t strand);
  void pause();
  // The group's node gets no thread, and the watchdog says so. Requires: it has a node.
  void hang(GroupId group, const std::string& text);
  void resume();

  [[nodiscard]] NodeId id() const { return id_; }
  [[nodiscard]] bool is_up() const { return life_ != nullptr; }
  // Whether machine() takes calls.
  [[nodiscard]] bool is_ready() const {
    return is_up() && life_->course->phase() == MachineLife::Phase::kRunning;
  }
  // It changes whenever the process ends.
  [[nodiscard]] std::uint64_t life() const { return lane_.life(); }
  [[nodiscard]] Machine& machine() { return *life_->machine; }
  [[nodiscard]] Runner& runner_of_machines() { return life_->zero->runner(); }
  [[nodiscard]] MemberControl& member_control() { return *life_->member_control; }
  [[nodiscard]] const Catalog* catalog() const override { return life_->state->state(); }
  // Null unless the group has a node that has not stopped.
  [[nodiscard]] RunnerNode* node(GroupId group) const;
  // The groups that were listed at the start or have had a node since, and are not erased.
  [[nodiscard]] const std::set<GroupId>& stored() const { return life_->stored; }
  [[nodiscard]] StorageStatus storage_status() const override;
  // Whether a group has failed in this life for a reason that does not pass.
  [[nodiscard]] bool has_failed_group() const { return life_->has_failed_group; }
  // Over all lives.
  [[nodiscard]] const std::vector<NodeRecipe>& made() const { return made_; }
  [[nodiscard]] std::uint64_t looks_at_machines() const { return looks_; }
  [[nodiscard]] SimulatedDisk& disk(JournalOf journal) {
    return journal == JournalOf::kGroups ? groups_disk_ : machines_disk_;
  }
  [[nodiscard]] MachineDatabases& databases() { return databases_; }
  // The next start finds them.
  [[nodiscard]] ImportFiles& imports() { return imports_; }
  // As HostCore::recover(). Requires: is_ready().
  void recover(RecoveryWish wish, RecoveryCommand::Done done) {
    life_->recoveries->recover(std::move(wish), std::move(done));
  }
  [[nodiscard]] bool has_recovery_file() const { return !recovery_files_->find().empty(); }
  // From its next start on, it stays up, but never answers a request for a copy.
  void lack_courier() { has_courier_ = false; }
  // Meanwhile its linearizable reads of the catalog fail, and all else works.
  void refuse_reads(bool refuses) { refuses_reads_ = refuses; }
  // Runs a node of the group outside the catalog, as an import leaves it. Requires: is_ready().
  [[nodiscard]] RunnerNode& make_stray(const NodeRecipe& recipe);

 private:
  // Declared in dependency order.
  struct Life {
    std::unique_ptr<FileSystem> files;
    std::shared_ptr<MemoryBudget> budget;
    std::shared_ptr<JournalStation> station;
    std::shared_ptr<Switchboard> board;
    std::shared_ptr<bool> hangs = std::make_shared<bool>(false);
    std::unique_ptr<RunnerNode> zero;
    StateAdapter<NarrowCatalog>* state = nullptr;
    MemberControl* member_control = nullptr;
    std::multimap<GroupId, std::shared_ptr<RunnerNode>> nodes;
    std::map<GroupId, simulation::Lane*> lanes;  // Of the newest of these.
    std::unique_ptr<Runtime> runtime;
    std::unique_ptr<Machine> machine;
    std::unique_ptr<MachineLife> course;
    std::set<GroupId> stored;
    std::unique_ptr<SimulatedImports> imports;
    std::unique_ptr<SimulatedRecoveries> recoveries;
    bool has_failed_group = false;
  };

  [[nodiscard]] Post way_back() override { return way_to(lane_); }
  [[nodiscard]] NodeStatus status_of_machines() const override;
  void append(Payload entry, Reply<absl::Status> reply) override;
  void read(Reply<absl::Status> reply) override;
  [[nodiscard]] absl::Status check_kind(const std::string& kind) const override;
  [[nodiscard]] const std::set<std::string>& disk_kinds() const override {
    return site_.disk_kinds;
  }
  [[nodiscard]] absl::StatusOr<GroupNodePtr> make_node(const NodeRecipe& recipe,
                                                       std::unique_ptr<Decoration> agent) override;
  void erase(GroupId group, Reply<absl::Status> reply) override;
  void report(GroupId group, const absl::Status& failure) override;
  void warn(std::string text) override;

  void start_machines(Reply<absl::Status> reply) override;
  void start_storages(MachineLife::Alarm on_failure, Reply<MachineLife::Stored> reply) override;
  void start_groups(const std::vector<GroupId>& stored, MachineLife::Alarm on_stopped) override;
  void stop_groups(Task done) override;
  void stop_machines(Reply<absl::Status> reply) override;
  // The station ends with the process, because the scheduler has pointers to its runtime.
  void stop_storages(Task done) override { done(); }

  void make_zero();
  [[nodiscard]] Reply<absl::Status> outside_turns(Reply<absl::Status> reply);
  void end_process_soon();
  void end_life();
  [[nodiscard]] std::vector<simulation::Lane*> lanes();
  [[nodiscard]] Post way_to(simulation::Lane& lane);
  [[nodiscard]] std::unique_ptr<Runtime> make_runtime();
  [[nodiscard]] RunnerOptions options_of(const NodeRecipe& recipe);
  [[nodiscard]] std::unique_ptr<FileSystem> files_on(SimulatedDisk& disk);
  [[nodiscard]] std::uint64_t errors() const;
  [[nodiscard]] std::uint64_t sync_errors() const;

  Site& site_;
  NodeId id_;
  simulation::ClockDrift drift_;
  simulation::Lane lane_;                    // Of group 0.
  std::deque<simulation::Lane> node_lanes_;  // Each life uses one for each of its nodes.
  SimulatedDisk machines_disk_;
  SimulatedDisk groups_disk_;
  MachineDatabases databases_{site_};
  ImportFiles imports_;
  std::shared_ptr<RecoveryFiles> recovery_files_ = std::make_shared<SimulatedRecoveryFiles>(site_);
  bool has_courier_ = true;
  bool doubts_ = false;
  bool refuses_reads_ = false;
  std::uint64_t errors_at_start_ = 0;
  std::uint64_t sync_errors_at_start_ = 0;
  std::vector<NodeRecipe> made_;
  mutable std::uint64_t looks_ = 0;
  std::unique_ptr<Life> life_;
};

// Machine 1 comes first.
using SimulatedMachines = std::vector<std::unique_ptr<SimulatedMachine>>;

}  // namespace synod::groups::simulated
