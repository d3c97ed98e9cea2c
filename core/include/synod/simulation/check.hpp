// File: check.hpp
//
// Tests your state in simulated clusters, seed by seed, while nodes crash, messages are lost and
// disks stall. docs/how-to/simulate-your-state.md explains what it finds.
//
//   TEST(CounterTest, SurvivesFaults) {
//     const auto result = synod::simulation::check<Counter>({
//         .nodes = 5,
//         .seeds = 200,
//         .entries = [](synod::Prng& prng) { return Increment{1 + std::int64_t(prng.below(9))}; },
//         .invariant = [](const Counter& counter) { return counter.value >= 0; },
//     });
//     EXPECT_TRUE(result) << result;
//   }
//
// In addition to the simulator's checks, it compares all nodes' states and outcomes after each
// round, runs restored snapshots beside the originals, and replays the clients' histories. For a
// state on disk, it compares each commit of each node with a copy that never crashes.
//
// Snapshots above 4 KiB are compared only in every second round, every fourth, and so on. A
// restored state runs beside its original for 24 rounds. The check does not reliably find a state
// that confuses two frozen views.
#pragma once

#include <source_location>
#include <utility>

#include <synod/simulation/check_options.hpp>
#include <synod/simulation/check_result.hpp>
#include <synod/simulation/detail/check_seeds.hpp>
#include <synod/simulation/detail/disk_rehearsal.hpp>
#include <synod/simulation/detail/rehearsal.hpp>
#include <synod/state_source.hpp>

namespace synod::simulation {

// Stops at the first seed that fails.
template <class S>
[[nodiscard]] CheckResult check(CheckOptions<S> options,
                                std::source_location where = std::source_location::current()) {
  SimulationOptions each;
  each.seed = options.first_seed;
  each.nodes = options.nodes;
  each.entries = options.appends;
  each.faults = options.faults;
  each.exactly = options.exactly;
  each.policy = options.policy;
  each.replica = options.replica;
  each.decorations = options.decorations;
  StateSource newest;  // The simulator makes a node's voter right after its state.
  if (options.voter) {
    each.voter = [&options, &newest](NodeId node) {
      std::unique_ptr<Voter> voter = options.voter(node);
      if (voter != nullptr) voter->use_state_source(newest);
      return voter;
    };
  }
  each.trace = options.trace;
  each.on_disk = OnDisk<S>;
  if (!std::is_default_constructible_v<S> && !options.state) {
    return refused_check("a state without a default constructor needs CheckOptions::state");
  }
  if constexpr (OnDisk<S>) {
    if (!options.database) return refused_check("a state on disk needs CheckOptions::database");
    if (options.across_nodes) {
      return refused_check("CheckOptions::across_nodes is not for a state on disk");
    }
  }
  const auto rehearse = [&]([[maybe_unused]] std::uint64_t seed) {
    if constexpr (!State<S>) {
      return nullptr;  // CheckOptions has named the mistake.
    } else if constexpr (OnDisk<S>) {
      return make_disk_rehearsal(disk_check_of(options, newest), seed);
    } else {
      return std::make_unique<Rehearsal<S>>(options, seed, &newest);
    }
  };
  return check_seeds(std::move(each), options.seeds, rehearse, where, options.shows_progress);
}

}  // namespace synod::simulation
