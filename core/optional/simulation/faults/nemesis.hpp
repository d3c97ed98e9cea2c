// Injects faults and heals them.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "simulation/faults/fault_family.hpp"

namespace synod::simulation {

class Nemesis {
 public:
  // The world, the nodes and the workload must outlive the nemesis.
  Nemesis(World& world, Workload::Nodes& nodes, Workload& workload, const FaultPlan& plan,
          std::uint64_t seed);

  void before_founding();
  void finish();
  // Unless the cluster is `founded`, skips strikes that may cost a memory or change the members.
  void begin(bool founded = true);
  // Stops all strikes and heals `nodes`: they run, with fast disks and good links between them. The
  // other nodes keep their faults.
  void heal(NodeSet nodes);
  // Heals `core`. Until the next heal(), the faults go on at the other nodes and on their links.
  void besiege(NodeSet core);
  void on_delivery(NodeId to, const Received& received);
  void on_event(NodeId node, const Event& event);
  // The node starts again with an empty disk. Requires: the others are enough without its memory.
  void replace_disk(SimulatedNode& node);
  // Crashes the node and tells the clients. Requires: it is up.
  void crash(SimulatedNode& node) { stage_.crash(node); }
  // Restarts nodes that stopped by themselves, as an operator would. A stop that no fault justifies
  // is a violation.
  void look_after_nodes();
  // Why the cluster can never continue; empty if it can. Judges by the memories, not by time-outs.
  [[nodiscard]] std::string unrecoverable() const { return stage_.atlas.unrecoverable(); }
  // Of the nodes in service, those whose memory no fault has put at risk.
  [[nodiscard]] Checker::Memories intact_memories() { return stage_.atlas.intact(); }
  // How often each class did something.
  [[nodiscard]] FaultCounts counts();
  // The strikes so far, in order.
  [[nodiscard]] const std::vector<Strike>& strikes() const { return strikes_; }

 private:
  void strike_later();
  void strike_next();
  void tell_healed(NodeSet nodes) const;
  [[nodiscard]] bool may_strike(Fault fault) const;
  void strike(Fault fault);
  void mend_spared_links();
  void restart(SimulatedNode& node);
  void run_again_where_needed(SimulatedNode& node);
  void join_as_told(NodeId id);

  FaultStage stage_;
  std::vector<std::unique_ptr<FaultFamily>> families_;
  std::uint64_t seed_;
  std::uint64_t moments_ = 0;  // Counts strikes, including omitted ones.
  std::vector<Strike> strikes_;
  bool founded_ = true;
  std::vector<Fault> striking_;                 // Those that are on and strike at moments.
  std::map<NodeId, std::uint64_t> restarting_;  // The life that is to end.
};

}  // namespace synod::simulation
