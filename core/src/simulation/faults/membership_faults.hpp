// An operator who changes the members through log entries, even during faults.
#pragma once

#include <string>
#include <vector>

#include "simulation/faults/fault_family.hpp"

namespace synod::simulation {

// Only the built-in state understands the entries. If the nodes have the decoration "membership",
// runs with an even seed use its commands instead. A removed node is shut down once it says that
// the removal is complete, and may join again later with the memory that it has.
class MembershipFaults final : public FaultFamily {
 public:
  using FaultFamily::FaultFamily;

  bool strike(Fault fault) override;
  void on_event(NodeId node, const Event& event) override;

 private:
  void change(Fault fault);
  void join();
  void take_into_service(SimulatedNode& node);
  void leave(Fault fault, NodeId node);
  void swap();
  void shrink();
  void grow();
  void draw_quorums();
  void draw_roles();
  void change_window(Fault fault);
  void two_changes();

  void propose(Fault fault, const Cluster& cluster);
  // A success counts as one strike of `fault`.
  void append(Fault fault, SimulatedNode& node, std::string text,
              std::optional<Cluster> wanted = {});
  void command(Fault fault, SimulatedNode& node, Decoration& control, const Cluster& wanted);
  // Returns the number of the change.
  [[nodiscard]] std::uint64_t begin_change(const SimulatedNode& node, const std::string& text);
  // Null if the node that was drawn takes no requests now.
  [[nodiscard]] SimulatedNode* any_ready_node();
  [[nodiscard]] Cluster present() const { return stage_.world.checker.newest_cluster(); }
  // Whether the node's memory is the one that was chosen last.
  [[nodiscard]] bool is_admitted(const SimulatedNode& node) const;
  [[nodiscard]] SimulatedNode* outsider(bool runs);
  [[nodiscard]] NodeId any_member();

  std::uint64_t changes_ = 0;  // Asked for so far.
};

}  // namespace synod::simulation
