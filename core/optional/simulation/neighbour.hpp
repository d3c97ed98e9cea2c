// A second cluster within reach of the first, with its own nodes, clients and checker. It has the
// same name and ids, as happens if operators start every cluster with the same commands.
#pragma once

#include <memory>

#include "simulation/workload.hpp"

namespace synod::simulation {

class Neighbour {
 public:
  // The nodes get their own machines, except those in `list`. The neighbour reports violations to
  // `home`, which must outlive it.
  Neighbour(World& home, std::uint64_t seed, Places list = {});

  // No quorum may found it. Requires: none of its nodes has started.
  void need_all_founders() { options_.replica.found_by_quorum = false; }
  // Starts all of its nodes but `absent`, and its clients.
  void begin(NodeId absent = {});
  // The power fails at one of its nodes, if it is up.
  void crash(NodeId id);
  // Crashes all its nodes for good.
  void end();

  [[nodiscard]] SimulatedNode& node(NodeId id) { return *nodes_[id.value() - 1]; }
  // The number of acknowledged entries.
  [[nodiscard]] std::uint64_t acknowledged() const { return workload_->stats().acknowledged; }
  // Checks that the cluster has made progress. Requires: its nodes and links were healthy.
  void demand_life() const;
  // Checks that the log has all acknowledged entries, and that the clients saw one order.
  void finish();

 private:
  void make_nodes(Prng& prng, Places list);

  SimulationOptions options_;
  World& home_;
  World world_;
  std::unique_ptr<Observer> observer_;
  Workload::Nodes nodes_;
  std::unique_ptr<Workload> workload_;
  Timestamp begun_;
};

}  // namespace synod::simulation
