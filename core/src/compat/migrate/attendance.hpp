// Decides whether some journals of a cluster of Synod 0.1 hold all that it has chosen (ADR 55).
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include <synod/record.hpp>

#include "protocol/shared/electorates.hpp"

namespace synod::migrate {

enum class Quorum : std::uint8_t {
  kMissing,
  kAssumed,  // Unless the state has made the quorums smaller than the founders'.
  kStated,   // Of the members that the operator has named.
  kAll,      // The journal of every node that may have voted is there.
};

// Requires: the calls come in the order of their declarations.
class Attendance {
 public:
  // An intact journal.
  void add(NodeId node, Incarnation incarnation, std::span<const Record> records);
  // `changes` are those of the newest snapshot.
  void found(const GenesisMap& genesis, std::span<const protocol::IncarnationChange> changes);
  // Each one in the log after that snapshot.
  void readmit(const Readmit& readmit);

  struct Absence {
    NodeId node;
    std::string reason;
  };
  struct Result {
    Quorum quorum = Quorum::kMissing;
    std::vector<NodeId> nodes;  // All that may be members, in ascending order.
    std::vector<Absence> absences;
  };
  // `members` are the last ones that the state named, if the operator knows them.
  [[nodiscard]] Result result(const std::optional<Cluster>& members) const;

 private:
  using MemoryName = std::pair<NodeId, Incarnation>;
  struct Memory {
    CoordNum promised;
    bool has_admission = false;
  };
  struct Admitted {
    Incarnation incarnation;
    bool replaces_another = false;
  };

  // Why the votes of `node` are not all there; empty if they are.
  [[nodiscard]] std::string absence_of(NodeId node) const;
  // The founders, and each later node as an acceptor like the heaviest of them.
  [[nodiscard]] Cluster everybody() const;

  std::map<MemoryName, Memory> memories_;
  std::map<MemoryName, CoordNum> campaigns_;  // The highest that any journal knows of.
  Cluster founders_;
  std::map<NodeId, Admitted> admitted_;  // The last incarnation of each node.
};

}  // namespace synod::migrate
