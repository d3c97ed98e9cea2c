#include "protocol/replica/vote_server.hpp"

#include <gtest/gtest.h>

#include "unit/protocol/replica/candidate_parts.hpp"

namespace synod::protocol::testing {
namespace {

class VoteServerTest : public ::testing::Test {
 protected:
  CandidateParts node_;
  Beats beats_{node_.shared, node_.electorates, node_.peers};
  VoteServer server_{node_.shared,    node_.electorates, node_.learner,
                     node_.peers,     node_.canvass,     beats_,
                     node_.acceptor,  node_.promises,    node_.proposer,
                     node_.own_votes, node_.participant, node_.fetcher,
                     node_.candidate, node_.violations};
};

TEST_F(VoteServerTest, H11VotesWaitForTheirRecordsAndAConflictDoesNot) {
  server_.serve(n(2), Prepare{r(1), c(5, 2)});
  server_.serve(n(2), Propose{c(5, 2), r(1), {entry(1)}, {}}, false);
  server_.serve(n(3), Prepare{r(1), c(4, 3)});
  const Output& output = node_.take();
  EXPECT_EQ(all_of<Promise>(output.after_records).size(), 1u);
  EXPECT_EQ(all_of<Acceptance>(output.after_records).size(), 1u);
  EXPECT_EQ(all_of<Conflict>(output.messages).at(0).promised, c(5, 2));
}

TEST_F(VoteServerTest, ANonMemberGetsNoPromise) {
  server_.serve(n(4), Prepare{r(1), c(5, 4)});
  EXPECT_EQ(node_.acceptor.promised(), CoordNum());
  EXPECT_TRUE(node_.take().after_records.empty());
}

TEST_F(VoteServerTest, ALeaderThatVotesForAHigherNumberResigns) {
  node_.lead();
  server_.serve(n(2), Prepare{r(1), c(10, 2)});
  EXPECT_FALSE(node_.proposer.leads());
}

}  // namespace
}  // namespace synod::protocol::testing
