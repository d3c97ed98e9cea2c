// Strikes what the groups share: machines, disks and links.
//
// `wipe`, `rot` and `volume-rollback` strike only while each group has enough other durable states.
// Classes of faults that strike nothing shared have no effect.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <vector>

#include <synod/simulation/cluster.hpp>

#include "groups/tools/simulate/simulated_machine.hpp"

namespace synod::groups::simulated {

// Turns each class of `options.faults` that can strike groups on or off, unless `options.exactly`.
[[nodiscard]] simulation::FaultPlan draw_site_plan(Prng& prng,
                                                   const simulation::SimulationOptions& options);

// It must last until the scheduler is empty.
class SiteNemesis {
 public:
  // The references must outlive it.
  SiteNemesis(Site& site, SimulatedMachines& machines, const simulation::FaultPlan& plan,
              const simulation::SimulationOptions& options, Prng prng);

  void begin();
  // One more strike, while some work is under way. Without effect after heal().
  void strike_soon();
  // The machine loses its power, and stays down for so long.
  void keep_down(SimulatedMachine& machine, Duration time);
  // The machine loses the disk of its groups, and starts again soon. False: that would lose data.
  [[nodiscard]] bool wipe(SimulatedMachine& victim);
  // Ends all faults, until the next begin().
  void heal();
  // Starts and resumes the machines whose time has come. Call it outside the scheduler's work.
  void look_after_machines();
  // Sets `struck`, `strikes` and `damage`.
  void count_into(simulation::Report& report);

 private:
  using Fault = simulation::Fault;

  void start(SimulatedMachine& machine);
  void strike_again();
  void strike();
  // Each returns whether the fault is one of its own, and has struck.
  [[nodiscard]] bool strike_links(Fault fault, NodeId victim);
  [[nodiscard]] bool strike_process(Fault fault, SimulatedMachine& victim);
  [[nodiscard]] bool strike_disk(Fault fault, SimulatedMachine& victim);
  [[nodiscard]] bool strike_databases(Fault fault, SimulatedMachine& victim);
  void crash_midway(SimulatedMachine& victim);
  // Cuts the links for which `is_cut(from, to)` holds, for a while.
  void cut(const std::function<bool(NodeId, NodeId)>& is_cut);
  void hold_back(const SimulatedMachine& machine);
  void for_a_while(simulation::Work undo);
  [[nodiscard]] Duration length();
  [[nodiscard]] NodeId any_machine() { return NodeId(1 + prng_.below(machines_.size())); }
  [[nodiscard]] JournalOf any_journal();
  [[nodiscard]] std::vector<SimulatedDisk*> disks();

  // --- site_losses.cpp ---
  // What the machines have yet to make up for. A rollback is safe only beside no other loss.
  enum class Loss : std::uint8_t { kNone, kJournals, kRollback };
  [[nodiscard]] bool rot(SimulatedMachine& victim, JournalOf journal);
  [[nodiscard]] bool roll_back(SimulatedMachine& victim);
  [[nodiscard]] bool may_lose(SimulatedMachine& victim, JournalOf journal) const;
  [[nodiscard]] bool may_forget(SimulatedMachine& victim) const;
  void take_volumes();
  void review_loss();

  Site& site_;
  SimulatedMachines& machines_;
  const simulation::FaultPlan& plan_;
  const simulation::SimulationOptions& options_;
  Prng prng_;
  simulation::Lane lane_;
  simulation::Lane trap_lane_;  // heal() does not end it.
  std::vector<Fault> choice_;
  bool is_active_ = false;
  std::map<NodeId, Timestamp> held_until_;  // Then it starts, or goes on.
  std::uint64_t attempts_ = 0;
  std::vector<simulation::Strike> strikes_;
  std::uint64_t rotten_bytes_ = 0;
  Loss loss_ = Loss::kNone;
  std::map<NodeId, SimulatedMachine::Volume> volumes_;
};

}  // namespace synod::groups::simulated
