#include "protocol/paxos/backlog.hpp"

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

class BacklogTest : public ::testing::Test {
 protected:
  BacklogTest() {
    EXPECT_TRUE(backlog_.tick());
    node_.lead(4);
  }

  FounderParts node_;
  Backlog backlog_{node_.shared, node_.learner, node_.proposer};
};

TEST_F(BacklogTest, ALeaderGivesUpOnlyIfItMakesNoProgress) {
  node_.shared.now = backlog_.deadline();
  node_.apply_to(1);
  EXPECT_TRUE(backlog_.tick());
  node_.pass(node_.shared.options.quorum_timeout - Duration(1));
  EXPECT_TRUE(backlog_.tick());
  node_.pass(Duration(1));
  EXPECT_FALSE(backlog_.tick());
}

TEST_F(BacklogTest, EndsWithTheLastRoundBelowTheMandate) {
  node_.apply_to(2);
  EXPECT_TRUE(backlog_.exists());
  node_.apply_to(3);
  EXPECT_FALSE(backlog_.exists());
  EXPECT_EQ(backlog_.deadline(), Timestamp::max());
}

}  // namespace
}  // namespace synod::protocol::testing
