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

// The node no longer promises or accepts below `coord`, which may be its own campaign's number.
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

// A committed entry that this node's acceptance for the round does not contain (H18).
struct CommittedRecord {
  PlacedEntry placed;
  friend bool operator==(const CommittedRecord&, const CommittedRecord&) = default;
  static auto fields(auto& r) {
    return std::tie("committed", r.placed.round, r.placed.coord, r.placed.entry);
  }
};

// Every round up to `round` is committed. Its entry is in a preceding CommittedRecord if there is
// one, and otherwise in the round's last preceding AcceptedRecord.
struct CommitMarkRecord {
  RoundNum round;
  friend bool operator==(const CommitMarkRecord&, const CommitMarkRecord&) = default;
  static auto fields(auto& r) { return std::tie("mark", r.round); }
};

// The lowest round that this incarnation may vote in, if it was admitted after the genesis.
struct AdmissionRecord {
  RoundNum votes_from;
  friend bool operator==(const AdmissionRecord&, const AdmissionRecord&) = default;
  static auto fields(auto& r) { return std::tie("admission", " from {}", r.votes_from); }
};

// A founder's vote about the genesis map: all that this node promised and accepted in round 0. The
// last one counts, until the map is complete.
struct GenesisVoteRecord {
  CoordNum promised;
  CoordNum accepted_at;  // Zero if the node accepted nothing.
  std::optional<GenesisMap> accepted;
  friend bool operator==(const GenesisVoteRecord&, const GenesisVoteRecord&) = default;
  static auto fields(auto& r) {
    return std::tie("genesis vote", r.promised, ", nothing accepted|, accepted {}", r.accepted_at,
                    r.accepted);
  }
};

// Accompanies the identity of a memory that replaces a damaged one. The node may have lost
// acknowledged data, so it joins the existing cluster and never founds one (H21).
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

// The node may have lost votes, and goes on with this incarnation (ADR 48). The last record counts.
// The IdentityRecord of a checkpoint still names the journal's first one.
struct SuccessorRecord {
  Incarnation incarnation;
  friend bool operator==(const SuccessorRecord&, const SuccessorRecord&) = default;
  static auto fields(auto& r) { return std::tie("successor", r.incarnation); }
};

// The last vote of another node that this one knows of. The last record for a node counts.
struct PeerVoteRecord {
  NodeId node;
  Incarnation incarnation;
  VoteMark last;
  friend bool operator==(const PeerVoteRecord&, const PeerVoteRecord&) = default;
  static auto fields(auto& r) {
    return std::tie("peer vote", " of {}", r.node, r.incarnation, r.last);
  }
};

// The void rounds that the node knows of, ascending, and the attempts to which it has pledged not
// to apply an entry. A round stays void; of the pledges, those of the last record count.
struct SkipRecord {
  std::vector<RoundNum> voids;
  std::vector<SkipAttempt> pledges;
  friend bool operator==(const SkipRecord&, const SkipRecord&) = default;
  static auto fields(auto& r) {
    return std::tie("skips", " void {}", r.voids, " pledged {}", r.pledges);
  }
};

struct RecordKinds {
  using List =
      std::variant<IdentityRecord, GenesisRecord, PromiseRecord, AcceptedRecord, CommittedRecord,
                   CommitMarkRecord, AdmissionRecord, GenesisVoteRecord, ReplacementRecord,
                   LeaseRecord, SuccessorRecord, PeerVoteRecord, SkipRecord>;
};
using Record = OneOf<RecordKinds>;

// The next records of a start, in the order in which they were written.
struct RecordPart {
  std::vector<Record> records;
  bool follows_hole = false;  // Records before these are lost. Requires: there is a KnownLoss.
  bool is_last = false;
  SYNOD_PRINTED(records, follows_hole, is_last);
};

// What a damaged memory has lost: only entries, which the node can fetch again (ADR 49). The
// records that remain must restore the genesis, the promise and all else that holds no entry.
struct KnownLoss {
  RoundNum snapshot;    // The records need a snapshot of this round, and it is gone. 0: it is not.
  RoundNum last_round;  // No record in a hole concerns a higher round.
  SYNOD_PRINTED(snapshot, last_round);
};

// How many bytes the record takes in a journal.
[[nodiscard]] std::size_t size_of(const Record& record);

namespace printing {
[[nodiscard]] std::string described(const Record& record);
}
template <KindOrOneOf<RecordKinds> Printed>
void print_value(printing::Printer& printer, const Printed& value) {
  printer.put(printing::described(Record(value)));
}

}  // namespace synod
