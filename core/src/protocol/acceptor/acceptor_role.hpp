// This node as an acceptor: it decides which requests get a vote, records the votes, and answers.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <typeinfo>
#include <utility>
#include <variant>
#include <vector>

#include <synod/message.hpp>
#include <synod/record.hpp>
#include <synod/voter.hpp>

#include "base/fifo.hpp"
#include "protocol/acceptor/promise_sender.hpp"
#include "protocol/log/learner.hpp"
#include "protocol/paxos/acceptor.hpp"
#include "protocol/reads/lessor.hpp"
#include "protocol/shared/electorates.hpp"
#include "protocol/shared/shared.hpp"

namespace synod::protocol {

using paxos::Ballot;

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

// The nodes that get this node's acceptance of `propose`. Requires: `buffer` is empty.
[[nodiscard]] std::vector<NodeId> recipients_of(const Propose& propose,
                                                const ReplicaOptions& options,
                                                std::vector<NodeId> buffer = {});

// paxos::Acceptor says which votes are forbidden. This class adds the reasons to withhold one that
// is allowed: the user's voter, a master lease, and the limits on memory. It also sees to it that
// no vote leaves the node, or counts at the node, before its record is durable (H11).
//
// Voting and answering are two calls, so that a leader can step down between them.
class AcceptorRole {
 public:
  AcceptorRole(Shared& shared, const Learner& learner, Peers& peers, Voter& voter)
      : shared_(shared),
        learner_(learner),
        voter_(voter),
        lessor_(shared),
        sender_(shared, peers) {}

  // --- Phase 1b.
  struct Promising {
    VoteSections vote;
    bool is_repeated = false;  // The node had promised this ballot before.
  };
  // There is no answer (monostate) if the ballot exceeds Limits::counter_jump_max, or if a master
  // lease bars it. The candidate then asks again.
  using PrepareAnswer = std::variant<Promising, Conflict, Abstention, std::monostate>;
  [[nodiscard]] PrepareAnswer prepare(const Prepare& prepare);
  // Returns false if the pages of a promise must wait for the candidate's next echo.
  [[nodiscard]] bool answer(const Prepare& prepare, PrepareAnswer answer);
  // The whole promise for a Prepare, in pages: all accepted and settled entries that it covers.
  [[nodiscard]] std::vector<Promise> pages(const Prepare& prepare, VoteSections vote) const;
  // Grants a master lease, unless a higher ballot was promised. The grant is also a promise.
  void grant(const LeaseRequest& request);

  // --- Phase 2b.
  struct Accepting {
    std::vector<Acceptance> accepted;  // Runs with one vote each.
    std::vector<Rejection> rejected;
    std::optional<Conflict> conflict;
    bool too_far = false;   // The acceptor skipped rounds that are too far ahead.
    std::string violation;  // Not empty: the proposer contradicts itself.
  };
  // Votes on `entries` for the rounds from `first` on. The first `bound` of them may be chosen
  // already, so the voter cannot refuse them.
  [[nodiscard]] Accepting accept(const Ballot& ballot, RoundNum first, const EntryRun& entries,
                                 std::uint32_t bound = 0);
  // `listens` says whether this node counts the acceptances itself, beside the leader.
  void answer(const Propose& propose, Accepting&& answer, const Electorates& electorates,
              bool listens);

  // --- The votes that this node counts itself. They too must wait for their records.
  using OwnVote = std::variant<Promise, Acceptance>;
  void hold(OwnVote&& vote) { held_.push_back({shared_.outbox.sequence(), std::move(vote)}); }
  // The oldest held vote, if it counts when the records up to `sequence` are durable.
  [[nodiscard]] std::optional<OwnVote> take_durable(std::uint64_t sequence);

  // --- Ballots.
  [[nodiscard]] Ballot promised() const { return rules_.promised(); }
  // Remembers a ballot that some node has used, whether this node has promised it or not.
  void note_counter(const Ballot& ballot);
  // A ballot for this node's next campaign, above all that it has promised or seen.
  [[nodiscard]] Ballot next_ballot() const;
  // The votes above at_start() that this process has cast.
  [[nodiscard]] const VoteSpan& votes_cast() const { return cast_; }
  // Covers all votes that the replay found, or knows to be lost.
  [[nodiscard]] const VoteMark& at_start() const { return at_start_; }
  [[nodiscard]] Lessor& lessor() { return lessor_; }
  [[nodiscard]] const Lessor& lessor() const { return lessor_; }
  [[nodiscard]] PromiseSender& promise_sender() { return sender_; }
  [[nodiscard]] const PromiseSender& promise_sender() const { return sender_; }

  // --- Acceptances.
  // The run in which this node last accepted `round`, or null.
  [[nodiscard]] const HeldRun* accepted(RoundNum round) const {
    return rules_.accepted().find(round);
  }
  // The run in which this node last accepted `round`, or none, and the round at which that changes.
  [[nodiscard]] RunTable::Stretch accepted_from(RoundNum round) const {
    return rules_.accepted().from(round);
  }
  // Beyond the highest round in which anything is accepted.
  [[nodiscard]] RoundNum accepted_end() const { return rules_.accepted().end(); }
  // Beyond the highest round in which this node may ever have accepted an entry. Settled rounds
  // count, because a checkpoint drops their acceptances (H17).
  [[nodiscard]] RoundNum votes_end() const { return std::max(accepted_end(), learner_.end()); }
  // Applied rounds are settled, so they need no more votes.
  void drop_applied(RoundNum applied) { rules_.forget_below(applied.next()); }
  void trim_table() { rules_.trim(); }
  // After installing a snapshot of `round`, keeps the promise and all later acceptances (H4).
  void installed(RoundNum round);

  // --- The journal.
  void restore(const PromiseRecord& record) { rules_.restore(record); }
  void restore(const AcceptedRecord& record) { rules_.restore(record); }
  // Records are lost that may have replaced the acceptances so far.
  void forget_acceptances() { rules_.forget_acceptances(); }
  // Charges the unapplied entries to Limits::ahead_bytes_max, as before the restart.
  void end_replay();
  // Records the promise, the longest lease and all remaining acceptances for a checkpoint.
  void write_anew();

 private:
  // A proposal, while the acceptor works through its rounds.
  struct Hearing {
    PlacedRun run;
    RoundNum bound_end;
    RoundNum unrecorded_from;  // The rounds from here to the present one have got a yes.
    Accepting& result;
  };
  enum class Judged : std::uint8_t {
    kNew,       // The voter decides.
    kAnswered,  // The rounds are settled, or were accepted at this ballot before.
    kStop,      // The acceptor ignores the rest of the run.
  };
  struct Judgement {
    Judged judged;
    RoundNum end;  // The judgement holds for the rounds below this one.
  };
  struct HeldVote {
    std::uint64_t sequence;
    OwnVote vote;
  };

  [[nodiscard]] bool is_reasonable(const Ballot& ballot) const;
  // Whether a master lease bars `ballot`. If so, the lessor lets that lease run out.
  [[nodiscard]] bool is_barred(const Ballot& ballot);
  [[nodiscard]] Conflict conflict_with(const Ballot& ballot, RoundNum round) const;
  void note_votes(const VoteMark& first, const VoteMark& last);
  [[nodiscard]] std::optional<PlacedEntry> report_on(RoundNum round, const Ballot& asked) const;
  [[nodiscard]] Judgement judge(Hearing& hearing, RoundNum from);
  [[nodiscard]] static Judgement judge_repeat(Hearing& hearing, const PlacedRun& before,
                                              RoundNum from, RoundNum to);
  [[nodiscard]] RoundNum take_room(const PlacedRun& run, RoundNum from, RoundNum to, bool is_free);
  [[nodiscard]] bool take_room(RoundNum round, const Entry& entry);
  void ask_voter(Hearing& hearing, RoundNum from, RoundNum to);
  void accept_and_record(Hearing& hearing, RoundNum end);

  Shared& shared_;
  const Learner& learner_;
  Voter& voter_;
  paxos::Acceptor rules_;
  Lessor lessor_;
  PromiseSender sender_;
  Fifo<HeldVote> held_;
  std::uint64_t counter_seen_ = 0;  // The highest counter of any ballot that note_counter() got.
  AheadBudget ahead_;
  AheadBudget reserve_;  // For gaps just above the applied round.
  VoteMark at_start_;
  VoteSpan cast_;

  SYNOD_RECORDED(rules_, lessor_, sender_, held_, counter_seen_, ahead_, reserve_, at_start_,
                 cast_);
};

}  // namespace synod::protocol
