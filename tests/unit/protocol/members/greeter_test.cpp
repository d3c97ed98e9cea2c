#include "protocol/members/greeter.hpp"

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

class GreeterTest : public ::testing::Test {
 protected:
  std::vector<NodeId> called() {
    const Output& output = node_.take();
    return output.messages.empty() ? std::vector<NodeId>() : output.messages[0].to;
  }

  FounderParts node_;
  Greeter greeter_{node_.shared, node_.electorates, node_.peers, node_.participant};
};

TEST_F(GreeterTest, CallsListedNodesThatAreNoMembersNowAndThen) {
  node_.shared.options.peers = {n(2), n(7)};
  greeter_.greet();
  EXPECT_EQ(called(), std::vector{n(7)});
  greeter_.greet();
  EXPECT_TRUE(called().empty());
  node_.shared.now = greeter_.deadline();
  greeter_.greet();
  EXPECT_EQ(called(), std::vector{n(7)});
}

TEST_F(GreeterTest, AsksForSignsOfLifeOnlySoOften) {
  greeter_.ask_for_signs_of_life(n(3));
  EXPECT_EQ(called(), std::vector{n(2)});
  greeter_.ask_for_signs_of_life();
  EXPECT_TRUE(called().empty());
  node_.pass(node_.shared.options.retransmit_after);
  greeter_.ask_for_signs_of_life();
  EXPECT_EQ(called(), (std::vector{n(2), n(3)}));
}

TEST_F(GreeterTest, SaysThatTheClusterLivesOnlyAfterItHeardAQuorum) {
  const Speaker asker{n(3), Incarnation(7), node_.shared.options.cluster};
  greeter_.tell_of_the_cluster(asker);
  EXPECT_EQ(called(), std::vector{n(2)});
  EXPECT_FALSE(all_of<GenesisNote>(node_.output.after_records).at(0).lives);
  node_.peers.hear(n(2), memory_of(2), ReadQuery{});
  greeter_.tell_of_the_cluster(asker);
  EXPECT_TRUE(all_of<GenesisNote>(node_.take().after_records).at(0).lives);
}

}  // namespace
}  // namespace synod::protocol::testing
