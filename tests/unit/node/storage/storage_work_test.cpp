#include "node/storage/storage_work.hpp"

#include <optional>

#include "node/shared/descriptors.hpp"
#include "unit/node/part_fixture.hpp"

namespace synod::testing {
namespace {

class StorageWorkTest : public PartFixture {
 protected:
  StorageWorkTest() {
    storage.mode = WorldStorage::Mode::kNever;
    work.emplace(shared, driver, runtime, storage, state, stats, leaving);
  }

  // Begins to write a record for which a message waits.
  void write_vote() {
    protocol::Output output;
    output.records.emplace_back(IdentityRecord{Incarnation(1)});
    output.sequence = 1;
    output.after_records.push_back({{NodeId(2)}, protocol::Note{"vote", {}}});
    work->gather(output);
    work->start_write();
  }

  World world;
  WorldRuntime runtime{world};
  Disk disk;
  WorldStorage storage{world, disk};
  NotingStorageDriver driver;
  std::vector<Outgoing> leaving;
  std::optional<StorageWork> work;
};

TEST_F(StorageWorkTest, LetsAVoteGoInTheTurnThatEndsItsWrite) {
  write_vote();
  EXPECT_TRUE(leaving.empty());
  EXPECT_FALSE(work->is_finished());
  ASSERT_TRUE(storage.complete());
  EXPECT_EQ(driver.turns, 1);
  EXPECT_EQ(leaving.size(), 1u);
  EXPECT_EQ(script().count<protocol::Written>(), 1u);
  EXPECT_TRUE(work->is_finished());
}

TEST_F(StorageWorkTest, StopsTheNodeAfterAFailedWrite) {
  write_vote();
  ASSERT_TRUE(storage.complete(absl::DataLossError("broken")));
  EXPECT_TRUE(absl::IsDataLoss(driver.failure));
  EXPECT_TRUE(leaving.empty());
  EXPECT_FALSE(stepped);
}

TEST_F(StorageWorkTest, IsInTroubleUntilAWriteFindsSpaceAgain) {
  options.replica.limits.unwritten_bytes_max = 0;
  write_vote();
  EXPECT_EQ(work->load(), DiskLoad::kBehind);
  ASSERT_TRUE(storage.complete(absl::ResourceExhaustedError("full")));
  EXPECT_EQ(work->load(), DiskLoad::kBehindInTrouble);
  ASSERT_EQ(work->deadline(), now.after(options.replica.storage_retry));

  now = work->deadline();
  work->run_timers();
  ASSERT_TRUE(storage.complete());
  EXPECT_EQ(work->load(), DiskLoad::kKeepsUp);
  ASSERT_EQ(script().count<protocol::StorageTrouble>(), 2u);
  EXPECT_FALSE(script().last<protocol::StorageTrouble>()->trouble);
}

TEST_F(StorageWorkTest, WritesLazyRecordsBeforeTheyMakeItRefuseAppends) {
  options.replica.limits.unwritten_bytes_max = 4096;
  for (std::uint64_t round = 1; round <= 100; ++round) {
    protocol::Output output;
    output.lazy_records.emplace_back(CommitMarkRecord{RoundNum(round)});
    output.sequence = round;
    work->gather(output);
    ASSERT_EQ(work->load(), DiskLoad::kKeepsUp) << round;
    work->start_write();
    (void)storage.complete();
  }
  EXPECT_LT(stats.writes, 20u) << "the records still share their writes";
}

TEST_F(StorageWorkTest, HoldsNoSnapshotThatIsSavedAfterTheNodeHasFailed) {
  protocol::Output output;
  output.snapshot_part.emplace().is_last = true;
  phase = RunnerPhase::kFailed;
  work->pass_on_snapshot_work(output);
  world.run_for(std::chrono::seconds(1));
  ASSERT_EQ(driver.turns, 1);
  EXPECT_FALSE(work->holds().lend().has_value());
}

TEST_F(StorageWorkTest, DoesNotBlameSpaceForALackOfDescriptors) {
  storage.mode = WorldStorage::Mode::kFull;
  storage.full_save = lack_of_descriptors("open x");
  protocol::Output output;
  output.snapshot_part.emplace().is_last = true;
  work->pass_on_snapshot_work(output);
  world.run_for(std::chrono::seconds(1));
  EXPECT_EQ(driver.warnings,
            std::vector<std::string>{"the storage cannot save a snapshot: open x. Raise the limit "
                                     "on open files (ulimit -n)"});
}

TEST_F(StorageWorkTest, WithoutAScrubOnlyACheckpointRepairsDamage) {
  options.replica.scrub_bytes_per_second = 0;
  work->note_damage();
  write_vote();
  ASSERT_TRUE(storage.complete());
  EXPECT_TRUE(work->status(now).scrub.has_damage());

  protocol::Output output;
  output.records.emplace_back(IdentityRecord{Incarnation(1)});
  output.sequence = 2;
  output.checkpoint = true;
  work->gather(output);
  work->want_all();
  work->start_write();
  ASSERT_TRUE(storage.complete());
  EXPECT_EQ(work->status(now).scrub.damage_repaired, 1u);
}

TEST_F(StorageWorkTest, IgnoresAWriteThatEndsAfterIt) {
  write_vote();
  work.reset();
  ASSERT_TRUE(storage.complete());
  EXPECT_EQ(driver.turns, 0);
}

}  // namespace
}  // namespace synod::testing
