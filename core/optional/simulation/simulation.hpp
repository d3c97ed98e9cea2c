// One run: the cluster and the phases that it goes through.
#pragma once

#include <algorithm>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include <synod/simulation/cluster.hpp>

#include "simulation/checkers/progress_watch.hpp"
#include "simulation/faults/nemesis.hpp"
#include "simulation/feed/consumers.hpp"
#include "simulation/machine_watch.hpp"
#include "simulation/simulated_node.hpp"
#include "simulation/workload.hpp"

namespace synod::simulation {

// Limits::unwritten_bytes_max in a run whose disks fill up or hang.
inline constexpr std::uint64_t kTinyUnwrittenBytes = 4096;

[[nodiscard]] inline bool brings_its_own_state(const SimulationOptions& options) {
  return options.state != nullptr || options.observer != nullptr;
}

// Ends a run in any phase, and skips the remaining checks.
struct TimeIsUp {};

class Simulation {
 public:
  explicit Simulation(const SimulationOptions& options);

  Report run();

 private:
  // What a demand waits for, if that may need more nodes than a quorum.
  enum class Awaits : std::uint8_t { kNothing, kMembers, kAnswers };

  void make_nodes();
  [[nodiscard]] ClockDrift draw_clock(Prng& clocks) const;
  void watch();
  // Reports messages, chosen entries and violations to the timeline.
  void tell_timeline();
  // Runs the phases in order, until the first violation.
  void play();
  void warm_up();
  // Founds the cluster while nodes start late and faults strike.
  void found_in_trouble();
  void suffer();
  void end_all();
  // Runs until `reached` holds. Returns false after `limit` of virtual time. Throws TimeIsUp if
  // SimulationOptions::until comes first.
  template <class Predicate>
  bool run_until(Duration limit, Predicate reached);
  // The time of the next event, or `end` if earlier, rounded up to a whole step.
  [[nodiscard]] Timestamp next_look(Timestamp end) const;
  void look_after_nodes();
  [[nodiscard]] bool is_founded_by_all() const;
  [[nodiscard]] std::string standings() const;
  [[nodiscard]] Report report();

  // old_age.cpp: the past of an old cluster.
  void grow_old();

  // steady_rate.cpp: the rate of appends returns while a gray fault lasts.
  void demand_steady_rate(Prng prng);

  // last_check.cpp: where the acknowledged entries are in the end.
  void read_back();
  // What `synod backup DIR stale` gives at the nodes that answer.
  [[nodiscard]] std::vector<SnapshotPtr> take_stale_backups();

  // siege.cpp: what must work while faults strike.
  void watch_progress();
  void besiege(Prng prng);
  [[nodiscard]] std::uint64_t acknowledged_so_far() const;

  // lone_follower.cpp: the links of one follower fail in a quiet cluster.
  void demand_convergence(Duration limit);
  void demand_detour(Duration limit);
  // Appends an entry at `leader` while `follower` loses most messages or all, then heals the links.
  void leave_behind(const SimulatedNode& follower, SimulatedNode& leader);

  // recovery.cpp: what must work again, and how soon.
  void make_progress_watch();
  void recover();
  void heal();
  void demand_liveness();
  void demand_appends();
  [[nodiscard]] bool is_outsider(const SimulatedNode& node) const;
  [[nodiscard]] NodeSet awaited_by_clients() const;
  void demand_equal_rounds();
  [[nodiscard]] std::uint64_t aftermath() const;
  void demand_calm(int repeats_left);
  void judge_calm(std::uint64_t leads_taken);
  void demand_snapshots();
  void demand_rest();
  [[nodiscard]] bool is_shielded_by_delegation() const;
  [[nodiscard]] bool may_be_disturbed() const;
  // Like run_until(), but reports a violation if a sufficient core misses the goal.
  template <class Predicate>
  bool demand(Duration limit, const std::string& what, Predicate reached,
              Awaits awaits = Awaits::kNothing);
  // A random set of nodes whose memories can carry on; empty if there is no such set.
  [[nodiscard]] NodeSet choose_core();
  // All nodes are healed, but cannot form quorums: then nothing may be settled, and each must say
  // why.
  void demand_standstill();
  // Lets the nodes fetch what their journals have lost. Returns why the cluster cannot go on if too
  // many of them lack entries that no node has; otherwise nothing.
  [[nodiscard]] std::string await_repairs();
  // Whether an unsure node that does not waive needs the vote of a node with a floor.
  [[nodiscard]] bool waits_for_a_floor() const;
  // Why the cluster rightly waits for good in that case; empty if the floor can be repaired.
  [[nodiscard]] std::string lost_entry() const;
  [[nodiscard]] std::string blocked_skip() const;
  // The nodes that have set their files aside and do not vote yet, if an unsure node needs their
  // votes. Only a person ends that wait.
  [[nodiscard]] std::vector<SimulatedNode*> awaited_with_files_aside() const;
  // Why that wait needs a recovery: a node has really forgotten votes. Otherwise it is empty.
  [[nodiscard]] std::string entry_aside() const;
  // Ends the wait with empty directories. Returns false if there is no such wait. Requires:
  // entry_aside() is empty.
  [[nodiscard]] bool give_up_files_aside();
  // Adds the nodes that the core turns out to need. Returns false if it needs none, or none help.
  [[nodiscard]] bool grow_core(Awaits awaits = Awaits::kNothing);
  // Whether the `intact` memories of `nodes` can carry on.
  [[nodiscard]] bool can_carry_on(NodeSet nodes, const Checker::Memories& intact) const;
  [[nodiscard]] bool in_core(const SimulatedNode& node) const;
  // Whether the node is in the core and may propose in the next round.
  [[nodiscard]] bool is_voter(const SimulatedNode& node) const;
  void append_until_done(SimulatedNode& node);
  [[nodiscard]] SimulatedNode* any_voter();
  void append_now_and_then(SimulatedNode* node, Timestamp until, std::uint64_t client);
  // `done` hears OK if the append succeeded, or failed in a way that only a user can judge.
  void append_at(SimulatedNode& node, std::function<void(const absl::Status&)> done);
  // Whether a healed node may fail an append in this way while the cluster recovers.
  [[nodiscard]] bool may_fail_with(const absl::Status& status) const;
  [[nodiscard]] bool may_fail_now_and_then(const absl::Status& status, NodeId leader) const;
  [[nodiscard]] bool is_refusal_by_broken_leader(const absl::Status& status) const;
  // The true time that this many election time-outs take on the slowest clock.
  [[nodiscard]] Duration patience(std::int64_t election_timeouts) const;

  SimulationOptions options_;
  std::unique_ptr<Observer> own_observer_;  // Used if the options name none.
  Prng prng_;
  Probes probes_;
  FaultPlan plan_;
  Surroundings surroundings_;
  World world_;
  Timestamp until_;  // In true time.
  Workload::Nodes nodes_;
  MachineWatch machines_{world_, nodes_};
  std::unique_ptr<Workload> workload_;
  std::unique_ptr<Consumers> consumers_;
  std::unique_ptr<Nemesis> nemesis_;
  std::unique_ptr<ProgressWatch> progress_;
  // Where faults strike, after the founding.
  enum class Trouble : std::uint8_t {
    kNone,
    kEverywhere,
    kOutsideTheCore
  } trouble_ = Trouble::kNone;
  std::uint64_t acknowledged_under_faults_ = 0;
  NodeSet core_ = 0;
  std::uint64_t first_core_ = 0;       // The size of the first core.
  std::string unrecoverable_;          // Why no core can carry on.
  bool stands_still_ = false;          // The run demanded a standstill.
  NodeSet appended_ = 0;               // Nodes at which an append completed.
  std::uint64_t cluster_changes_ = 0;  // ClusterChanged events at all nodes.
  std::uint64_t late_failures_ = 0;    // Of appends after the healing.
  std::uint64_t late_explained_ = 0;   // Those of them that may happen now and then.
  bool late_client_waits_ = false;     // Its append has not succeeded yet.
  std::uint64_t late_client_ = 0;      // Numbers the late clients.
  std::uint64_t refusals_in_core_ = 0;
  ReadBackCounts read_back_;
  std::uint64_t chunks_ = 0;        // Snapshot chunks delivered.
  std::uint64_t lost_at_rest_ = 0;  // Messages lost by leave_behind(), not by faults.
};

// `reached` must depend only on events, not on the time.
template <class Predicate>
bool Simulation::run_until(Duration limit, Predicate reached) {
  const Timestamp end = world_.scheduler.now().after(limit);
  while (world_.checker.ok() && world_.scheduler.now() < end) {
    if (world_.scheduler.now() >= until_) throw TimeIsUp();
    world_.scheduler.run_until(std::min(next_look(end), until_));
    look_after_nodes();
    if (reached()) return true;
  }
  return false;
}

}  // namespace synod::simulation
