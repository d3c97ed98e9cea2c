// This node's acceptor: its promise and its accepted entries.
#pragma once

#include <algorithm>
#include <optional>
#include <string>
#include <typeinfo>
#include <variant>
#include <vector>

#include <synod/message.hpp>
#include <synod/record.hpp>
#include <synod/voter.hpp>

#include "protocol/log/learner.hpp"
#include "protocol/reads/lessor.hpp"
#include "protocol/shared/run_table.hpp"
#include "protocol/shared/shared.hpp"

namespace synod::protocol {

// The votes of one process lie between these two.
struct VoteSpan {
  VoteMark lowest;
  VoteMark highest;

  [[nodiscard]] bool contains(const VoteMark& vote) const {
    return lowest <= vote && vote <= highest;
  }
};

// Whether a voter may tell one entry from another. Only then does the node show it each of them.
[[nodiscard]] inline bool discriminates(const Voter& voter) {
  return typeid(voter) != typeid(IndiscriminateVoter);
}

// Invariants (docs/protocol/invariants.md): the promise never falls; nothing is accepted below it;
// accepting raises it (I5); one entry per round and coordination number (I4). The acceptor records
// each vote, and answers once that is durable.
class Acceptor {
 public:
  Acceptor(Shared& shared, const Learner& learner, Voter& voter)
      : shared_(shared), learner_(learner), voter_(voter), lessor_(shared) {}

  struct Promising {
    VoteSections vote;
  };
  using PrepareAnswer = std::variant<Promising, Conflict, Abstention, std::monostate>;
  // Returns no answer (monostate) if the number exceeds Limits::counter_jump_max, or if a master
  // lease bars it. The candidate then asks again.
  [[nodiscard]] PrepareAnswer prepare(const Prepare& prepare);
  // The whole promise for a Prepare, in pages: all accepted and committed entries that it covers.
  // A connection can hold only limited unsent data, so the candidate asks for a few pages at a
  // time.
  [[nodiscard]] std::vector<Promise> pages(const Prepare& prepare, VoteSections vote) const;

  struct Accepting {
    std::vector<Acceptance> accepted;  // Runs with one vote each.
    std::vector<Rejection> rejected;
    std::optional<Conflict> conflict;
    bool too_far = false;   // The acceptor skipped rounds that are too far ahead.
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
  // Those above at_start(), since the start.
  [[nodiscard]] const VoteSpan& votes_cast() const { return cast_; }
  // Covers all votes that the replay found, or knows to be lost.
  [[nodiscard]] const VoteMark& at_start() const { return at_start_; }
  [[nodiscard]] Lessor& lessor() { return lessor_; }
  [[nodiscard]] const Lessor& lessor() const { return lessor_; }
  // The highest counter seen anywhere, promised or not: the next campaign goes above it.
  [[nodiscard]] std::uint64_t counter_seen() const { return counter_seen_; }
  void note_counter(const CoordNum& coord);

  // The run in which this node last accepted `round`, or null.
  [[nodiscard]] const HeldRun* accepted(RoundNum round) const { return accepted_.find(round); }
  // The same, with the rounds after it for which the answer is the same.
  [[nodiscard]] RunTable::Stretch accepted_from(RoundNum round) const {
    return accepted_.from(round);
  }
  // Beyond the highest round in which anything is accepted.
  [[nodiscard]] RoundNum accepted_end() const { return accepted_.end(); }
  // Beyond the highest round in which this node may ever have accepted an entry. Committed rounds
  // count, because a checkpoint drops their acceptances (H17).
  [[nodiscard]] RoundNum votes_end() const { return std::max(accepted_.end(), learner_.end()); }
  [[nodiscard]] std::size_t accepted_count() const { return accepted_.count(); }

  // Applied rounds are settled, so they need no more votes.
  void drop_applied(RoundNum applied) { accepted_.drop_below(applied.next()); }
  void trim_table() { accepted_.trim(); }
  // After installing a snapshot of `round`, keeps the promise and all later acceptances (H4).
  void installed(RoundNum round);
  // Reads a record back.
  void restore(const PromiseRecord& record);
  void restore(const AcceptedRecord& record);
  // Records are lost that may have replaced the acceptances so far.
  void forget_acceptances() { accepted_.drop_from(accepted_.first()); }
  // Charges the unapplied entries to Limits::ahead_bytes_max, as before the restart.
  void end_replay();
  // Records the promise, the longest lease and all remaining acceptances for a checkpoint.
  void write_anew();

 private:
  // What the promise for the number `asked` says about `round`.
  [[nodiscard]] std::optional<PlacedEntry> report_on(RoundNum round, const CoordNum& asked) const;
  [[nodiscard]] bool reasonable(const CoordNum& coord) const;
  [[nodiscard]] bool is_outranked(const CoordNum& coord) const;
  // Whether a master lease bars `coord`. If so, the lessor lets that lease run out.
  [[nodiscard]] bool is_barred(const CoordNum& coord);
  // A proposal, while the acceptor works through it.
  struct Hearing {
    PlacedRun run;
    RoundNum bound_end;
    RoundNum new_from;  // The rounds from here to the present one are accepted, but not kept yet.
    Accepting& result;
  };
  // kOpen: the voter decides. kStop: the acceptor ignores the rest of the run.
  enum class Judged : std::uint8_t { kOpen, kNothingToKeep, kStop };
  struct Judgement {
    Judged judged;
    RoundNum end;  // It holds for the rounds up to this one.
  };
  [[nodiscard]] Judgement judge(const PlacedRun& run, RoundNum from, Accepting& result);
  [[nodiscard]] static Judgement judge_repeat(const PlacedRun& run, const PlacedRun& before,
                                              RoundNum from, RoundNum to, Accepting& result);
  // The end of the rounds from `from` on, up to `to`, for which the limits leave room.
  [[nodiscard]] RoundNum take_room(const PlacedRun& run, RoundNum from, RoundNum to, bool is_free);
  [[nodiscard]] bool take_room(RoundNum round, const Entry& entry);
  void vote_on(Hearing& hearing, RoundNum from, RoundNum to);
  [[nodiscard]] ProposalVote ask_voter(RoundNum round, const CoordNum& coord, const Entry& entry);
  void note_votes(const VoteMark& first, const VoteMark& last);
  // Keeps the new rounds below `from`. The rounds [from, to) are not new.
  void pass_over(Hearing& hearing, RoundNum from, RoundNum to);
  static void add_acceptance(Acceptance&& acceptance, Accepting& result);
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
  AheadBudget reserve_;  // For gaps just above the applied round.
  VoteMark at_start_;
  VoteSpan cast_;

  SYNOD_RECORDED(lessor_, promised_, accepted_, counter_seen_, ahead_, reserve_, at_start_, cast_);
};

}  // namespace synod::protocol
