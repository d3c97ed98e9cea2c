// Knows which memories of the cluster are lost or damaged, so that faults of all kinds together
// leave enough of them, and can say afterwards, from the disks alone, whether enough are left.
#pragma once

#include <map>
#include <set>
#include <string>

#include "simulation/simulated_node.hpp"
#include "simulation/workload.hpp"

namespace synod::simulation {

// A memory is at risk from the damage or loss of its disk until another memory of the same node
// votes. Meanwhile no quorum can rely on it.
class FaultAtlas {
 public:
  FaultAtlas(World& world, Workload::Nodes& nodes) : world_(world), nodes_(nodes) {}

  // Whether the remaining memories can form all quorums if this one is lost too.
  [[nodiscard]] bool may_lose(const SimulatedNode& node);
  // Whether the memories that are intact form all quorums of `cluster`.
  [[nodiscard]] bool can_run(const Cluster& cluster);
  // While a change of the cluster may be under way, no memory may be lost: it may be the one that
  // the new cluster rests on.
  void change_begins(std::uint64_t change) { changes_.insert(change); }
  void change_ends(std::uint64_t change) { changes_.erase(change); }
  // The members change some rounds after the state has named them.
  void state_wants(RoundNum round, const Cluster& cluster) { wanted_[round] = cluster; }
  // The node's memory is lost, or the node will find it lost at its next start.
  void lose(SimulatedNode& node);
  // Its database may be useless. A journal with a stub cannot make up for that, so the memory is at
  // risk until the node has a state again.
  void lose_state(const SimulatedNode& node);
  // Whether the node may lose votes without noticing. Synod survives that at one node at a time,
  // and only while no other memory is lost. Other journals may get holes afterwards.
  [[nodiscard]] bool may_forget(const SimulatedNode& node);
  // It has lost votes. Until it is sure again, it has the default setting for doubt, and does not
  // waive.
  void forget(SimulatedNode& node);
  // Whether further damage to the node could exceed that limit: it has forgotten votes, or its
  // journal has a hole while another node has.
  [[nodiscard]] bool must_keep_its_journal(const SimulatedNode& node);
  // Another memory may replace the node's until trust() is called.
  void doubt(const SimulatedNode& node);
  void trust(NodeId node) { in_doubt_.erase(node); }
  [[nodiscard]] bool is_at_risk(const SimulatedNode& node);
  [[nodiscard]] bool none_at_risk();
  // Picks enough nodes that the rest cannot form quorums.
  [[nodiscard]] std::vector<SimulatedNode*> too_many(Prng& prng);

  // Of the nodes in service, those whose memory is not at risk.
  [[nodiscard]] Checker::Memories intact();

  // Why the memories, running or on disk, can no longer form a quorum; empty if they can.
  [[nodiscard]] std::string unrecoverable() const;

 private:
  void look_again();
  // The running node's incarnation, or else the one on its disk; 0 if none is sound.
  [[nodiscard]] Incarnation memory_of(const SimulatedNode& node) const;

  World& world_;
  Workload::Nodes& nodes_;
  std::set<std::uint64_t> changes_;
  std::map<RoundNum, Cluster> wanted_;
  std::map<NodeId, Incarnation> at_risk_;  // Which memory it was; 0 if unknown.
  std::set<NodeId> needs_state_;
  std::set<NodeId> in_doubt_;  // A subset of at_risk_.
};

}  // namespace synod::simulation
