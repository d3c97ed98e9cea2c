#include "protocol/members/sources.hpp"

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

class SourcesTest : public ::testing::Test {
 protected:
  Parts parts_;
  Electorates electorates_;
  Sources sources_{parts_.shared, parts_.state, electorates_};
};

TEST_F(SourcesTest, AreTheOtherFoundersAndThePeersBeforeTheFounding) {
  parts_.shared.options.peers = {n(3), n(7)};
  EXPECT_EQ(sources_.all(), (std::vector{n(2), n(3), n(7)}));
  EXPECT_TRUE(sources_.knows(n(7)));
  EXPECT_FALSE(sources_.knows(n(9)));
}

TEST_F(SourcesTest, FollowTheMembersOfTheLog) {
  EXPECT_FALSE(sources_.knows(n(4)));
  electorates_.found(genesis_of({1, 2, 4}));
  electorates_.extend(r(1), nullptr);
  EXPECT_EQ(sources_.all(), (std::vector{n(2), n(4)}));
  EXPECT_FALSE(sources_.knows(n(3)));
}

}  // namespace
}  // namespace synod::protocol::testing
