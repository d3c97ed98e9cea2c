// The last check of I9. It looks for each entry that took effect, and so for each acknowledged one,
// where a user would: in the states of the nodes, and in what a recovery makes of their disks.
#pragma once

#include "simulation/checkers/disk_recovery.hpp"
#include "simulation/workload.hpp"

namespace synod::simulation {

class ReadBack {
 public:
  // `world` must outlive this object. Its checker hears of each entry that is missing.
  explicit ReadBack(World& world) : world_(world) {}

  // Each running node that has a state must hold all entries up to the round that it reports. A
  // state of the user's cannot be read, so only its round counts.
  void read_nodes(const Workload::Nodes& nodes);
  // Whether each entry was at one of these nodes.
  [[nodiscard]] bool has_found_all() const;
  // The result must hold each entry of which the sources have a sound copy. Unless faults
  // `may_destroy` copies, that must be all entries.
  void read_recovery(const DiskRecovery& recovery, bool may_destroy);

  [[nodiscard]] const ReadBackCounts& counts() const { return counts_; }

 private:
  void read_recovered_log(const DiskRecovery& recovery, bool may_destroy);
  void miss(RoundNum round, const std::string& where);

  World& world_;
  RoundNum at_nodes_to_;  // One node has all entries up to this round.
  ReadBackCounts counts_;
};

}  // namespace synod::simulation
