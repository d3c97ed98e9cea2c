// A leader's own acceptor votes on its proposals like any other.
#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

class OwnVotesTest : public ::testing::Test {
 protected:
  OwnVotesTest() { node_.lead(); }
  // Proposes one more entry. Returns the ballot for which the leader steps down instead, if any.
  std::optional<CoordNum> vote(std::uint64_t id) {
    node_.append(id);
    node_.proposer.propose(r(10), false);
    const auto lost = all_of<MandateLost>(node_.take().events);
    return lost.empty() ? std::nullopt : std::optional(lost[0].to);
  }

  FounderParts node_;
};

TEST_F(OwnVotesTest, H11AVoteCountsOnceItsOwnRecordIsDurable) {
  EXPECT_FALSE(vote(1).has_value());
  const std::uint64_t first = node_.output.sequence;
  EXPECT_FALSE(vote(2).has_value());
  const std::uint64_t second = node_.output.sequence;
  EXPECT_FALSE(node_.acceptor.take_durable(first - 1).has_value());
  EXPECT_EQ(std::get<Acceptance>(node_.acceptor.take_durable(first).value()).first, r(1));
  EXPECT_FALSE(node_.acceptor.take_durable(first).has_value());
  EXPECT_EQ(std::get<Acceptance>(node_.acceptor.take_durable(second).value()).first, r(2));
}

TEST_F(OwnVotesTest, AHigherPromiseOutranksTheMandate) {
  (void)node_.acceptor.prepare({r(1), c(10, 2)});
  EXPECT_EQ(vote(1), c(10, 2));
  EXPECT_TRUE(all_of<Propose>(node_.output.messages).empty());
  EXPECT_FALSE(node_.acceptor.take_durable(node_.output.sequence).has_value());
}

}  // namespace
}  // namespace synod::protocol::testing
