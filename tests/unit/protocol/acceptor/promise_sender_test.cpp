#include "protocol/acceptor/promise_sender.hpp"

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

class PromiseSenderTest : public ::testing::Test {
 protected:
  PromiseSenderTest() {
    GenesisMap genesis;
    for (const NodeId id : {NodeId(1), NodeId(2), NodeId(3)})
      genesis.members.push_back({{.id = id}, parts_.shared.options.incarnation});
    electorates_.found(genesis);
    electorates_.extend(r(1), nullptr);
  }

  // Answers a campaign with a promise of two pages, three seconds after the last one.
  bool pauses_for(std::uint64_t counter, bool is_needed) {
    parts_.shared.now = parts_.shared.now.after(std::chrono::seconds(3));
    EXPECT_FALSE(sender_.is_busy());
    std::vector<Promise> pages(2);
    pages[1].page = 1;
    // This node and node 3 are a quorum without the candidate, node 2.
    if (!is_needed) peers_.hear(NodeId(3), electorates_.last_chosen(NodeId(3)), ReadQuery{});
    EXPECT_TRUE(sender_.send({.coord = c(counter, 2)}, pages));
    return sender_.is_busy();
  }

  Parts parts_;
  Electorates electorates_;
  Peers peers_{parts_.shared, electorates_};
  PromiseSender sender_{parts_.shared, peers_};
};

TEST_F(PromiseSenderTest, PausesForEachCampaignOfACandidateThatItNeeds) {
  for (std::uint64_t counter = 1; counter <= 20; ++counter) EXPECT_TRUE(pauses_for(counter, true));
}

// With all pauses, slow candidates silence a fast majority. With none, no campaign succeeds if all
// links are slow.
TEST_F(PromiseSenderTest, OtherwisePausesForTheFirstCampaignAndAboutHalfOfTheLaterOnes) {
  EXPECT_TRUE(pauses_for(1, false));
  int pauses = 0;
  for (std::uint64_t counter = 2; counter <= 101; ++counter) pauses += pauses_for(counter, false);
  EXPECT_GT(pauses, 33);
  EXPECT_LT(pauses, 67);
}

}  // namespace
}  // namespace synod::protocol::testing
