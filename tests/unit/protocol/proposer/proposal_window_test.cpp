#include "protocol/proposer/proposal_window.hpp"

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

class ProposalWindowTest : public ::testing::Test {
 protected:
  FounderParts node_;
  ProposalWindow window_{node_.shared, node_.state, node_.electorates, node_.learner};
};

TEST_F(ProposalWindowTest, MovesWithWhatIsAppliedAndIsNeverEmpty) {
  node_.state.window = 4;
  node_.apply_to(2);
  EXPECT_EQ(window_.last(), r(6));
  node_.state.window = 0;
  EXPECT_EQ(window_.last(), r(3));
}

TEST_F(ProposalWindowTest, EndsWhereTheMembersAreUnknownOrTheOwnAcceptorStops) {
  EXPECT_EQ(window_.last(), r(10));
  node_.shared.options.limits.accepted_ahead_max = 5;
  EXPECT_EQ(window_.last(), r(5));
}

}  // namespace
}  // namespace synod::protocol::testing
