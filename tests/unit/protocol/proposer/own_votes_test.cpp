#include "protocol/paxos/own_votes.hpp"

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

class OwnVotesTest : public ::testing::Test {
 protected:
  OwnVotesTest() { node_.lead(); }
  std::optional<CoordNum> vote(std::uint64_t round) {
    Proposer::Batch batch{r(round), {entry(round)}, node_.electorates.at(r(round))};
    return votes_.vote_on(batch);
  }

  FounderParts node_;
  Violations violations_{node_.shared};
  OwnVotes votes_{node_.shared, node_.acceptor, node_.proposer, violations_};
};

TEST_F(OwnVotesTest, H11AVoteCountsOnceItsOwnRecordIsDurable) {
  EXPECT_FALSE(vote(1).has_value());
  const std::uint64_t first = node_.take().sequence;
  EXPECT_FALSE(vote(2).has_value());
  const std::uint64_t second = node_.take().sequence;
  EXPECT_FALSE(votes_.take_durable(first - 1).has_value());
  EXPECT_EQ(std::get<Acceptance>(votes_.take_durable(first).value()).first, r(1));
  EXPECT_FALSE(votes_.take_durable(first).has_value());
  EXPECT_EQ(std::get<Acceptance>(votes_.take_durable(second).value()).first, r(2));
}

TEST_F(OwnVotesTest, AHigherPromiseOutranksTheMandate) {
  (void)node_.acceptor.prepare({r(1), c(10, 2)});
  EXPECT_EQ(vote(1), c(10, 2));
  EXPECT_FALSE(votes_.take_durable(node_.take().sequence).has_value());
}

}  // namespace
}  // namespace synod::protocol::testing
