// Two processes under one id: a node is started a second time, on another machine.
#pragma once

#include <deque>
#include <memory>
#include <vector>

#include "simulation/faults/fault_family.hpp"

namespace synod::simulation {

class TwinFaults final : public FaultFamily {
 public:
  using FaultFamily::FaultFamily;

  bool strike(Fault fault) override;
  void heal() override;
  void on_event(NodeId node, const Event& event) override;

 private:
  [[nodiscard]] bool there_is_one() const { return !twins_.empty() && twins_.back()->up(); }
  void start_twin(SimulatedNode& node);
  void end_twin();
  // How often the node and its twin have started.
  [[nodiscard]] std::uint64_t lives_of(NodeId id) const;

  std::vector<std::unique_ptr<SimulatedNode>> twins_;  // Of these only the last may be up.
  RoundNum seen_to_;                                   // The last round examined.
  std::deque<Timestamp> admissions_;                   // Recent admissions of the duplicated id.
  Incarnation admitted_;                               // The memory admitted last.
  std::uint64_t lives_seen_ = 0;                       // lives_of() at that admission.
  CoordNum admitted_by_;
};

}  // namespace synod::simulation
