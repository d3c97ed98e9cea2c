// File: cluster.hpp
//
// A whole cluster in one thread and in virtual time, from one seed: the production replica, runner,
// codec and journal over a simulated clock, network and disk. Bring your own state machine,
// decorations and voter:
//
//   synod::simulation::SimulationOptions options;
//   options.seed = 7;
//   options.state = [] { return std::make_unique<MyStateMachine>(); };
//   const synod::simulation::Report report = synod::simulation::simulate(options);
//   EXPECT_TRUE(report.ok()) << report.text();
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <synod/cluster.hpp>
#include <synod/decoration.hpp>
#include <synod/probe.hpp>
#include <synod/replica.hpp>
#include <synod/simulation/faults.hpp>
#include <synod/simulation/observer.hpp>
#include <synod/simulation/timeline.hpp>
#include <synod/state_machine.hpp>
#include <synod/voter.hpp>

namespace synod::simulation {

struct SimulationOptions {
  std::uint64_t seed = 1;         // Determines the whole run.
  std::uint64_t nodes = 3;        // Their ids are 1, 2, …; at most 60.
  std::uint64_t entries = 500;    // Appends before the cluster is healed.
  std::uint64_t concurrency = 8;  // Of the built-in state machine.
  // Which fault classes may strike; without `exactly`, the seed draws some of them.
  Faults faults = Faults::everything();
  bool exactly = false;      // The run takes all of `faults`.
  QuorumPolicy policy = {};  // The quorums.
  // The settings of every node; id, founders and seed are filled in. With `found_by_quorum`, the
  // `nodes` only accept, two more nodes only propose, and another one only learns.
  ReplicaOptions replica = {};
  // Small, so that snapshots are taken, and needed, in a short run. 0: never. It replaces the value
  // in `replica`.
  std::uint64_t snapshot_every_bytes = 16u << 10;

  // Called for each start of each node. Null: a ListState.
  std::function<std::unique_ptr<StateMachine>()> state;
  // Called for each start of each node. Null: none.
  std::function<std::vector<std::unique_ptr<Decoration>>(NodeId)> decorations;
  // Called for each start of each node. Null: a voter that agrees.
  std::function<std::unique_ptr<Voter>(NodeId)> voter;
  // Those of the built-in state machine; null: none.
  std::function<std::vector<std::unique_ptr<Component>>()> components;
  // The payload of the n-th entry; null: a short text with the number.
  std::function<Payload(std::uint64_t)> payload;
  // Replaces `state` and `payload`. If all three are null, the simulator records the clients'
  // histories and checks them for linearizability.
  Observer* observer = nullptr;
  // The cluster name that strangers and neighbouring clusters use; by default this cluster's.
  std::string neighbours_name = "simulated";
  // SYNOD_BUGGIFY sites fire, and each node draws Limits of its own, often tiny ones.
  bool buggify = true;
  // If set, only the strikes with these indices (from 1) happen, as in a minimised run. They keep
  // their original start times.
  std::optional<std::vector<std::uint64_t>> strikes = std::nullopt;
  // The run ends after this much virtual time, even if work remains.
  Duration until = Duration::max();
  // Gets everything that happens in the whole cluster; null: nothing is built.
  Timeline timeline = nullptr;
  // The same as lines for a person.
  std::function<void(std::string_view)> trace;
  // The built-in state keeps its list in a simulated database. Requires: no `state`.
  bool on_disk = false;
};

// One of the faults that strike at moments.
struct Strike {
  std::uint64_t index = 0;  // From 1.
  Fault fault = Fault::kCrash;
  Timestamp at;
  friend bool operator==(const Strike&, const Strike&) = default;
  SYNOD_PRINTED(index, fault, at);
};

// Counts damage to durable data: bit rot, and lost or misdirected writes (H12).
struct DamageCounts {
  std::uint64_t bytes = 0;     // Changed on disks without a write.
  std::uint64_t detected = 0;  // Memories that a starting node discarded as damaged.
  std::uint64_t repaired = 0;  // Those of them whose node was admitted anew, and voted again.
  SYNOD_PRINTED(bytes, detected, repaired);
};

// Where the last check has found the entries that took effect.
struct ReadBackCounts {
  std::uint64_t at_nodes = 0;   // In the state of a running node.
  std::uint64_t recovered = 0;  // In the result of a recovery, if the run has needed one.
  std::uint64_t destroyed = 0;  // Not in that result, because the faults have left too little.
  SYNOD_PRINTED(at_nodes, recovered, destroyed);
};

struct Report {
  std::vector<std::string> violations;  // Empty: all is well.
  std::uint64_t seed = 0;
  std::string replay;            // The command that plays this run again.
  std::string faults;            // What the seed drew.
  std::uint64_t trace_hash = 0;  // Over every delivery and every apply, with their times.
  std::uint64_t messages = 0;    // Delivered.
  std::uint64_t rounds = 0;
  std::uint64_t chosen = 0;
  std::uint64_t appends = 0;
  std::uint64_t acknowledged = 0;
  std::uint64_t reads = 0;
  std::uint64_t mandates = 0;        // How often the lead went to another node.
  std::uint64_t turns_replayed = 0;  // With ReplicaOptions::recording_bytes, and without buggify.
  HistoryCounts checked = {};
  FaultCounts struck{};         // By class of faults.
  std::vector<Strike> strikes;  // Those that happened.
  DamageCounts damage = {};
  Duration simulated = Duration::zero();
  ProbeCounts probes;  // Which marks and buggify sites it reached.
  // Nodes that were healed first, while the rest stayed broken.
  std::uint64_t core = 0;
  // Why the cluster could not continue after the healing, according to the disks; empty if it
  // could. This is no violation: the faults destroyed so many memories that the rest cannot form a
  // quorum.
  std::string unrecoverable;
  // Appends that were acknowledged before the faults ended, the simulator's own among them.
  std::uint64_t acknowledged_under_faults = 0;
  ReadBackCounts read_back = {};

  [[nodiscard]] bool ok() const { return violations.empty(); }
  // One line for a person, and one for each violation.
  [[nodiscard]] std::string text() const;
};

// The command that repeats such a run, without what only code can set, such as a state or a voter.
[[nodiscard]] std::string replay_line(const SimulationOptions& options);

// Runs one seed. The cluster starts and works while faults strike, and must be live whenever a
// majority is healthy. Then the simulator heals a random core of nodes that can form quorums, and
// this core must be live although the other nodes stay broken. In some runs it heals these too, and
// then all must be live.
[[nodiscard]] Report simulate(const SimulationOptions& options);

using synod::operator<<;
SYNOD_PRINTS_TEXT(Report);

}  // namespace synod::simulation
