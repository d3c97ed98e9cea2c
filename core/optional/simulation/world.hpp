// What the parts of one simulation share.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string_view>
#include <vector>

#include <synod/detail/feed_source.hpp>
#include <synod/simulation/checker.hpp>
#include <synod/simulation/cluster.hpp>
#include <synod/simulation/scheduler.hpp>
#include <synod/simulation/simulated_network.hpp>

#include "simulation/poison.hpp"

namespace synod::simulation {

class FeedChecker;
class ReferenceCopy;

// Nodes by their ids, which are below 64.
using NodeSet = std::uint64_t;
constexpr NodeSet set_of(NodeId node) { return NodeSet{1} << node.value(); }
constexpr bool has(NodeSet nodes, NodeId node) { return (nodes & set_of(node)) != 0; }

// The scheduler and the network, which all clusters of a simulation share.
struct Surroundings {
  Surroundings(std::uint64_t network_seed, const Limits& limits)
      : network(scheduler, network_seed, NetworkConditions{}, limits) {}

  // Makes the hash of the run depend on `value`.
  void stamp(std::uint64_t value);
  // A machine that is not in use yet.
  [[nodiscard]] NodeId new_place() { return NodeId(++places); }

  Scheduler scheduler;
  SimulatedNetwork network;
  std::uint64_t places = 0;  // The number of machines, numbered from 1.
  std::uint64_t hash = 0;
};

// What the first node to reach a round has applied there.
struct AppliedEntry {
  Entry entry;
  bool has_effect = false;
};

// What all nodes of one cluster share. Agreement is among them alone, so that each cluster has a
// checker of its own.
struct World {
  World(Surroundings& shared, const SimulationOptions& simulation_options, Cluster founders)
      : options(simulation_options),
        cluster(std::move(founders)),
        surroundings(shared),
        scheduler(shared.scheduler),
        network(shared.network),
        checker(cluster) {}

  // Callers build expensive descriptions only if this is true.
  [[nodiscard]] bool tracing() const {
    return options.trace != nullptr || options.timeline != nullptr;
  }
  // Adds the time and reports to the timeline and the trace. Places identify the machines.
  void tell(Moment moment) const;
  // The same for an event that has only a text.
  void tell(Happening happening, NodeId node, std::string_view text) const;
  void trace(NodeId node, std::string_view text) const { tell(Happening::kNote, node, text); }
  void note_mandate(NodeId leader) {
    if (leader == last_leader) return;
    ++mandates_won;
    // Several candidates may answer the loss of a broken leader.
    if (has(still_broken, last_leader)) {
      election_until = scheduler.now().after(options.replica.campaign_timeout);
    }
    if (scheduler.now() > election_until) ++leads_taken;
    last_leader = leader;
  }

  const SimulationOptions& options;
  Cluster cluster;
  Surroundings& surroundings;
  Scheduler& scheduler;
  SimulatedNetwork& network;
  Checker checker;
  Poison poison{checker};
  bool has_fixed_members = false;  // No entry of this run changes them.
  bool has_fixed_window = false;   // The states say so to their nodes.
  bool has_delegation = false;     // A node was started with that decoration.
  bool founds_on_command = false;  // Whatever the options say.
  // So many were damaged at once that no node may have the newest state.
  bool has_lost_too_many_databases = false;
  // No unsure node ever waives, as by default. The cluster may then need every node.
  bool is_patient = false;
  // The name distinguishes clusters.
  ClusterId name = ClusterId::of("simulated");
  // How often the lead went to another node; one that renews its mandate goes on leading.
  std::uint64_t mandates_won = 0;
  // The leader changes that deposed a healed node.
  std::uint64_t leads_taken = 0;
  // Mandates that a successor won while a transfer of unknown fate could still happen.
  std::uint64_t late_transfers = 0;
  std::uint64_t turns_replayed = 0;
  NodeSet still_broken = 0;
  Timestamp election_until;
  bool broken_node_appends = false;  // It may do so for itself, when no request waits any more.
  DamageCounts damage;
  std::uint64_t damaged_starts_in_old_age = 0;
  std::map<RoundNum, AppliedEntry> log;
  NodeId last_leader;
  // Sees every event, inside the node's turn; may be null.
  std::function<void(NodeId, const Event&)> watcher;
  // Changes the options of each start of a node; may be null.
  std::function<void(ReplicaOptions&)> vary_options;
  // Returns the versions that a node supports from this start on, given its state's; may be null.
  std::function<VersionRange(NodeId, VersionRange)> program;
  bool has_new_entries = false;  // Some entries of the built-in state need its version 1.
  StateVersion upgraded_to = 0;  // Some node has applied the upgrade to this version.
  // The versions that clients' entries need, if above 0. A node may tag them otherwise.
  std::map<EntryId, StateVersion> versions_needed;
  Observer* observer = nullptr;              // Set before the first node starts.
  std::shared_ptr<ReferenceCopy> reference;  // Null unless the state is on disk.
  // Both are null without Fault::kFeed. A node may get no feed in its first life.
  std::shared_ptr<FeedChecker> feeds;
  std::function<std::unique_ptr<FeedSource>(NodeId, std::uint64_t life)> make_feed;
};

}  // namespace synod::simulation
