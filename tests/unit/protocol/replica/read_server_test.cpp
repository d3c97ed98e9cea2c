#include "protocol/replica/read_server.hpp"

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

class ReadServerTest : public ::testing::Test {
 protected:
  std::vector<ReadFailed> failures() { return all_of<ReadFailed>(node_.take().events); }

  FounderParts node_;
  Reads reads_{node_.shared, node_.electorates};
  MasterLease lease_{node_.shared, node_.electorates};
  SettleRequests requests_{node_.shared, node_.acceptor, node_.learner};
  ReadServer server_{node_.shared,   node_.electorates, node_.learner, node_.acceptor,
                     node_.proposer, node_.participant, reads_,        lease_,
                     requests_};
};

TEST_F(ReadServerTest, H23AnAnswerCountsAnAcceptedRoundAsTouched) {
  (void)node_.acceptor.accept(c(5, 2), r(3), {entry(1)});
  server_.serve(n(2), ReadQuery{7});
  EXPECT_EQ(all_of<ReadAnswer>(node_.take().messages), (std::vector<ReadAnswer>{{7, r(4), r(0)}}));
}

TEST_F(ReadServerTest, ANodeWithoutItsStateTakesReadsOnlyWhileItLoadsOne) {
  node_.learner.drop_state();
  server_.begin(Read{1}, false, "ejected");
  EXPECT_EQ(failures().at(0).error.detail, "ejected");
  server_.begin(Read{2}, true, "loading");
  EXPECT_TRUE(failures().empty());
  EXPECT_FALSE(reads_.empty());
}

TEST_F(ReadServerTest, H9ALeaderWithoutGrantsAsksAQuorum) {
  node_.lead();
  server_.begin(Read{.ticket = 1, .lease = std::chrono::seconds(1)}, false, "");
  server_.settle({});
  EXPECT_FALSE(server_.may_read_alone(node_.shared.now));
  EXPECT_EQ(all_of<ReadQuery>(node_.take().messages).size(), 1u);
}

TEST_F(ReadServerTest, AFollowerRefusesAReadByLeaseAndNamesTheLeader) {
  server_.begin(Read{.ticket = 1, .lease = std::chrono::seconds(1), .only_by_lease = true}, false,
                "");
  Leader leader;
  leader.coord = c(5, 2);
  server_.settle(leader);
  EXPECT_EQ(failures().at(0).error.detail, "only the leader reads by a lease: ask node 2");
}

}  // namespace
}  // namespace synod::protocol::testing
