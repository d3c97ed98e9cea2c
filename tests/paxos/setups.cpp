// The searches. Each has only the features that it needs, because their states multiply.
#include <vector>

#include "setup.hpp"

namespace synod::paxos_search {
namespace {

using enum Sight;

// The first two ballots differ only by their proposers. P returns with the third, as it would after
// a crash or a defeat.
const std::vector<Ballot> kTwoBallots = {ballot_of(1, 'P'), ballot_of(1, 'Q')};
const std::vector<Ballot> kThreeBallots = {ballot_of(1, 'P'), ballot_of(1, 'Q'), ballot_of(2, 'P')};

constexpr Voters kMajority;
constexpr Voters kOneThenBoth{"AB", 1, 2};
constexpr Voters kBothOfTwo{"AB", 2, 2};

// All rounds have the same electorate, and no acceptor loses records.
std::vector<Setup> plain_setups() {
  return {
      {.name = "full",
       .ballots = kThreeBallots,
       .rounds = {kMajority, kMajority},
       .sights = {kRunSplits, kHoleBelowChoice, kChoicesOfTwoBallots},
       .states = 1'738'931},
      {.name = "small-phase2",
       .ballots = kThreeBallots,
       .rounds = {{"ABC", 3, 1}, {"ABC", 3, 1}},
       .sights = {kRunSplits, kHoleBelowChoice, kChoicesOfTwoBallots},
       .states = 174'154},
      {.name = "small-phase1",
       .ballots = kTwoBallots,
       .rounds = {{"ABC", 1, 3}, {"ABC", 1, 3}},
       .sights = {kRunSplits, kHoleBelowChoice, kChoicesOfTwoBallots},
       .states = 22'524},
      {.name = "settled-three-ballots",
       .ballots = kThreeBallots,
       .rounds = {kMajority},
       .settled_max = 1,
       .has_listener = true,
       .states = 18'100},
      {.name = "settled-two-rounds",
       .ballots = kTwoBallots,
       .rounds = {kMajority, kMajority},
       .settled_max = 2,
       .sights = {kLeadStartsHigher},
       .states = 396'690},
      {.name = "settled-two-acceptors",
       .ballots = kThreeBallots,
       .rounds = {kOneThenBoth, kOneThenBoth},
       .settled_max = 1,
       .sights = {kLeadStartsHigher},
       .states = 573'813},
      {.name = "pages-three-acceptors",
       .ballots = kTwoBallots,
       .rounds = {kMajority, kMajority},
       .settled_max = 1,
       .has_pages = true,
       .sights = {kPartialPromise, kLeadStartsHigher},
       .states = 148'722},
  };
}

// The electorate changes, an acceptor gets a new incarnation, or a leader serves reads.
std::vector<Setup> further_setups() {
  return {
      {.name = "member-exchanged",
       .ballots = kTwoBallots,
       .rounds = {kMajority, {"ABD", 2, 2}},
       .sights = {kLatePromiseBinds},
       .states = 627'480},
      {.name = "member-added",
       .ballots = kTwoBallots,
       .rounds = {kMajority, {"ABCD", 3, 3}},
       .sights = {kLatePromiseBinds},
       .states = 823'900},
      {.name = "unsure-three-ballots",
       .ballots = kThreeBallots,
       .rounds = {kMajority},
       .losses = 1,
       .has_listener = true,
       .sights = {kUnsureVoteInQuorum},
       .states = 83'775},
      {.name = "unsure-two-rounds",
       .ballots = kTwoBallots,
       .rounds = {kMajority, kMajority},
       .losses = 1,
       .sights = {kUnsureVoteInQuorum, kRunSplits},
       .states = 935'431},
      // The third incarnation of A campaigns, and counts its own promise where the second is named.
      {.name = "own-unsure-promise",
       .ballots = {ballot_of(1, 'P'), ballot_of(2, 'A', 2)},
       .rounds = {kBothOfTwo, {"AB", 2, 2, 1}},
       .losses = 2,
       .sights = {kUnsureVoteInQuorum},
       .states = 3'353'448},
      {.name = "reads-two-rounds",
       .ballots = kTwoBallots,
       .rounds = {kBothOfTwo, kBothOfTwo},
       .settled_max = 1,
       .has_reads = true,
       .sights = {kRoundFoundFree},
       .states = 96'235},
  };
}

}  // namespace

// Together, these must kill every mutant of the rules.
std::vector<Setup> small_setups() {
  return {
      {.name = "three-ballots",
       .ballots = kThreeBallots,
       .rounds = {kMajority},
       .has_listener = true,
       .states = 2'218},
      {.name = "two-rounds",
       .ballots = kTwoBallots,
       .rounds = {kMajority, kMajority},
       .has_listener = true,
       .sights = {kRunSplits, kHoleBelowChoice, kChoicesOfTwoBallots, kLatePromiseBinds},
       .states = 9'107},
      {.name = "unequal-quorums",
       .ballots = kThreeBallots,
       .rounds = {{"ABCD", 3, 2}},
       .has_listener = true,
       .states = 6'492},
      {.name = "unsure-vote",
       .ballots = kTwoBallots,
       .rounds = {kMajority},
       .losses = 1,
       .has_listener = true,
       .sights = {kUnsureVoteInQuorum},
       .states = 2'467},
      {.name = "reads",
       .ballots = kTwoBallots,
       .rounds = {kMajority},
       .settled_max = 1,
       .has_reads = true,
       .sights = {kRoundFoundFree},
       .states = 71'095},
      {.name = "pages",
       .ballots = kTwoBallots,
       .rounds = {kOneThenBoth, kOneThenBoth},
       .settled_max = 1,
       .has_pages = true,
       .sights = {kPartialPromise, kLeadStartsHigher},
       .states = 7'604},
      {.name = "new-electorate",
       .ballots = kTwoBallots,
       .rounds = {{"A", 1, 1}, {"BCD", 2, 2}},
       .settled_max = 2,
       .has_listener = true,
       .sights = {kLatePromiseBinds},
       .states = 70'543},
      // Round 2 names the second incarnation of A, which may have forgotten a promise of the first.
      {.name = "readmission",
       .ballots = kTwoBallots,
       .rounds = {kBothOfTwo, {"AB", 2, 1, 1}},
       .losses = 1,
       .has_listener = true,
       .sights = {kUnsureVoteInQuorum},
       .states = 90'649},
  };
}

std::vector<Setup> large_setups() {
  std::vector<Setup> setups = plain_setups();
  for (const Setup& setup : further_setups()) setups.push_back(setup);
  return setups;
}

// These show that the rules need each duty, and that the search can find a fault.
std::vector<Setup> broken_setups() {
  using enum Breach;
  const auto neglecting = [](std::string_view name, Breach breach, Setup setup = {}) {
    setup.name = name;
    setup.breach = breach;
    if (setup.ballots.empty()) setup.ballots = kTwoBallots;
    if (setup.rounds.empty()) setup.rounds = {kMajority};
    return setup;
  };
  return {
      neglecting("promise-before-record", kPromisesBeforeRecord),
      neglecting("acceptance-before-record", kAcceptsBeforeRecord),
      neglecting("bound-entry-ignored", kIgnoresBoundEntry),
      neglecting("ballot-used-twice", kNone, {.ballots = {ballot_of(1, 'P'), ballot_of(1, 'P')}}),
      neglecting("silent-loss", kKeepsIncarnationAfterLoss, {.losses = 1}),
      neglecting("speaks-for-settled-rounds", kSpeaksForSettledRounds, {.settled_max = 1}),
      neglecting("settling-forgets-too-much", kSettlingForgetsLaterRounds,
                 {.rounds = {kMajority, kMajority}, .settled_max = 1}),
      neglecting("round-not-covered", kProposesUncovered, {.rounds = {kMajority, {"ABD", 2, 2}}}),
  };
}

}  // namespace synod::paxos_search
