// Phase 2 at the proposer: the entries that it has proposed, and when one of them is chosen.
// ballot.hpp has the terms.
#pragma once

#include <algorithm>
#include <cstddef>
#include <span>
#include <utility>

#include <synod/detail/check.hpp>
#include <synod/detail/recorded.hpp>
#include <synod/message.hpp>

#include "base/fifo.hpp"
#include "protocol/paxos/phase1.hpp"
#include "protocol/shared/electorate.hpp"

namespace synod::protocol::paxos {

// Whether a leader's promises cover the rounds that it proposes, which it asks in ascending order.
// Phase1::covers() alone cannot tell: it turns false when an acceptor's next incarnation answers,
// although the earlier promise still binds. It also goes through all promises each time.
class Coverage {
 public:
  // Whether `round` may be proposed, and with it the later rounds of its electorate.
  [[nodiscard]] bool holds(const Phase1& phase1, const ElectoratePtr& electorate, RoundNum round,
                           const Assurances& assurances) const {
    return lasts_for(electorate) || phase1.covers(*electorate, round, assurances);
  }
  // Remembers the electorate if its promises suffice without assurances. Those can lapse: a node
  // that seemed lost comes back with its journal, and its votes.
  void note(const Phase1& phase1, const ElectoratePtr& electorate, RoundNum round) {
    if (phase1.covers(*electorate, round, {})) lasting_ = electorate;
  }
  [[nodiscard]] bool lasts_for(const ElectoratePtr& electorate) const {
    return lasting_ == electorate;
  }

 private:
  ElectoratePtr lasting_;

  SYNOD_RECORDED(lasting_);
};

// Holds the proposals of one ballot, by ascending round. Acceptors nearly always answer for a whole
// run, so the votes are counted once for each run. An answer for a part of a run splits it.
//
// Each proposal carries the caller's `Notes`, such as the time at which it was sent. This class
// never reads them, and gives a copy to both parts of a proposal that splits.
template <class Notes>
class Phase2 {
 public:
  // A run whose rounds all have the same electorate and the same votes.
  class Proposal {
   public:
    [[nodiscard]] const PlacedRun& run() const { return run_; }
    [[nodiscard]] const ElectoratePtr& electorate() const { return electorate_; }
    [[nodiscard]] const Votes& accepted_by() const { return accepted_by_; }
    // A proposal is open until it is chosen, or the node has learned otherwise what is chosen.
    [[nodiscard]] bool is_open() const { return is_open_; }
    [[nodiscard]] Notes& notes() { return notes_; }
    [[nodiscard]] const Notes& notes() const { return notes_; }

   private:
    friend class Phase2;

    PlacedRun run_;
    ElectoratePtr electorate_;
    Votes accepted_by_;
    bool is_open_ = true;
    Notes notes_;

    SYNOD_RECORDED(run_, electorate_, accepted_by_, is_open_, notes_);
  };

  Phase2() = default;
  explicit Phase2(const Phase1& phase1) : ballot_(phase1.ballot()), end_(phase1.first()) {}

  // Phase 2a: notes `run` as proposed, which the caller may then send to the acceptors as often as
  // it likes. Requires: all its rounds have this electorate.
  void propose(const Phase1& phase1, const Coverage& coverage, const Assurances& assurances,
               const PlacedRun& run, const ElectoratePtr& electorate, Notes notes) {
    SYNOD_CHECK(phase1.is_won(), "phase 1 comes first");
    SYNOD_CHECK(phase1.ballot() == ballot_, "both phases have one ballot");
    SYNOD_CHECK(run.coord == ballot_, "a proposal has the leader's ballot");
    SYNOD_CHECK(!run.entries.empty(), "a proposal has an entry");
    // With two entries at one ballot, a later proposer could not tell which may be chosen.
    SYNOD_CHECK(run.first >= end_, "a ballot proposes each round at most once");
    // A promise speaks for all rounds from some round on, so the first one stands for the run.
    SYNOD_CHECK(coverage.holds(phase1, electorate, run.first, assurances),
                "the promises cover these rounds");
    SYNOD_CHECK(phase1.allows(run), "an entry that may be chosen already must be proposed again");
    end_ = run.end();
    rounds_ += run.entries.size();
    open_rounds_ += run.entries.size();
    Proposal proposal;
    proposal.run_ = run;
    proposal.electorate_ = electorate;
    proposal.notes_ = std::move(notes);
    proposals_.push_back(std::move(proposal));
  }

  // Counts an acceptance, and calls `on_chosen(proposal)` for each proposal that is now chosen. The
  // leader is the distinguished learner of section 2.3.
  template <class OnChosen>
  void count(NodeId from, Incarnation incarnation, const Acceptance& acceptance,
             const Assurances& assurances, OnChosen on_chosen) {
    // An acceptance at another ballot may be of another entry.
    if (acceptance.coord != ballot_) return;
    const RoundNum end = acceptance.first.plus(acceptance.count);
    if (proposals_.empty() || proposals_.front().run_.first >= end) return;
    for (Proposal& proposal : exactly(acceptance.first, end)) {
      // The votes are a set of acceptors, because the network can repeat a message. A proposal is
      // made after its electorate is known, so no incarnation before the named one can accept it.
      const Electorate& electorate = *proposal.electorate_;
      proposal.accepted_by_ |= electorate.vote_of(from, incarnation);
      if (!proposal.is_open_ || !electorate.chooses(proposal.accepted_by_, assurances)) continue;
      close(proposal);
      on_chosen(proposal);
    }
  }

  // The node has learned the chosen entries of the rounds [first, end), which may differ from those
  // proposed here. Calls `on_closed(proposal)` for each of these proposals that was still open.
  template <class OnClosed>
  void settle(RoundNum first, RoundNum end, OnClosed on_closed) {
    for (Proposal& proposal : exactly(first, end)) {
      if (!proposal.is_open_) continue;
      close(proposal);
      on_closed(proposal);
    }
  }

  // Forgets the proposals below `round`. Requires: none of them is open.
  void forget_below(RoundNum round) {
    for (std::size_t left = split_at(round); left > 0; --left) {
      rounds_ -= proposals_.front().run_.entries.size();
      proposals_.pop_front();
    }
  }

  // Every function above, and exactly(), invalidates these spans.
  [[nodiscard]] std::span<Proposal> all() { return {proposals_.begin(), proposals_.end()}; }
  [[nodiscard]] std::span<const Proposal> all() const {
    return {proposals_.begin(), proposals_.end()};
  }
  // The proposals for the rounds [first, end), after splitting those that reach beyond them.
  [[nodiscard]] std::span<Proposal> exactly(RoundNum first, RoundNum end) {
    const std::size_t lower = split_at(first);
    const std::size_t upper = split_at(std::max(first, end));
    return all().subspan(lower, upper - lower);
  }
  // The proposal for `round`, or null.
  [[nodiscard]] const Proposal* find(RoundNum round) const {
    const Proposal* const found = proposals_.begin() + count_below(round);
    return found != proposals_.end() && found->run_.first <= round ? found : nullptr;
  }
  // The number of rounds in all proposals, and in the open ones.
  [[nodiscard]] std::size_t rounds() const { return rounds_; }
  [[nodiscard]] std::size_t open_rounds() const { return open_rounds_; }

 private:
  void close(Proposal& proposal) {
    SYNOD_CHECK(open_rounds_ >= proposal.run_.entries.size(), "a proposal is closed once");
    proposal.is_open_ = false;
    open_rounds_ -= proposal.run_.entries.size();
  }

  // The number of proposals that lie wholly below `round`. Most answers are for the oldest one.
  [[nodiscard]] std::size_t count_below(RoundNum round) const {
    const auto is_below = [round](const Proposal& each) { return each.run_.end() <= round; };
    if (proposals_.empty() || !is_below(proposals_.front())) return 0;
    return std::ranges::partition_point(proposals_, is_below) - proposals_.begin();
  }

  // Splits the proposal that has both `round` and the round before it, if there is one. Returns the
  // number of proposals that then lie below `round`.
  std::size_t split_at(RoundNum round) {
    const std::size_t place = count_below(round);
    if (place == proposals_.size() || proposals_[place].run_.first >= round) return place;
    split(place, round);
    return place + 1;
  }
  [[gnu::noinline]] void split(std::size_t place, RoundNum round) {
    Proposal& upper = all()[place];
    Proposal lower = upper;
    lower.run_ = upper.run_.part(upper.run_.first, round);
    upper.run_ = upper.run_.part(round, upper.run_.end());
    proposals_.insert(place, std::move(lower));
  }

  Ballot ballot_;
  RoundNum end_;  // No round from this one on has been proposed at this ballot.
  Fifo<Proposal> proposals_;
  std::size_t rounds_ = 0;
  std::size_t open_rounds_ = 0;

  SYNOD_RECORDED(ballot_, end_, proposals_, rounds_, open_rounds_);
};

}  // namespace synod::protocol::paxos
