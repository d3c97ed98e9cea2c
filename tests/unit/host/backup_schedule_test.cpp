#include "host/backup_schedule.hpp"

#include <chrono>
#include <optional>

#include <gtest/gtest.h>

namespace synod {
namespace {

class BackupScheduleTest : public ::testing::Test {
 protected:
  BackupScheduleTest() {
    node.standing = Standing::kFollowing;
    node.leader = leader;
  }

  static Timestamp minute(int count) { return Timestamp().after(std::chrono::minutes(count)); }
  void begin_with_age(int minutes) {
    const BackupSchedule::Time now(std::chrono::years(50));
    schedule.begin(now - std::chrono::minutes(minutes), now, minute(0));
  }
  bool is_due(int at) { return schedule.take_turn(node, minute(at)); }

  const Leader leader{{1, NodeId(2), Incarnation(1)}, {}, NodeId(2), 1};
  BackupSchedule schedule{std::chrono::hours(1), "", nullptr};
  ReplicaStatus node;
};

TEST_F(BackupScheduleTest, CountsFromTheNewestFileAndThenFromEachBeginning) {
  EXPECT_FALSE(is_due(0));
  begin_with_age(45);
  EXPECT_FALSE(is_due(14));
  EXPECT_TRUE(is_due(15));
  EXPECT_FALSE(is_due(16));
  schedule.on_ended(true, minute(20));
  EXPECT_FALSE(is_due(74));
  EXPECT_TRUE(is_due(75));
}

TEST_F(BackupScheduleTest, AFileFromTheFutureDelaysNothing) {
  begin_with_age(-600);
  EXPECT_TRUE(is_due(0));
}

TEST_F(BackupScheduleTest, TriesAgainAMinuteAfterAFailure) {
  schedule.begin(std::nullopt, {}, minute(0));
  ASSERT_TRUE(is_due(0));
  schedule.on_ended(false, minute(2));
  EXPECT_FALSE(is_due(2));
  EXPECT_TRUE(is_due(3));
}

TEST_F(BackupScheduleTest, WaitsForALeaderAndForTheRoundsKnownThen) {
  begin_with_age(600);
  node.leader = {};
  EXPECT_FALSE(is_due(0));
  node.leader = leader;
  node.standing = Standing::kLagging;
  node.highest_seen = RoundNum(100);
  EXPECT_FALSE(is_due(1));
  node.applied = RoundNum(100);
  node.highest_seen = RoundNum(200);
  EXPECT_TRUE(is_due(2));
}

}  // namespace
}  // namespace synod
