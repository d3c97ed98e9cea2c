// The acceptor of Paxos: its promise, and the entries that it has accepted. ballot.hpp has the
// terms.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include <synod/detail/recorded.hpp>
#include <synod/entry.hpp>
#include <synod/record.hpp>

#include "protocol/paxos/ballot.hpp"
#include "protocol/shared/run_table.hpp"

namespace synod::protocol::paxos {

// One promise holds for all rounds. It never falls, and no acceptance is above it. For each round,
// the acceptor keeps only the acceptance with the highest ballot, which is also the last one.
//
// Each vote returns a record. The vote may be told to a proposer only when that record is durable.
// Otherwise a crash could undo a vote that a quorum has already counted.
class Acceptor {
 public:
  [[nodiscard]] const Ballot& promised() const { return promised_; }
  // The last acceptance of each round that is not forgotten.
  [[nodiscard]] const RunTable& accepted() const { return accepted_; }

  // Whether the acceptor must refuse a Prepare or a Propose at `ballot`. That is its only duty: it
  // may ignore any request, which can delay a choice but never change one.
  [[nodiscard]] bool refuses(const Ballot& ballot) const;

  // Phase 1b: promises to refuse every ballot below this one. Requires: !refuses(ballot).
  [[nodiscard]] PromiseRecord promise(const Ballot& ballot);
  // What a promise must tell about `round`: the last accepted entry and its ballot, if there is
  // one.
  [[nodiscard]] std::optional<PlacedEntry> report(RoundNum round) const;

  // Phase 2b: accepts all entries of `run` at its ballot. Requires: !refuses(run.coord). `sequence`
  // is the caller's number for the record, which accepted() shows beside the entries.
  [[nodiscard]] AcceptedRecord accept(PlacedRun run, std::uint64_t sequence);

  // Forgets the acceptances below `round`. Requires: those rounds are settled at this node. Later
  // promises must then say that they do not speak for them (Promise::speaks_from), because an empty
  // report would claim that nothing was accepted.
  void forget_below(RoundNum round);

  // After a restart, the acceptor gets its records back in the order in which it returned them.
  void restore(const PromiseRecord& record);
  void restore(const AcceptedRecord& record);
  // Call it where the replay finds that records are missing from the journal, because those may
  // have replaced the acceptances so far. The journal notes its promise and its highest round in a
  // second place, so the node still knows both. It must not vote until each round up to that one is
  // settled here, or accepted again.
  void forget_acceptances() { accepted_.drop_from(accepted_.first()); }
  // Returns new records for all acceptances, which take the new `sequence`. Together with a record
  // of the promise, they replace all earlier records.
  [[nodiscard]] std::vector<AcceptedRecord> renew_records(std::uint64_t sequence);
  // Gives back memory that earlier acceptances needed.
  void trim() { accepted_.trim(); }

 private:
  Ballot promised_;
  RunTable accepted_;

  SYNOD_RECORDED(promised_, accepted_);
};

}  // namespace synod::protocol::paxos
