// The real paxos::Phase2 of one ballot, which counts the acceptances of its proposals.
#pragma once

#include <string>
#include <variant>

#include "protocol/paxos/phase1.hpp"
#include "protocol/paxos/phase2.hpp"
#include "steps.hpp"

namespace synod::paxos_search {

// Counting reads nothing of phase 1, and changes no proposal. So the search keeps it apart from the
// Proposer, and need not combine each order of the acceptances with each order of the promises.
class Counter {
 public:
  // The ballot's Proposer has proposed this.
  struct Note {
    PlacedRun run;
  };
  struct OnAcceptance {
    NodeId from;
    Incarnation incarnation;
    Acceptance acceptance;
  };
  // The node learns from another one what is chosen in `round`.
  struct Settle {
    RoundNum round;
  };
  // The node forgets its first proposal, if that is closed.
  struct Forget {};
  using Input = std::variant<Note, OnAcceptance, Settle, Forget>;

  struct Output {
    Entries chosen = {};  // All that Phase2 has reported so far.
    std::size_t proposals = 0;
  };

  // Phase2::propose() wants a won phase 1. This one binds no round, and the Proposer has already
  // shown each proposal to a Phase2 together with the true one.
  Counter(const Instance& instance, std::size_t ballot)
      : instance_(instance), phase1_(instance.ballots[ballot], round_at(0)) {
    take_promises(round_at(0));
    phase1_.win(*instance.electorate(round_at(0)), {});
    phase2_ = Phase2(phase1_);
  }

  Output step(const Input& input) {
    std::visit([this](const auto& each) { on(each); }, input);
    return {chosen_, phase2_.all().size()};
  }

  [[nodiscard]] std::string fingerprint() const { return fingerprint_of(phase2_, next_, chosen_); }

 private:
  using Phase2 = paxos::Phase2<std::monostate>;

  void take_promises(RoundNum round) {
    const protocol::Electorate& electorate = *instance_.electorate(round);
    Promise page;
    page.coord = phase1_.ballot();
    for (const NodeId id : electorate.acceptors()) {
      (void)phase1_.take({id, electorate.incarnation_of(id), round_at(0), round, true}, page);
    }
  }

  void on(const Note& note) {
    if (note.run.first < next_) return;
    take_promises(note.run.first);
    phase2_.propose(phase1_, paxos::Coverage(), {}, note.run, instance_.electorate(note.run.first),
                    {});
    next_ = note.run.end();
  }

  void on(const OnAcceptance& vote) {
    phase2_.count(vote.from, vote.incarnation, vote.acceptance, {},
                  [this](const Phase2::Proposal& proposal) { report(proposal.run()); });
  }

  void on(const Settle& settle) {
    phase2_.settle(settle.round, settle.round.next(), [](const Phase2::Proposal& /*closed*/) {});
  }

  void on(Forget /*forget*/) {
    if (phase2_.all().empty() || phase2_.all().front().is_open()) return;
    phase2_.forget_below(phase2_.all().front().run().end());
  }

  void report(const PlacedRun& run) {
    for (RoundNum round = run.first; round < run.end(); round = round.next()) {
      EntryNumber& chosen = chosen_.at(place_of(round));
      if (chosen != 0) throw Complaint("phase 2 reports one round twice");
      chosen = number_of(run.at(round));
    }
  }

  const Instance& instance_;
  paxos::Phase1 phase1_;
  Phase2 phase2_;
  RoundNum next_;
  Entries chosen_ = {};
};

}  // namespace synod::paxos_search
