#include "protocol/snapshots/snapshot_keeper.hpp"

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

class SnapshotKeeperTest : public ::testing::Test {
 protected:
  SnapshotKeeperTest() {
    electorates_.found(genesis_of({1, 2, 3}));
    electorates_.extend(r(64), nullptr);
  }
  bool begins_at(std::uint64_t round) {
    parts_.apply_to(round);
    keeper_.want();
    keeper_.settle();
    return parts_.take().snapshot_part.has_value();
  }

  Parts parts_;
  Electorates electorates_;
  ClusterId cluster_ = identity_of(parts_.shared.options.cluster, genesis_of({1, 2, 3}));
  StoreFeeder feeder_{parts_.shared, parts_.state, electorates_, parts_.learner};
  SnapshotKeeper keeper_{parts_.shared, parts_.state,   cluster_,
                         electorates_,  parts_.learner, feeder_};
};

TEST_F(SnapshotKeeperTest, SavesOneAtATime) {
  ASSERT_TRUE(begins_at(1));
  EXPECT_EQ(keeper_.take_due_checkpoint(), r(1));
  EXPECT_FALSE(begins_at(2));
  keeper_.on(PartSaved{});
  EXPECT_TRUE(begins_at(2));
  EXPECT_EQ(keeper_.take_due_checkpoint(), r(2));
}

TEST_F(SnapshotKeeperTest, AttemptsThatFailShareOneCheckpoint) {
  ASSERT_TRUE(begins_at(1));
  EXPECT_EQ(keeper_.take_due_checkpoint(), r(1));
  keeper_.on(PartSaved{false});
  ASSERT_TRUE(begins_at(2));
  EXPECT_EQ(keeper_.take_due_checkpoint(), std::nullopt);
  keeper_.on(PartSaved{});
  EXPECT_EQ(keeper_.take_due_checkpoint(), r(2));
}

TEST_F(SnapshotKeeperTest, ACheckpointThatIsDueGoesBeforeTheNextSnapshot) {
  keeper_.want_checkpoint(r(0));
  EXPECT_FALSE(begins_at(1));
  EXPECT_EQ(keeper_.take_due_checkpoint(), r(0));
  EXPECT_TRUE(begins_at(1));
}

}  // namespace
}  // namespace synod::protocol::testing
