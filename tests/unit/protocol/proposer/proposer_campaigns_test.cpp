// When a proposer campaigns, and what it does with the outcome.
#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

// The node has heard no other one for a long time.
class ProposerCampaignsTest : public ::testing::Test {
 protected:
  using State = ProposerRole::State;

  FounderParts node_;
  ProposerRole& proposer_ = node_.proposer;
};

TEST_F(ProposerCampaignsTest, H7BidsAboveItsPromiseAndAsksOnlyAfterItsOwnRecord) {
  (void)node_.acceptor.prepare({r(1), c(5, 2)});
  node_.take();
  node_.campaign();
  const Output& output = node_.take();
  EXPECT_EQ(all_of<PromiseRecord>(output.records).at(0).coord, c(6));
  EXPECT_EQ(all_of<Prepare>(output.after_records).at(0).coord, c(6));
  EXPECT_TRUE(output.messages.empty());
}

TEST_F(ProposerCampaignsTest, LeadsOnceAQuorumHasPromised) {
  node_.campaign();
  node_.promise(2);
  EXPECT_EQ(proposer_.state(), State::kCampaigning) << "its own promise is not durable yet";
  node_.promise(3);
  EXPECT_EQ(proposer_.state(), State::kLeading);
  EXPECT_EQ(proposer_.ballot(), c(1));
  EXPECT_EQ(all_of<MandateWon>(node_.take().events).size(), 1U);
}

TEST_F(ProposerCampaignsTest, ALostCampaignFailsTheQueueAndPauses) {
  node_.campaign();
  proposer_.waiting().enqueue_built_in(EntryKind::kTime, {});
  for (const std::uint64_t id : {2, 3})
    proposer_.on(n(id), memory_of(id), Abstention{c(1), r(1), {}});
  EXPECT_TRUE(proposer_.waiting().appends().empty());
  EXPECT_EQ(all_of<AppendFailed>(node_.take().events).at(0).error.abstentions.size(), 2U);
  EXPECT_EQ(proposer_.state(), State::kFollowing);
  EXPECT_EQ(proposer_.history().losses(), 1U);
  node_.campaign();
  EXPECT_EQ(proposer_.state(), State::kFollowing);
  node_.shared.now = proposer_.history().pauses_until();
  node_.campaign();
  EXPECT_EQ(proposer_.state(), State::kCampaigning);
}

TEST_F(ProposerCampaignsTest, ANodeHasOneCampaignAtATime) {
  node_.campaign();
  node_.take();
  node_.campaign();
  EXPECT_EQ(proposer_.campaign_ballot(), c(1));
  EXPECT_TRUE(node_.shared.outbox.is_empty());
}

TEST_F(ProposerCampaignsTest, ASuccessorCampaignsOnce) {
  proposer_.review_campaign({}, false);
  EXPECT_EQ(proposer_.state(), State::kFollowing);
  proposer_.succession().designate();
  proposer_.review_campaign({}, false);
  EXPECT_EQ(proposer_.state(), State::kCampaigning);
  proposer_.step_down(StepDownReason::kAskedTo);
  proposer_.review_campaign({}, false);
  EXPECT_EQ(proposer_.state(), State::kFollowing);
}

TEST_F(ProposerCampaignsTest, H10ASuccessorWaitsForTheLeaseThatItGranted) {
  node_.acceptor.grant({.coord = c(5, 2), .duration = std::chrono::seconds(1)});
  node_.campaign();
  EXPECT_EQ(proposer_.state(), State::kFollowing);
  EXPECT_EQ(proposer_.history().losses(), 0U) << "it has not even asked its own acceptor";
  EXPECT_NE(proposer_.why_no_leader().detail.find("master lease of node 2"), std::string::npos);
}

TEST_F(ProposerCampaignsTest, H15ANodeThatIsCutOffFailsItsAppendInstead) {
  node_.append(1);
  proposer_.review_campaign({}, false);
  EXPECT_EQ(proposer_.state(), State::kFollowing);
  const AppendError error = all_of<AppendFailed>(node_.take().events).at(0).error;
  EXPECT_EQ(error.kind, AppendErrorKind::kNoQuorum);
  EXPECT_EQ(error.fate, Fate::kDidNotHappen);
}

}  // namespace
}  // namespace synod::protocol::testing
