#include "protocol/reads/lease.hpp"

#include <gtest/gtest.h>

#include "protocol/reads/lessor.hpp"
#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

using namespace std::chrono_literals;

class LeaseTest : public ::testing::Test {
 protected:
  LeaseTest() {
    lease_.follow(c(3));
    lease_.want(1s);
  }
  void grant(std::uint64_t from, CoordNum coord = c(3)) {
    const auto now = static_cast<std::uint64_t>(parts_.shared.now.microseconds());
    lease_.on(n(from), memory_of(from), {coord, 1s, now});
  }
  bool holds_in(const Cluster& cluster) {
    return lease_.excludes_rivals(c(3), *electorate_of(cluster), parts_.shared.now);
  }

  Parts parts_;
  Electorates electorates_;
  MasterLease lease_{parts_.shared, electorates_};
};

TEST_F(LeaseTest, GrantsCountByClusterNumberAndMemory) {
  grant(2, c(2));
  lease_.on(n(2), Incarnation(7), {c(3), 1s, 0});
  EXPECT_FALSE(holds_in(cluster_of({1, 2, 3})));
  grant(2);
  EXPECT_TRUE(holds_in(cluster_of({1, 2, 3})));
  EXPECT_FALSE(holds_in(cluster_of({1, 3, 4})));
}

TEST_F(LeaseTest, GrantsCountByWeight) {
  Cluster cluster = cluster_of({1, 2, 3});
  cluster.members[2].weight = 3;
  grant(2);
  EXPECT_FALSE(holds_in(cluster));
  grant(3);
  EXPECT_TRUE(holds_in(cluster));
}

TEST_F(LeaseTest, ANumberIsReleasedOnlyIfItIsDurableAndNotInUse) {
  EXPECT_EQ(lease_.released({}), 0u);
  lease_.spend(c(3));
  EXPECT_EQ(lease_.released(c(3)), 2u);
  EXPECT_EQ(lease_.released(c(9)), 3u);
  EXPECT_EQ(lease_.released({}), 3u);
}

TEST_F(LeaseTest, ANewMandateNeedsNewGrants) {
  grant(2);
  lease_.follow(c(4));
  EXPECT_FALSE(lease_.excludes_rivals(c(4), *electorate_of({1, 2, 3}), parts_.shared.now));
}

TEST(Lessor, ForgetsItsLongestGrantHalfAMinuteAfterTheLastOne) {
  Parts parts;
  Lessor lessor(parts.shared);
  lessor.on({c(3, 2), 2s, 0});
  for (int i = 0; i < 2; ++i) {
    parts.shared.now = lessor.deadline();
    EXPECT_EQ(lessor.tick(), i == 0);
  }
  EXPECT_EQ(parts.shared.now, Timestamp().after(32s));
  EXPECT_EQ(lessor.deadline(), Timestamp::max());
  Lessor restarted(parts.shared);
  for (const LeaseRecord& record : all_of<LeaseRecord>(parts.take().records))
    restarted.restore(record);
  restarted.end_replay(c(3, 2));
  EXPECT_FALSE(restarted.bars(c(4, 3)));
  lessor.on({c(3, 2), 1s, 0});
  EXPECT_EQ(all_of<LeaseRecord>(parts.take().records), std::vector{LeaseRecord{1s}});
}

TEST(Lessor, RecordsEachLongerGrantBeforeItLeaves) {
  Parts parts;
  Lessor lessor(parts.shared);
  for (const Duration asked : {Duration(2s), Duration(1s), Duration(1h)})
    lessor.on({c(3, 2), asked, 0});
  const Output& output = parts.take();
  EXPECT_EQ(all_of<LeaseRecord>(output.records), (std::vector<LeaseRecord>{{2s}, {10s}}));
  EXPECT_TRUE(output.messages.empty());
  EXPECT_EQ(all_of<LeaseGrant>(output.after_records).back().duration, 10s);
}

TEST(Lessor, OnlyTheMemoryOfTheHolderPassesOrReleases) {
  Parts parts;
  Lessor lessor(parts.shared);
  lessor.on({c(3, 2), 1s, 0});
  const CoordNum other_memory{9, n(2), Incarnation(7)};
  EXPECT_FALSE(lessor.bars(c(9, 2)));
  EXPECT_TRUE(lessor.bars(other_memory));
  for (const CoordNum& coord : {other_memory, c(9, 3), c(2, 2)}) lessor.release(coord);
  EXPECT_TRUE(lessor.bars(c(4, 3)));
  lessor.release(c(3, 2));
  EXPECT_FALSE(lessor.bars(c(4, 3)));
}

}  // namespace
}  // namespace synod::protocol::testing
