// Network faults: lasting link conditions, and partitions.
#pragma once

#include "simulation/faults/fault_family.hpp"
#include "simulation/faults/shapes.hpp"

namespace synod::simulation {

// One partition at a time; a new one takes the place of the last, unless that was drawn to be long.
class NetworkFaults final : public FaultFamily {
 public:
  using FaultFamily::FaultFamily;

  void begin() override;
  bool strike(Fault fault) override;
  void heal() override;
  void count_up() override;

 private:
  void part(Fault fault);
  void tell(Fault fault) const;
  void divide(std::uint64_t side);
  void isolate(NodeId node);
  void cut_off_minority();
  void cut_one_way();
  void cut_pair();
  void take(Shape shape);
  // The nodes in service in random order, the leader first.
  [[nodiscard]] std::vector<NodeId> in_order();
  void mend_later();

  std::uint64_t partition_ = 0;  // Numbers the partitions.
  Timestamp keep_until_;         // The end of a long partition.
  NodeSet cut_off_ = 0;          // One side of the partition, if it has two.
};

}  // namespace synod::simulation
