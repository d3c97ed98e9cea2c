#include "protocol/acceptor/settle_requests.hpp"

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

class SettleRequestsTest : public ::testing::Test {
 protected:
  // Node 2 leads, and is reached through node 3.
  std::vector<SettleRequest> ask() {
    requests_.ask({c(5, 2), {}, n(3), 2});
    return all_of<SettleRequest>(node_.take().messages);
  }

  FounderParts node_;
  SettleRequests requests_{node_.shared, node_.acceptor, node_.learner};
};

TEST_F(SettleRequestsTest, AsksAlongTheRouteUntilTheHighestRoundIsApplied) {
  requests_.want(r(3));
  requests_.want(r(2));
  EXPECT_EQ(ask().at(0).round, r(3));
  EXPECT_EQ(node_.output.messages.at(0).to, std::vector{n(3)});
  EXPECT_TRUE(ask().empty());
  node_.shared.now = requests_.deadline();
  EXPECT_EQ(ask().size(), 1u);
  node_.apply_to(3);
  EXPECT_EQ(requests_.deadline(), Timestamp::max());
}

TEST_F(SettleRequestsTest, ARequestLapses) {
  requests_.want(r(9));
  node_.pass(node_.shared.options.campaign_timeout * 4);
  EXPECT_FALSE(requests_.is_open());
  requests_.want(r(2));
  EXPECT_EQ(requests_.round(), r(2));
}

TEST_F(SettleRequestsTest, H28AsksForWhatAnEarlierLeaderLeft) {
  (void)node_.acceptor.accept(c(4, 3), r(1), {entry(1)});
  EXPECT_EQ(ask().at(0).round, r(1));
}

}  // namespace
}  // namespace synod::protocol::testing
