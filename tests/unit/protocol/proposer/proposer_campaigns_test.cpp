#include "protocol/replica/candidate.hpp"

#include <gtest/gtest.h>

#include "unit/protocol/replica/candidate_parts.hpp"

namespace synod::protocol::testing {
namespace {

class CandidateTest : public ::testing::Test {
 protected:
  void promise(std::uint64_t from) {
    node_.candidate.on(n(from), memory_of(from),
                       {node_.election.coord(), r(1), r(1), 0, 1, {}, {}});
  }

  CandidateParts node_;
};

TEST_F(CandidateTest, H7BidsAboveItsPromiseAndAsksOnlyAfterItsOwnRecord) {
  (void)node_.acceptor.prepare({r(1), c(5, 2)});
  node_.take();
  node_.candidate.campaign();
  const Output& output = node_.take();
  EXPECT_EQ(all_of<PromiseRecord>(output.records).at(0).coord, c(6));
  EXPECT_EQ(all_of<Prepare>(output.after_records).at(0).coord, c(6));
  EXPECT_TRUE(output.messages.empty());
}

TEST_F(CandidateTest, LeadsOnceAQuorumHasPromised) {
  node_.candidate.campaign();
  promise(2);
  EXPECT_FALSE(node_.proposer.leads()) << "its own promise is not durable yet";
  promise(3);
  EXPECT_EQ(node_.proposer.coord(), c(1));
  EXPECT_EQ(all_of<MandateWon>(node_.take().events).size(), 1u);
}

TEST_F(CandidateTest, ALostCampaignFailsTheQueueAndPauses) {
  node_.proposer.enqueue_built_in(EntryKind::kTime, {});
  node_.candidate.campaign();
  node_.candidate.conclude(Election::Verdict::kLost);
  EXPECT_EQ(node_.proposer.queued(), 0u);
  EXPECT_FALSE(node_.election.is_running());
  EXPECT_FALSE(node_.election.may_start());
}

}  // namespace
}  // namespace synod::protocol::testing
