// Checks that the recovery of a group keeps each acknowledged entry that a reached copy holds.
#pragma once

#include <map>
#include <set>
#include <utility>

#include "groups/tools/simulate/simulated_machine.hpp"

namespace synod::groups::simulated {

// It judges by the simulator's own records: the ledgers say what was acknowledged and what each
// disk holds, and the network says which machines were reached. A machine is reached if it runs,
// and messages have flowed both ways between it and the survivor for the last second before the
// recovery's file is written. The report of the command can only add machines.
class RecoveryAudit {
 public:
  // The references must outlive it.
  RecoveryAudit(Site& site, const SimulatedMachines& machines) : site_(site), machines_(machines) {}

  void on_delivery(NodeId from, NodeId to);
  void on_file(const ImportFile& file);
  void on_report(const RecoveryReport& report);
  // Requires: the machines are calm.
  void check();

 private:
  // Messages have arrived without a long pause.
  struct Flow {
    Timestamp since;
    Timestamp last;
  };

  [[nodiscard]] bool has_flowed(NodeId from, NodeId to) const;

  Site& site_;
  const SimulatedMachines& machines_;
  std::map<std::pair<NodeId, NodeId>, Flow> flows_;
  std::map<ClusterId, std::set<NodeId>> reached_;  // By the identity of the new history.
};

}  // namespace synod::groups::simulated
