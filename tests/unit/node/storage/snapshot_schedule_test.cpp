#include "node/storage/snapshot_schedule.hpp"

#include <gtest/gtest.h>

namespace synod {
namespace {

// Writes entries to a disk with `space` bytes left until a snapshot begins; returns how many bytes.
std::uint64_t written_before_a_snapshot(std::uint64_t state, std::uint64_t space) {
  SnapshotSchedule schedule(64u << 20, std::chrono::seconds(1));
  schedule.saved({RoundNum(1), state});
  std::uint64_t written = 0;
  for (; written < space && !schedule.begins({}, false, space - written); written += 1024) {
    schedule.entries_written(1024);
  }
  return written;
}

TEST(SnapshotSchedule, ASnapshotBeginsWhileItStillFits) {
  EXPECT_LT(written_before_a_snapshot(200, 600u << 10), 300u << 10);
  EXPECT_LT(written_before_a_snapshot(2000u << 20, 2800u << 20), 400u << 20);
}

TEST(SnapshotSchedule, RecordsLeaveSpaceForASnapshotUntilItIsSaved) {
  SnapshotSchedule schedule(64u << 20, std::chrono::seconds(1));
  schedule.saved({RoundNum(1), 1'000'000});
  EXPECT_EQ(schedule.space_wanted(), 0u) << "a snapshot would free nothing";
  schedule.entries_written(300'000);
  EXPECT_EQ(schedule.space_wanted(), 1'375'000u);
  schedule.checkpoint_begun(RoundNum(2));
  schedule.first_part();
  schedule.part_saved(400'000);
  EXPECT_EQ(schedule.space_wanted(), 975'000u);
  schedule.saved({RoundNum(2), 1'100'000});
  schedule.entries_written(200'000);
  EXPECT_EQ(schedule.space_wanted(), 0u) << "the checkpoint still waits behind these entries";
  schedule.checkpoint_written(RoundNum(2));
  EXPECT_EQ(schedule.space_wanted(), 1'350'000u);
}

TEST(SnapshotSchedule, OnlyAnOwnSnapshotThatFoundNoSpacePutsTheNextOneOff) {
  for (const bool is_foreign : {false, true}) {
    SnapshotSchedule schedule(4096, std::chrono::seconds(1));
    EXPECT_TRUE(schedule.found_no_space(50'000, is_foreign));
    EXPECT_FALSE(schedule.found_no_space(50'000, is_foreign)) << "one warning is enough";
    schedule.entries_written(5000);
    EXPECT_EQ(schedule.begins({}, false, 20'000), is_foreign);
  }
}

TEST(SnapshotSchedule, ALargeDiskChangesNothing) {
  EXPECT_EQ(written_before_a_snapshot(200, 1u << 30) >> 20, 64u);
}

}  // namespace
}  // namespace synod
