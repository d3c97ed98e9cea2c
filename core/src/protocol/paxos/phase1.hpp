// Phase 1 at the proposer: who has promised its ballot, and which entries it must propose again.
// ballot.hpp has the terms.
#pragma once

#include <vector>

#include <synod/detail/recorded.hpp>
#include <synod/message.hpp>

#include "protocol/paxos/ballot.hpp"
#include "protocol/shared/electorate.hpp"
#include "protocol/shared/round_ring.hpp"

namespace synod::protocol::paxos {

// What a proposer has heard from one acceptor. A long promise comes in several pages.
struct Promiser {
  NodeId id;
  Incarnation incarnation;
  // The promise reports from this round on. That is the round of the Prepare, or a later one if the
  // acceptor has settled the rounds between.
  RoundNum speaks_from;
  // Each Prepare names a first round. This is the highest one among those that it has answered.
  // Phase1::promises() needs it to tell whether an unsure promise counts.
  RoundNum asked_for;
  bool is_whole = false;  // All pages of one answer have come.
};

// One phase 1 serves all rounds from first() on (section 3), so a leader needs only phase 2 for
// each new entry. The proposer begins with the lowest round that is not settled at its node, and
// wins with the promises of a quorum of that round's electorate. It keeps this object while it
// leads, because a later round may have another electorate, whose promises it then needs too.
class Phase1 {
 public:
  Phase1() = default;
  Phase1(const Ballot& ballot, RoundNum first) : ballot_(ballot), first_(first), reports_(first) {}

  [[nodiscard]] const Ballot& ballot() const { return ballot_; }
  // The lowest round that may be proposed, because all lower ones are settled at some node. It
  // rises once, with the win, if acceptors have settled more rounds than the proposer's node.
  [[nodiscard]] RoundNum first() const { return first_; }
  [[nodiscard]] bool is_won() const { return is_won_; }

  // --- Collecting promises, before and after the win.

  // Phase 1a: the request for promises from `round` on. It may be sent to any node, and repeated,
  // once the proposer's own promise is durable.
  [[nodiscard]] Prepare prepare(RoundNum round) const { return {round, ballot_}; }
  // Takes the reports in one page of a promise. `from` describes the acceptor's answer, with this
  // page included. Returns false if two reports have different entries for one round and ballot.
  // Some node has then broken the rules, and this one must stop.
  [[nodiscard]] bool take(const Promiser& from, const Promise& page);
  // What that acceptor has answered so far, or null.
  [[nodiscard]] const Promiser* promiser_of(NodeId id) const;
  [[nodiscard]] bool has_promise_of(NodeId id) const;
  // The acceptors of `electorate` whose promises count for `round`.
  [[nodiscard]] Votes promises(const Electorate& electorate, RoundNum round) const;
  // Whether a quorum has promised for `round`, whose electorate this is. Only then may the round be
  // proposed.
  [[nodiscard]] bool covers(const Electorate& electorate, RoundNum round,
                            const Assurances& assurances) const;
  // The first round for which all whole promises speak, which is where they can all be counted.
  [[nodiscard]] RoundNum spoken_for_from() const;
  // An acceptor that has settled all rounds below spoken_for_from(), or 0 if none has said so.
  [[nodiscard]] NodeId furthest() const;
  // Begins the lead, and raises first() above the rounds that some acceptor has called settled.
  // Requires: covers(electorate, spoken_for_from(), assurances).
  void win(const Electorate& electorate, const Assurances& assurances);

  // --- What the promises demand of phase 2.

  // The entry that must be proposed in `round`, because it may be chosen already. Null if no
  // promise has reported one. If covers() holds for the round, no lower ballot can then choose an
  // entry there, and any entry will do.
  [[nodiscard]] const Entry* bound_entry(RoundNum round) const;
  // Whether `run` has the bound entry in each of its rounds that has one.
  [[nodiscard]] bool allows(const PlacedRun& run) const;
  // No round from this one on has a bound entry.
  [[nodiscard]] RoundNum bound_end() const { return reports_.end(); }
  // Drops the reports below `round`, and ignores later ones for those rounds. Requires: each of
  // those rounds is settled, or has been proposed at this ballot, so a quorum has reported on it.
  void forget_below(RoundNum round);
  // The lowest round whose reports are not forgotten.
  [[nodiscard]] RoundNum reports_from() const { return reports_.first(); }
  // Whether the promises prove that no lower ballot has chosen, or will choose, an entry in
  // `round`. A leader that also knows that no higher ballot can win may then answer a read by
  // itself. Requires: the round is not settled at this node, because the reports for such a round
  // may have been ignored.
  [[nodiscard]] bool finds_free(const Electorate& electorate, RoundNum round,
                                const Assurances& assurances) const;

 private:
  struct Report {
    Ballot ballot;
    Entry entry;
  };

  [[nodiscard]] bool merge(const PlacedEntry& report);

  Ballot ballot_;
  RoundNum first_;
  bool is_won_ = false;
  // For each acceptor, its latest answer, or the first whole one of the incarnation that spoke
  // last.
  std::vector<Promiser> promisers_;
  RoundRing<Report> reports_;  // For each round, the report with the highest ballot.
  RoundNum last_reported_;     // The highest round with a report, forgotten or not.

  SYNOD_RECORDED(ballot_, first_, is_won_, promisers_, reports_, last_reported_);
};

}  // namespace synod::protocol::paxos
