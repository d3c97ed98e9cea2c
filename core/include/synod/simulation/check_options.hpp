// File: check_options.hpp
//
// The options of check(), for designated initialisers. Only `entries` is required.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string_view>
#include <vector>

#include <synod/simulation/cluster.hpp>
#include <synod/simulation/detail/check_functions.hpp>
#include <synod/state.hpp>

namespace synod::simulation {

[[nodiscard]] inline Faults everything() { return Faults::everything(); }

template <class S>
struct CheckOptions {
  static_assert(check_state<S>());

  std::uint64_t nodes = 3;       // Of each cluster.
  std::uint64_t seeds = 100;     // How many seeds to play: first_seed, first_seed + 1, …
  std::uint64_t appends = 200;   // In each seed.
  Faults faults = everything();  // The classes of faults. Each seed draws some of them.
  bool exactly = false;          // Each seed takes all of `faults`.
  std::uint64_t first_seed = 1;  // The first of the consecutive seeds.

  // Required. Entry(Prng&): returns the next entry to append. It may depend only on the random
  // generator that it gets, so that a seed can be replayed.
  EntrySource<S> entries = {};
  // Checks a state after every round. It returns a bool, or an error as std::optional<std::string>.
  StateRule<S> invariant = {};
  // Checks the states of all running nodes together, which it gets as a
  // `const std::vector<NodeState<S>>&`. It returns the same as `invariant`.
  ClusterRule<S> across_nodes = {};
  // Reads a value from a state. The simulated clients call it at any node, and the check verifies
  // that the results are linearizable. It may also take a Prng&.
  StateReading<S> read = {};

  // Called at each start of a node. Null: a default state. A state without a default constructor
  // needs it; it then also runs for each snapshot.
  std::function<std::unique_ptr<S>()> state = nullptr;
  // Called at each start of a node. Null: none.
  std::function<std::vector<std::unique_ptr<Decoration>>(NodeId)> decorations = nullptr;
  // Called at each start of a node. Null: a voter that agrees. Voters must not refuse an entry for
  // ever: appends must complete once the faults end.
  std::function<std::unique_ptr<Voter>(NodeId)> voter = nullptr;

  QuorumPolicy policy = {};     // The quorums.
  ReplicaOptions replica = {};  // As in SimulationOptions.
  // Gets the events of every seed, line by line.
  std::function<void(std::string_view)> trace = nullptr;
  // Required for a state on disk: makes its database, with all files in the given directory.
  typename DatabaseSourceOf<S>::Type database = nullptr;
  // Counts the seeds on standard error, unless there is a trace: in a terminal on one line, and
  // otherwise with a line for each tenth of them.
  bool shows_progress = true;
  // Query(Prng&). The check lets these queries wait, and fails if the state gets ready for one
  // without notifying its topic. Null: it uses the default query for that. For a state in memory,
  // it also fails if a node would refuse an answer because snapshot_version() changes its bytes.
  typename QuerySourceOf<S>::Type queries = nullptr;
};

}  // namespace synod::simulation
