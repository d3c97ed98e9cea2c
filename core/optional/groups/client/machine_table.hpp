// The machines that a client knows, and its links to them.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "groups/client/machine_link.hpp"

namespace synod::groups {

// It keeps the addresses of the options for ever, and a learned one while it is that of a machine.
// A link connects only when a group needs it.
class MachineTable {
 public:
  struct Choice {
    MachineLinkPtr link;  // Null if all are suspect.
    std::string skipped;  // The trouble of a machine that came before it, if any did.
  };

  MachineTable(const ClientOptions& options, Strand strand, MachineLink::Client& client);
  ~MachineTable() { retire(); }
  MachineTable(const MachineTable&) = delete;
  MachineTable& operator=(const MachineTable&) = delete;

  // The functions that pass over a suspect link dial it, so that it can recover.

  // Null if the machine has no known address, or is suspect.
  [[nodiscard]] MachineLinkPtr usable(NodeId machine);
  // The next usable one after `last`, in a ring. No `members`: among all machines.
  [[nodiscard]] Choice next(const std::vector<NodeId>& members, const MachineLinkPtr& last);
  // A link that works stays, even if the route has another address for its machine.
  void learn(const GroupRoute& route);
  // `machines` lists all of them, and came over `link`.
  void learn_all(const MachineLinkPtr& link, const GroupRoute& machines);

  [[nodiscard]] const std::vector<MachineLinkPtr>& links() const { return links_; }
  void retire();

 private:
  [[nodiscard]] MachineLinkPtr link_at(const std::string& address);
  void drop_unused();

  const ClientOptions& options_;
  Strand strand_;
  MachineLink::Client& client_;
  std::vector<MachineLinkPtr> links_;  // Each address once. The given ones come first.
  std::size_t given_ = 0;
  std::map<NodeId, MachineLinkPtr> machines_;
};

}  // namespace synod::groups
