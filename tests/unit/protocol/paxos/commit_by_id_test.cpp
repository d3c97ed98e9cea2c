#include "protocol/paxos/commit_by_id.hpp"

#include <cstdint>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "protocol/paxos/acceptor.hpp"
#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

// The acceptor has accepted the entries 2 to 4 at c(5), each in the round of its number.
class CommitByIdTest : public ::testing::Test {
 protected:
  using enum paxos::CommitById::Verdict;

  CommitByIdTest() { (void)acceptor_.accept({r(2), c(5), {entry(2), entry(3), entry(4)}}, 0); }
  // The verdict and its end, for a commit of `entries` from round 1 on.
  [[nodiscard]] std::pair<paxos::CommitById::Verdict, RoundNum> judge(
      std::uint64_t counter, const std::vector<std::uint64_t>& entries, std::uint64_t round) const {
    CommitRun commit;
    commit.first = r(1);
    commit.coord = c(counter);
    for (const std::uint64_t number : entries) commit.ids.push_back(entry(number).id);
    const auto [verdict, end] = paxos::judge_commit_by_id(commit, r(round), r(1 + entries.size()),
                                                          acceptor_.accepted().from(r(round)));
    return {verdict, end};
  }

  paxos::Acceptor acceptor_;
};

TEST_F(CommitByIdTest, RefersToWhatIsAcceptedAtItsBallotOrAbove) {
  EXPECT_EQ(judge(5, {1, 2, 3, 4, 5}, 2), std::pair(kHeld, r(5)));
  EXPECT_EQ(judge(4, {1, 2, 3}, 2), std::pair(kHeld, r(4)));
}

TEST_F(CommitByIdTest, TheSameIdAtALowerBallotProvesNothing) {
  EXPECT_EQ(judge(6, {1, 2, 3, 4, 5}, 2), std::pair(kMissing, r(5)));
}

TEST_F(CommitByIdTest, AGapIsMissingAsAWhole) {
  EXPECT_EQ(judge(5, {1, 2, 3, 4, 5, 6}, 1), std::pair(kMissing, r(2)));
  EXPECT_EQ(judge(5, {1, 2, 3, 4, 5, 6}, 5), std::pair(kMissing, r(7)));
}

TEST_F(CommitByIdTest, AnotherIdEndsTheStretchAndContradictsAtTheSameBallot) {
  EXPECT_EQ(judge(5, {1, 2, 9, 4}, 2), std::pair(kHeld, r(3)));
  EXPECT_EQ(judge(5, {1, 2, 9, 4}, 3), std::pair(kContradiction, r(4)));
  EXPECT_EQ(judge(4, {1, 2, 9, 4}, 3), std::pair(kOtherId, r(4)));
}

}  // namespace
}  // namespace synod::protocol::testing
