#include "protocol/replica/campaign_planner.hpp"

#include <gtest/gtest.h>

#include "unit/protocol/replica/candidate_parts.hpp"

namespace synod::protocol::testing {
namespace {

// The node has heard no other one for a long time.
class CampaignPlannerTest : public ::testing::Test {
 protected:
  CandidateParts node_;
  Succession succession_{node_.shared, node_.electorates, node_.peers};
  Backlog backlog_{node_.shared, node_.learner, node_.proposer};
  CampaignPlanner planner_{node_.shared,      node_.cluster_id, node_.electorates, node_.learner,
                           node_.peers,       node_.leadership, node_.canvass,     succession_,
                           node_.acceptor,    node_.promises,   node_.election,    node_.proposer,
                           node_.participant, backlog_,         node_.receiver};
};

TEST_F(CampaignPlannerTest, ASuccessorCampaignsOnce) {
  EXPECT_FALSE(planner_.decide({}));
  succession_.designate();
  EXPECT_TRUE(planner_.decide({}));
  EXPECT_FALSE(planner_.decide({}));
}

TEST_F(CampaignPlannerTest, H10ASuccessorWaitsForTheLeaseThatItGranted) {
  node_.acceptor.grant({.coord = c(5, 2), .duration = std::chrono::seconds(1)});
  succession_.designate();
  EXPECT_FALSE(planner_.decide({}));
  EXPECT_NE(planner_.why_no_leader().detail.find("master lease of node 2"), std::string::npos);
}

TEST_F(CampaignPlannerTest, H15ANodeThatIsCutOffFailsItsAppendInstead) {
  Append append;
  append.entry = entry(1);
  ASSERT_TRUE(enqueue(node_.proposer, std::move(append)));
  EXPECT_FALSE(planner_.decide({}));
  const AppendError error = all_of<AppendFailed>(node_.take().events).at(0).error;
  EXPECT_EQ(error.kind, AppendErrorKind::kNoQuorum);
  EXPECT_EQ(error.fate, Fate::kDidNotHappen);
}

}  // namespace
}  // namespace synod::protocol::testing
