// The real paxos::Phase1 of one ballot, and the proposals that follow from it.
#pragma once

#include <array>
#include <string>
#include <variant>

#include "protocol/paxos/phase1.hpp"
#include "protocol/paxos/phase2.hpp"
#include "protocol/proposer/promise_joiner.hpp"
#include "steps.hpp"

namespace synod::paxos_search {

// Its duty is to propose a round only after phase 1 has covered it. No ballot is used twice,
// because each ballot of the setup has one Proposer. If its node crashes, it simply takes no
// further step.
class Proposer {
 public:
  struct OnPromise {
    NodeId from;
    Incarnation incarnation;
    Promise page;
  };
  struct Win {};
  // Proposes one run, from the next round up to `end`.
  struct ProposeBelow {
    RoundNum end;
  };
  using Input = std::variant<OnPromise, Win, ProposeBelow>;

  // What the proposer has done and knows after a step.
  struct Output {
    Entries proposed = {};
    Entries bound = {};
    std::array<bool, kRoundsMax> finds_free = {};
    bool is_won = false;
    bool lacks_pages = false;
  };

  Proposer(const Instance& instance, std::size_t ballot)
      : instance_(instance), ballot_(ballot), phase1_(instance.ballots[ballot], round_at(0)) {}

  Output step(const Input& input) {
    std::visit([this](const auto& each) { on(each); }, input);
    if (phase1_.is_won()) note_covered_rounds();
    Output output{.proposed = proposed_, .is_won = phase1_.is_won()};
    if (const auto* promise = std::get_if<OnPromise>(&input)) {
      output.lacks_pages = !phase1_.has_promise_of(promise->from);
    }
    for (std::size_t place = 0; phase1_.is_won() && place < instance_.rounds.size(); ++place) {
      const RoundNum round = round_at(place);
      output.finds_free[place] = phase1_.finds_free(*instance_.electorate(round), round, {});
      if (round >= phase1_.reports_from()) output.bound[place] = bound_entry(round);
    }
    return output;
  }

  [[nodiscard]] std::string fingerprint() const {
    return fingerprint_of(ballot_, joiner_, phase1_, phase2_, next_, coverages_, proposed_);
  }

 private:
  void on(const OnPromise& promise) {
    const auto added = joiner_.add(phase1_, promise.from, promise.incarnation, promise.page);
    if (added == protocol::PromiseJoiner::Added::kContradiction) {
      throw Complaint("two reports have different entries for one round and ballot");
    }
  }

  void on(Win /*win*/) {
    const protocol::Electorate& electorate = *instance_.electorate(round_at(0));
    if (phase1_.is_won() || !phase1_.covers(electorate, phase1_.spoken_for_from(), {})) return;
    phase1_.win(electorate, {});
    phase2_ = paxos::Phase2<std::monostate>(phase1_);
    next_ = phase1_.first();
  }

  void on(const ProposeBelow& propose) {
    if (!phase1_.is_won() || propose.end <= next_) return;
    const protocol::ElectoratePtr& electorate = instance_.electorate(next_);
    const paxos::Coverage& coverage = coverages_.at(place_of(next_));
    if (!coverage.holds(phase1_, electorate, next_, {}) && !commits(Breach::kProposesUncovered))
      return;
    Entries entries = proposed_;
    for (RoundNum round = next_; round < propose.end; round = round.next()) {
      if (instance_.electorate(round) != electorate) return;
      const EntryNumber bound = commits(Breach::kIgnoresBoundEntry) ? 0 : bound_entry(round);
      entries[place_of(round)] = bound != 0 ? bound : own_entry(ballot_, place_of(round));
    }
    const PlacedRun run = run_of(phase1_.ballot(), entries, place_of(next_), place_of(propose.end));
    phase2_.propose(phase1_, coverage, {}, run, electorate, {});
    proposed_ = entries;
    next_ = propose.end;
    phase1_.forget_below(next_);
  }

  // The real leader asks only about its next round. Here each round has its own Coverage, which
  // notes that round and the earlier ones of its electorate as soon as it can.
  void note_covered_rounds() {
    for (std::size_t place = 0; place < instance_.rounds.size(); ++place) {
      const protocol::ElectoratePtr& electorate = instance_.electorate(round_at(place));
      for (RoundNum round = electorate->from(); round <= round_at(place); round = round.next()) {
        coverages_.at(place).note(phase1_, electorate, round);
      }
    }
  }

  [[nodiscard]] EntryNumber bound_entry(RoundNum round) const {
    const Entry* const entry = phase1_.bound_entry(round);
    return entry != nullptr ? number_of(*entry) : 0;
  }
  [[nodiscard]] bool commits(Breach breach) const { return instance_.breach == breach; }

  const Instance& instance_;
  std::size_t ballot_;
  protocol::PromiseJoiner joiner_;
  paxos::Phase1 phase1_;
  paxos::Phase2<std::monostate> phase2_;
  RoundNum next_;
  std::array<paxos::Coverage, kRoundsMax> coverages_;
  Entries proposed_ = {};
};

}  // namespace synod::paxos_search
