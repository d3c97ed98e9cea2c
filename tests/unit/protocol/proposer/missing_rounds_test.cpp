// A leader must fetch the settled rounds below its lead (H17).
#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

class MissingRoundsTest : public ::testing::Test {
 protected:
  MissingRoundsTest() {
    (void)node_.proposer.tick(true);
    node_.lead(4);
  }
  // Returns whether the node still leads. A quorum answers it all the time.
  bool tick() {
    node_.proposer.presume_quorum();
    (void)node_.proposer.tick(true);
    return node_.proposer.leads();
  }

  FounderParts node_;
};

TEST_F(MissingRoundsTest, ALeaderGivesUpOnlyIfItMakesNoProgress) {
  node_.shared.now = node_.proposer.chore_deadline();
  node_.apply_to(1);
  EXPECT_TRUE(tick());
  node_.pass(node_.shared.options.quorum_timeout - Duration(1));
  EXPECT_TRUE(tick());
  node_.pass(Duration(1));
  EXPECT_FALSE(tick());
}

TEST_F(MissingRoundsTest, EndsWithTheLastRoundBelowTheMandate) {
  node_.apply_to(2);
  EXPECT_LT(node_.proposer.chore_deadline(), Timestamp::max());
  node_.apply_to(3);
  EXPECT_EQ(node_.proposer.chore_deadline(), Timestamp::max());
}

}  // namespace
}  // namespace synod::protocol::testing
