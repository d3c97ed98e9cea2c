// Decides whether some journals of a stopped cluster hold all that it has chosen (ADR 55).
//
// A directory counts if it is intact, holds the node's last admitted incarnation, and has reached
// the round from which that incarnation votes. A copy counts too, unless another journal shows that
// the node campaigned after the copy was made.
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
  // An intact journal, with its first incarnation. `is_doubtful`: it may have lost its end.
  void add(NodeId node, Incarnation incarnation, std::span<const Record> records,
           bool is_doubtful = false);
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
    std::vector<NodeId> nodes;      // All that may be members, in ascending order.
    std::vector<Absence> absences;  // If the quorum is missing, the unsure nodes too.
  };
  // `members` are the last ones that the state named, if the operator knows them.
  [[nodiscard]] Result result(const std::optional<Cluster>& members) const;

 private:
  using MemoryName = std::pair<NodeId, Incarnation>;
  struct Memory {
    CoordNum promised;
    std::vector<Incarnation> earlier;  // Of the same journal.
    bool has_admission = false;        // Of the last incarnation.
    bool had_admission = false;        // Of any.
    bool is_doubtful = false;
  };
  enum class Presence : std::uint8_t { kAbsent, kUnsure, kSure };
  struct Standing {
    Presence presence = Presence::kSure;
    std::string reason = {};  // Why the votes of the node may not all be there.
  };
  struct Admitted {
    Incarnation incarnation;
    bool replaces_another = false;
  };

  [[nodiscard]] Standing standing_of(NodeId node) const;
  [[nodiscard]] Standing standing_of(const MemoryName& name, const Admitted& admitted) const;
  // The founders, and each later node as an acceptor like the heaviest of them.
  [[nodiscard]] Cluster everybody() const;

  std::map<MemoryName, Memory> memories_;
  std::map<MemoryName, CoordNum> campaigns_;  // The highest that any journal knows of.
  GenesisMap genesis_;
  std::map<NodeId, Admitted> admitted_;  // The last incarnation of each node.
};

}  // namespace synod::migrate
