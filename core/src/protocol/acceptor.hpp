// What this node promised and accepted: the memory that quorums are made of.
#pragma once

#include <optional>
#include <string>
#include <variant>
#include <vector>

#include <synod/message.hpp>
#include <synod/record.hpp>
#include <synod/voter.hpp>

#include "protocol/learner.hpp"
#include "protocol/lessor.hpp"
#include "protocol/run_table.hpp"
#include "protocol/shared.hpp"

namespace synod::protocol {

// Invariants (docs/protocol.md): the promise never falls (1); nothing is accepted below it (2);
// accepting raises it (3); one entry per round and coordination number (5). Every "yes" is a
// record, and its answer leaves after it.
class Acceptor {
 public:
  Acceptor(Shared& shared, const Learner& learner, Voter& voter)
      : shared_(shared), learner_(learner), voter_(voter), lessor_(shared) {}

  struct Promising {
    VoteSections vote;
  };
  using PrepareAnswer = std::variant<Promising, Conflict, Abstention, std::monostate>;
  // Nothing (monostate) where the number is out of all reason (Limits::counter_jump_max), or a
  // master lease bars it: the candidate asks again.
  [[nodiscard]] PrepareAnswer prepare(const Prepare& prepare);
  // The whole promise for a Prepare, in pages: everything accepted from its round on. A connection
  // can hold only so much that is not sent yet, so the candidate asks for a few pages at a time.
  [[nodiscard]] std::vector<Promise> pages(const Prepare& prepare, VoteSections vote) const;

  struct Accepting {
    std::vector<Acceptance> accepted;  // Runs with one vote each.
    std::vector<Rejection> rejected;
    std::optional<Conflict> conflict;
    bool too_far = false;   // Rounds above what it may accept ahead were passed over.
    std::string violation;  // Not empty: the proposer contradicts itself.
  };
  // Requires: `entries` are those of rounds first, first+1, … The first `bound` of them may be
  // settled.
  [[nodiscard]] Accepting accept(const CoordNum& coord, RoundNum first, const EntryRun& entries,
                                 std::uint32_t bound = 0);

  // Grants a master lease, unless a higher number was promised. Like accepting, it raises the
  // promise.
  void grant(const LeaseRequest& request);

  [[nodiscard]] CoordNum promised() const { return promised_; }
  [[nodiscard]] Lessor& lessor() { return lessor_; }
  [[nodiscard]] const Lessor& lessor() const { return lessor_; }
  // The highest counter seen anywhere, promised or not: the next campaign goes above it.
  [[nodiscard]] std::uint64_t counter_seen() const { return counter_seen_; }
  void note_counter(const CoordNum& coord);

  // The run in which this node last accepted `round`, or null.
  [[nodiscard]] const HeldRun* accepted(RoundNum round) const { return accepted_.find(round); }
  // Beyond the highest round in which anything is accepted.
  [[nodiscard]] RoundNum accepted_end() const { return accepted_.end(); }
  [[nodiscard]] std::size_t accepted_count() const { return accepted_.count(); }

  // What is settled and applied needs no vote any more.
  void drop_applied(RoundNum applied) { accepted_.drop_below(applied.next()); }
  // A snapshot of `round` was installed: what was accepted above it stays, and so does the promise
  // (H4).
  void installed(RoundNum round);
  // Reads a record back.
  void restore(const PromiseRecord& record);
  void restore(const AcceptedRecord& record);
  // What is still not applied counts against Limits::ahead_bytes_max, as it did before the restart.
  void end_replay();
  // What a checkpoint needs of it: the promise, the longest lease, and every acceptance that is
  // left.
  void write_anew();

 private:
  [[nodiscard]] bool reasonable(const CoordNum& coord) const;
  [[nodiscard]] bool is_outranked(const CoordNum& coord) const;
  // By a master lease, which the lessor then lets run out.
  [[nodiscard]] bool is_barred(const CoordNum& coord);
  [[nodiscard]] ProposalVote ask_voter(RoundNum round, const CoordNum& coord, const Entry& entry);
  // kNew: the acceptor must remember the entry. kStop: it ignores the rest of the run.
  enum class Judged { kNew, kNothingToKeep, kStop };
  void keep(const PlacedRun& run, RoundNum from, RoundNum to);
  [[nodiscard]] Judged judge(const CoordNum& coord, RoundNum round, const Entry& entry,
                             bool is_bound, Accepting& result);
  void add_acceptance(const CoordNum& coord, RoundNum round, VoteSections&& vote,
                      Accepting& result) const;
  [[nodiscard]] Conflict conflict_with(CoordNum coord, RoundNum round) const;

  Shared& shared_;
  const Learner& learner_;
  Voter& voter_;
  Lessor lessor_;

  // Durable, as records.
  CoordNum promised_;
  RunTable accepted_;

  // Volatile.
  std::uint64_t counter_seen_ = 0;
  AheadBudget ahead_;
};

}  // namespace synod::protocol
