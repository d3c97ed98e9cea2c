// Other reachable clusters with the same name. No cluster may mistake another's messages or files
// for its own.
#pragma once

#include <map>
#include <memory>
#include <vector>

#include "simulation/faults/fault_family.hpp"
#include "simulation/neighbour.hpp"

namespace synod::simulation {

class NeighbourFaults final : public FaultFamily {
 public:
  using FaultFamily::FaultFamily;

  void before_founding() override;
  bool strike(Fault fault) override;
  void heal() override;
  void finish() override;

 private:
  Neighbour& found(Places list = {});
  void give_machine_away();
  void bring_directory();
  [[nodiscard]] bool may_lose_its_machine(const SimulatedNode& host) const;
  void make_room(SimulatedNode& host, Neighbour& guest);
  void give_back(SimulatedNode& host);

  std::vector<std::unique_ptr<Neighbour>> all_;
  Neighbour* newer_ = nullptr;   // One of its nodes has a machine that was ours.
  Neighbour* former_ = nullptr;  // Its directories come back.
  // For each evicted node, the cluster whose node with the same id runs on its machine.
  std::map<NodeId, Neighbour*> guests_;
  Timestamp answers_are_old_at_;  // After the last guest left.
};

}  // namespace synod::simulation
