// What the mark outside the volume tells a start.
#include <gtest/gtest.h>

#include "unit/journal/three_batches.hpp"

namespace synod::testing {
namespace {

TEST(JournalFreshness, OutlastsEveryEndOfTheProcessButNoPowerFailure) {
  JournalOnDisk node;
  write_three(node);
  node.kill();
  EXPECT_TRUE(node.open_and_load()->is_fresh);
  node.kill();
  EXPECT_TRUE(node.open_and_load()->is_fresh) << "The start has written a batch of its own.";
  node.close();
  EXPECT_TRUE(node.open_and_load()->is_fresh);
  node.crash_losing_all();
  EXPECT_FALSE(node.open_and_load()->is_fresh);
}

TEST(JournalFreshness, EndsWithARollbackUntilTheNodeHasWritten) {
  JournalOnDisk node;
  write_three(node);
  const SimulatedDisk::Volume earlier = node.disk.volume();
  ASSERT_TRUE(node.write(batch_of({promise(4)})).ok());
  node.close();
  node.disk.roll_back(earlier);
  EXPECT_FALSE(node.open_and_load()->is_fresh);
  node.close();
  EXPECT_FALSE(node.open_and_load()->is_fresh);
  ASSERT_TRUE(node.write(batch_of({promise(5)})).ok());
  node.kill();
  EXPECT_TRUE(node.open_and_load()->is_fresh);
}

TEST(JournalFreshness, ABatchOfAnAbandonedBranchIsNotTheMarkedOne) {
  JournalOnDisk node;
  write_three(node);
  node.close();
  const SimulatedDisk::Volume fork = node.disk.volume();
  const auto continue_fork_with = [&](std::uint64_t number) {
    node.disk.roll_back(fork);
    ASSERT_TRUE(node.open_and_load().ok());
    ASSERT_TRUE(node.write(batch_of({promise(number)})).ok());
    node.close();
  };
  continue_fork_with(4);
  const SimulatedDisk::Volume abandoned = node.disk.volume();
  continue_fork_with(5);
  node.disk.roll_back(abandoned);
  EXPECT_FALSE(node.open_and_load()->is_fresh);
}

TEST(JournalFreshness, ADeathBetweenTheSyncAndTheMarkDoesNotEndIt) {
  JournalOnDisk node;
  write_three(node);
  FileSystem::OutsideMark mark;
  node.disk.make_file_system([](auto&&...) {})->find_outside_mark([&mark](auto found) {
    mark = *found;
  });
  const std::uint64_t before = *mark;
  ASSERT_TRUE(node.write(batch_of({promise(4)})).ok());
  node.kill();
  *mark = before;
  EXPECT_TRUE(node.open_and_load()->is_fresh);
}

}  // namespace
}  // namespace synod::testing
