// File: record.hpp
//
// What a node remembers across a crash. Records are written in the order in which they are handed
// out, and read back in that order. Each lists its fields once (synod/fields.hpp);
// docs/formats/journal.md shows them in bytes.
#pragma once

#include <optional>
#include <tuple>
#include <variant>
#include <vector>

#include <synod/cluster.hpp>
#include <synod/detail/one_of.hpp>
#include <synod/entry.hpp>
#include <synod/types.hpp>

namespace synod {

// The first record of an empty journal: which memory this is.
struct IdentityRecord {
  Incarnation incarnation;
  friend bool operator==(const IdentityRecord&, const IdentityRecord&) = default;
  static auto fields(auto& r) { return std::tie("identity", r.incarnation); }
};

// The genesis map, once it is complete.
struct GenesisRecord {
  GenesisMap map;
  friend bool operator==(const GenesisRecord&, const GenesisRecord&) = default;
  static auto fields(auto& r) { return std::tie("genesis", r.map); }
};

// Nothing below `coord` is promised or accepted from here on; also a node's own campaign.
struct PromiseRecord {
  CoordNum coord;
  friend bool operator==(const PromiseRecord&, const PromiseRecord&) = default;
  static auto fields(auto& r) { return std::tie("promise", r.coord); }
};

// The acceptance of a run of rounds. It raises the promise to the run's number.
struct AcceptedRecord {
  PlacedRun run;
  friend bool operator==(const AcceptedRecord&, const AcceptedRecord&) = default;
  static auto fields(auto& r) {
    return std::tie("accepted", r.run.first, r.run.coord, r.run.entries);
  }
};

// A committed entry that is not what the acceptance of its round holds (H18).
struct CommittedRecord {
  PlacedEntry placed;
  friend bool operator==(const CommittedRecord&, const CommittedRecord&) = default;
  static auto fields(auto& r) {
    return std::tie("committed", r.placed.round, r.placed.coord, r.placed.entry);
  }
};

// Every round up to `round` is committed, with the entry of its CommittedRecord where there is one
// among the records before, else of its last AcceptedRecord among them.
struct CommitMarkRecord {
  RoundNum round;
  friend bool operator==(const CommitMarkRecord&, const CommitMarkRecord&) = default;
  static auto fields(auto& r) { return std::tie("mark", r.round); }
};

// The lowest round that this incarnation may vote in, where it was admitted after the genesis.
struct AdmissionRecord {
  RoundNum votes_from;
  friend bool operator==(const AdmissionRecord&, const AdmissionRecord&) = default;
  static auto fields(auto& r) { return std::tie("admission", " from {}", r.votes_from); }
};

// A founder's vote about the genesis map: all that this node promised and accepted in round 0. The
// last one counts, until the map is complete.
struct GenesisVoteRecord {
  CoordNum promised;
  CoordNum accepted_at;  // Zero, where nothing was accepted.
  std::optional<GenesisMap> accepted;
  friend bool operator==(const GenesisVoteRecord&, const GenesisVoteRecord&) = default;
  static auto fields(auto& r) {
    return std::tie("genesis vote", r.promised, ", nothing accepted|, accepted {}", r.accepted_at,
                    r.accepted);
  }
};

// Written with the identity of a memory that takes the place of a damaged one. Something that was
// acknowledged may be lost, so it founds no cluster: it learns of the one that there is (H21).
struct ReplacementRecord {
  friend bool operator==(const ReplacementRecord&, const ReplacementRecord&) = default;
  static auto fields(auto& /*r*/) { return std::tie("replacement"); }
};

// The longest master lease that this memory may have granted lately. After a restart the node keeps
// its promise for this long (H10). The last record counts.
struct LeaseRecord {
  Duration longest = Duration::zero();
  friend bool operator==(const LeaseRecord&, const LeaseRecord&) = default;
  static auto fields(auto& r) { return std::tie("lease", " of {}", r.longest); }
};

struct RecordKinds {
  using List = std::variant<IdentityRecord, GenesisRecord, PromiseRecord, AcceptedRecord,
                            CommittedRecord, CommitMarkRecord, AdmissionRecord, GenesisVoteRecord,
                            ReplacementRecord, LeaseRecord>;
};
using Record = OneOf<RecordKinds>;

// How many bytes the record takes in a journal.
[[nodiscard]] std::size_t size_of(const Record& record);

}  // namespace synod
