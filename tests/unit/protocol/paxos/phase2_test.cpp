#include "protocol/paxos/phase2.hpp"

#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

// Node 1 has won c(9), and a promise has reported entry 7 for round 7. The notes are a number.
class Phase2Test : public ::testing::Test {
 protected:
  using Phase2 = paxos::Phase2<int>;
  using Rounds = std::vector<std::uint64_t>;

  Phase2Test() {
    const Promise promise{c(9), r(1), r(1), 0, 1, {placed(7, c(3), entry(7))}, {}};
    for (const std::uint64_t id : {1, 2})
      EXPECT_TRUE(phase1_.take({n(id), memory_of(id), r(1), r(1), true}, promise));
    phase1_.win(*three_, {});
  }
  void propose(const PlacedRun& run, int notes = 0) {
    phase2_.propose(phase1_, coverage_, {}, run, three_, notes);
  }
  // Returns the rounds that this acceptance makes chosen.
  Rounds accept(std::uint64_t from, std::uint64_t first, std::uint32_t count = 1,
                const Ballot& ballot = c(9)) {
    Rounds chosen;
    phase2_.count(n(from), memory_of(from), {ballot, r(first), count, {}}, {},
                  [&chosen](const Phase2::Proposal& proposal) { add_rounds(proposal, chosen); });
    return chosen;
  }
  static void add_rounds(const Phase2::Proposal& proposal, Rounds& rounds) {
    for (const PlacedEntry& each : entries_of(proposal.run())) rounds.push_back(each.round.value());
  }

  ElectoratePtr three_ = electorate_of({1, 2, 3});
  paxos::Phase1 phase1_{c(9), r(1)};
  paxos::Coverage coverage_;
  Phase2 phase2_{phase1_};
};

TEST_F(Phase2Test, AnEntryIsChosenOnceAQuorumHasAcceptedIt) {
  propose(placed(1, c(9), entry(1)));
  EXPECT_EQ(accept(2, 1), Rounds{});
  EXPECT_EQ(accept(2, 1), Rounds{}) << "a repeat";
  EXPECT_EQ(accept(4, 1), Rounds{}) << "no member";
  EXPECT_EQ(accept(3, 1), Rounds{1});
  EXPECT_EQ(accept(1, 1), Rounds{}) << "it is chosen only once";
  EXPECT_EQ(phase2_.open_rounds(), 0U);
}

TEST_F(Phase2Test, AnAcceptanceAtAnotherBallotDoesNotCount) {
  propose(placed(1, c(9), entry(1)));
  EXPECT_EQ(accept(1, 1), Rounds{});
  EXPECT_EQ(accept(2, 1, 1, c(8)), Rounds{});
  EXPECT_EQ(accept(3, 1, 1, c(10)), Rounds{});
}

TEST_F(Phase2Test, ARunSplitsWhereItsVotesDifferAndEachPartKeepsTheNotes) {
  propose({r(1), c(9), {entry(1), entry(2), entry(3), entry(4), entry(5)}}, 42);
  EXPECT_EQ(accept(1, 1, 3), Rounds{});
  EXPECT_EQ(accept(2, 3, 3), Rounds{3});
  EXPECT_EQ(accept(3, 2, 3), (Rounds{2, 4}));
  EXPECT_EQ(phase2_.open_rounds(), 2U);
  ASSERT_EQ(phase2_.all().size(), 5U);
  for (const Phase2::Proposal& part : phase2_.all()) EXPECT_EQ(part.notes(), 42);
}

TEST_F(Phase2Test, ASettledRoundIsClosedAndNeverChosenHere) {
  propose({r(1), c(9), {entry(1), entry(2), entry(3)}});
  Rounds closed;
  phase2_.settle(r(2), r(3), [&closed](const Phase2::Proposal& each) { add_rounds(each, closed); });
  EXPECT_EQ(closed, Rounds{2});
  accept(1, 1, 3);
  EXPECT_EQ(accept(2, 1, 3), (Rounds{1, 3}));
  phase2_.forget_below(r(3));
  EXPECT_EQ(phase2_.find(r(2)), nullptr);
  EXPECT_NE(phase2_.find(r(3)), nullptr);
  EXPECT_EQ(phase2_.rounds(), 1U);
}

TEST_F(Phase2Test, ANotedCoverageOutlastsTheIncarnationThatPromised) {
  coverage_.note(phase1_, three_, r(1));
  const Promise promise{c(9), r(1), r(1), 0, 1, {}, {}};
  ASSERT_TRUE(phase1_.take({n(2), memory_of(7), r(1), r(1), true}, promise));
  ASSERT_FALSE(phase1_.covers(*three_, r(1), {}));
  propose(placed(1, c(9), entry(1)));
  EXPECT_EQ(phase2_.open_rounds(), 1U);
}

using Phase2DeathTest = Phase2Test;

TEST_F(Phase2DeathTest, ANewElectorateNeedsItsOwnPromises) {
  coverage_.note(phase1_, three_, r(1));
  const ElectoratePtr next = electorate_of({1, 4, 5});
  const PlacedRun run = placed(2, c(9), entry(2));
  EXPECT_DEATH(phase2_.propose(phase1_, coverage_, {}, run, next, 0), "the promises cover");
  const Promise promise{c(9), r(2), r(2), 0, 1, {}, {}};
  ASSERT_TRUE(phase1_.take({n(4), memory_of(4), r(2), r(2), true}, promise));
  phase2_.propose(phase1_, coverage_, {}, run, next, 0);
}

TEST_F(Phase2DeathTest, ACallThatBreaksARuleStopsTheProcess) {
  const paxos::Phase1 not_won(c(9), r(1));
  EXPECT_DEATH(phase2_.propose(not_won, coverage_, {}, placed(1, c(9), entry(1)), three_, 0),
               "phase 1 comes first");
  EXPECT_DEATH(propose(placed(1, c(8), entry(1))), "has the leader's ballot");
  propose(placed(1, c(9), entry(1)));
  EXPECT_DEATH(propose(placed(1, c(9), entry(2))), "each round at most once");
  EXPECT_DEATH(propose(placed(7, c(9), entry(2))), "may be chosen already");
  propose(placed(7, c(9), entry(7)));
}

}  // namespace
}  // namespace synod::protocol::testing
