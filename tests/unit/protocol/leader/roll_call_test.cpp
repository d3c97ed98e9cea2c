#include "protocol/leader/roll_call.hpp"

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

class RollCallTest : public ::testing::Test {
 protected:
  void summary_of_2(std::uint64_t applied) {
    node_.peers.hear(n(2), memory_of(2), Beat{});
    roll_call_.on_summary(n(2), memory_of(2), r(applied));
  }
  [[nodiscard]] bool is_complete(std::uint64_t applied) const {
    return roll_call_.is_complete({n(1), n(2)}, r(applied));
  }

  FounderParts node_;
  RollCall roll_call_{node_.shared, node_.peers};
};

TEST_F(RollCallTest, ASummaryMakesAMemberLevelAtItsRoundOnly) {
  EXPECT_FALSE(is_complete(5));
  summary_of_2(5);
  EXPECT_TRUE(is_complete(5));
  EXPECT_FALSE(is_complete(6));
  roll_call_.holds(n(2), r(6));
  EXPECT_TRUE(is_complete(6));
  summary_of_2(5);
  EXPECT_FALSE(is_complete(6)) << "it has started again, and lost that round";
}

TEST_F(RollCallTest, ASummaryEndsWithItsProcessOrItsMemory) {
  summary_of_2(5);
  roll_call_.on(n(2), Presence::kUnheard);
  roll_call_.on(n(2), Presence::kHeard);
  EXPECT_FALSE(is_complete(5));
  summary_of_2(5);
  node_.peers.hear(n(2), Incarnation(7), ReadQuery{});
  EXPECT_FALSE(is_complete(5));
}

TEST_F(RollCallTest, AnExcuseEndsAndMakesNoMemberLevel) {
  summary_of_2(4);
  roll_call_.excuse(n(2));
  EXPECT_TRUE(is_complete(5));
  EXPECT_TRUE(roll_call_.take_roll({n(1), n(2)}, r(5)).empty());
  EXPECT_EQ(roll_call_.deadline(), node_.shared.now.after(roll_call_.time_to_start()));
  node_.pass(roll_call_.time_to_start());
  EXPECT_FALSE(is_complete(5));
  EXPECT_EQ(roll_call_.deadline(), Timestamp::max());
}

}  // namespace
}  // namespace synod::protocol::testing
