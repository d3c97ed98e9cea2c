#include "protocol/replica/loss_watch.hpp"

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

// Nodes 2 and 3 have lost their memories.
class LossWatchTest : public ::testing::Test {
 protected:
  std::size_t warnings_in_ten_seconds() {
    for (int i = 0; i < 10; ++i) {
      node_.pass(std::chrono::seconds(1));
      for (const std::uint64_t id : {2, 3}) node_.peers.hear(n(id), Incarnation(7), ReadQuery{});
      losses_.watch(/*knows_leader=*/false, node_.shared.now);
    }
    return all_of<Warning>(node_.take().events).size();
  }

  FounderParts node_;
  LossWatch losses_{node_.shared, node_.electorates, node_.learner,
                    node_.peers,  node_.participant, node_.fetcher};
};

TEST_F(LossWatchTest, WarnsOnceOfAStandstill) {
  EXPECT_EQ(warnings_in_ten_seconds(), 1u);
  EXPECT_TRUE(losses_.has_stopped());
}

TEST_F(LossWatchTest, ANodeThatIsBehindDoesNotJudge) {
  node_.fetcher.settled_elsewhere(n(2), r(5));
  EXPECT_EQ(warnings_in_ten_seconds(), 0u);
  EXPECT_FALSE(losses_.has_stopped());
}

}  // namespace
}  // namespace synod::protocol::testing
