#include "protocol/replica/doorkeeper.hpp"

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

class DoorkeeperTest : public ::testing::Test {
 protected:
  bool is_ours(ClusterId cluster) {
    return doorkeeper_.is_ours({n(2), memory_of(2), ReadQuery{}, cluster});
  }

  FounderParts node_;
  Sources sources_{node_.shared, node_.state, node_.electorates};
  Strangers strangers_{node_.shared, node_.electorates, node_.learner};
  Doorkeeper doorkeeper_{node_.shared, node_.cluster_id, node_.electorates,
                         sources_,     strangers_,       node_.fetcher};
};

TEST_F(DoorkeeperTest, OnlyTheClusterThatWasFoundedIsOurs) {
  EXPECT_FALSE(is_ours(ClusterId()));
  node_.cluster_id = ClusterId::of("ours");
  EXPECT_TRUE(is_ours(node_.cluster_id));
  EXPECT_FALSE(is_ours(ClusterId::of("theirs")));
}

TEST_F(DoorkeeperTest, AStrangerMayAskButNotTell) {
  EXPECT_TRUE(doorkeeper_.allows_from_stranger(n(9), ReadQuery{}));
  EXPECT_FALSE(doorkeeper_.allows_from_stranger(n(9), Commit{}));
  Entries entries;
  entries.nonce = strangers_.nonce_for(n(9));
  EXPECT_FALSE(doorkeeper_.allows_from_stranger(n(9), entries)) << "the node is not stranded";
}

TEST_F(DoorkeeperTest, AllStrangersShareOneAllowance) {
  doorkeeper_.charge(n(2), 64'000'000);
  EXPECT_TRUE(doorkeeper_.allows_from_stranger(n(9), Fetch{}));
  doorkeeper_.charge(n(8), 64'000'000);
  EXPECT_FALSE(doorkeeper_.allows_from_stranger(n(9), Fetch{}));
  node_.pass(std::chrono::seconds(1));
  EXPECT_TRUE(doorkeeper_.allows_from_stranger(n(9), Fetch{}));
}

}  // namespace
}  // namespace synod::protocol::testing
