#include "node/storage/snapshot_reads.hpp"

#include "unit/node/part_fixture.hpp"

namespace synod::testing {
namespace {

class SnapshotReadsTest : public PartFixture {
 protected:
  void read_for(NodeId receiver) {
    reads.start({.range = {RoundNum(5), 0, 1}, .receiver = receiver});
    complete();
  }
  void complete() { world.run_for(storage.latency); }

  World world;
  Disk disk;
  WorldStorage storage{world, disk};
  NotingStorageDriver driver;
  SnapshotReads reads{shared, driver, storage};
};

TEST_F(SnapshotReadsTest, TryAgainWithOneWarningWhileAResourceLacks) {
  storage.read_status = absl::ResourceExhaustedError("no file descriptor");
  read_for(NodeId(2));
  ASSERT_EQ(reads.deadline(), now.after(options.replica.storage_retry));
  now = reads.deadline();
  reads.run_timers();
  complete();
  EXPECT_EQ(driver.turns, 2);
  EXPECT_EQ(driver.warnings.size(), 1u);
  EXPECT_FALSE(stepped);
}

TEST_F(SnapshotReadsTest, StopTheNodeOnlyIfItCannotLoadASnapshotItself) {
  storage.read_status = absl::DataLossError("damaged");
  read_for(NodeId(2));
  EXPECT_TRUE(driver.failure.ok());
  ASSERT_EQ(script().count<protocol::SnapshotRead>(), 1u);
  EXPECT_NE(script().last<protocol::SnapshotRead>()->error, "");
  read_for(NodeId(0));
  EXPECT_TRUE(absl::IsDataLoss(driver.failure));
}

}  // namespace
}  // namespace synod::testing
