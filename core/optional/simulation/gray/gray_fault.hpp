// One node, or its links, work badly without failing.
#pragma once

#include <functional>
#include <string>

#include <synod/detail/lifetime.hpp>
#include <synod/simulation/faults.hpp>

#include "simulation/simulated_node.hpp"
#include "simulation/workload.hpp"

namespace synod::simulation {

// The round trip between the nodes that are near each other, under Fault::kRegions.
inline constexpr Duration kNearRoundTrip = std::chrono::milliseconds(10);

[[nodiscard]] inline bool is_gray(Fault fault) {
  return Fault::kSlowLinks <= fault && fault <= Fault::kSwallowing;
}

// It begins when it is constructed, with a strength that it draws, and lasts until end().
class GrayFault {
 public:
  // Requires: is_gray(fault). Of Fault::kRegions it makes only the links of the far node.
  GrayFault(World& world, const Workload::Nodes& nodes, SimulatedNode& victim, Fault fault,
            Prng& prng);

  // Links that swallow stay as they are: the nodes must mend them.
  void end();
  // Names the class, the victim and the strength.
  [[nodiscard]] const std::string& text() const { return text_; }

 private:
  using Switch = std::function<void(bool is_on)>;

  [[nodiscard]] Switch on_each_link(std::function<void(NodeId, NodeId, bool is_on)> set) const;
  void impair_links(Duration round_trip, double loss);
  // Switches the fault on at the beginning of each period, and off after `stall`.
  void pulse(Duration stall, Duration period);

  World& world_;
  const Workload::Nodes& nodes_;
  SimulatedNode& victim_;
  Switch switch_ = [](bool /*is_on*/) {};
  std::string text_;
  Lifetime lifetime_;
};

}  // namespace synod::simulation
