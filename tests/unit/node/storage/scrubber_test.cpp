#include "node/storage/scrubber.hpp"

#include "unit/node/part_fixture.hpp"

namespace synod::testing {
namespace {

// The storage has no check of its own, as one that a user wrote.
class ScrubberTest : public PartFixture {
 protected:
  static constexpr std::uint64_t kSize = 100'000;

  ScrubberTest() {
    options.replica.scrub_bytes_per_second = 10'000;
    auto snapshot = std::make_shared<Snapshot>();
    snapshot->round = RoundNum(5);
    snapshot->bytes.resize(kSize);
    storage.save(as_part(snapshot), [](const absl::Status&) {});
    world.run_for(storage.latency);
    schedule.saved({RoundNum(5), kSize});
  }

  void run_for(int seconds) {
    const Timestamp end = now.after(std::chrono::seconds(seconds));
    while (scrubber.deadline() <= end) {
      now = scrubber.deadline();
      scrubber.run_timers();
      world.run_for(storage.latency);
    }
    now = end;
  }

  World world;
  Disk disk;
  WorldStorage storage{world, disk};
  NotingStorageDriver driver;
  SnapshotSchedule schedule{0, std::chrono::seconds(1)};
  Scrubber scrubber{shared, driver, storage, schedule};
};

TEST_F(ScrubberTest, KeepsItsRateAndPausesAfterAPass) {
  scrubber.start();
  run_for(5 + 3);
  EXPECT_EQ(scrubber.status().bytes, 40'000u);
  run_for(7 + 4);
  EXPECT_EQ(scrubber.status().bytes, kSize);
  EXPECT_EQ(scrubber.status().passes, 1u);
  run_for(1);
  EXPECT_EQ(scrubber.status().bytes, kSize + 10'000);
  EXPECT_FALSE(stepped);
}

TEST_F(ScrubberTest, IsOffAtARateOfZero) {
  options.replica.scrub_bytes_per_second = 0;
  scrubber.start();
  EXPECT_EQ(scrubber.deadline(), Timestamp::max());
}

TEST_F(ScrubberTest, WarnsOnceAndAsksForSnapshotsLessAndLessOften) {
  storage.read_status = absl::DataLossError("rotten");
  scrubber.start();
  run_for(5 + 5 + 10 + 20 + 39);
  EXPECT_EQ(script().count<protocol::TakeSnapshot>(), 4u);
  EXPECT_EQ(driver.warnings.size(), 1u);
  EXPECT_TRUE(scrubber.status().has_damage());

  storage.read_status = absl::OkStatus();
  run_for(1);
  EXPECT_EQ(driver.warnings.size(), 2u);
  EXPECT_EQ(scrubber.status().damage_found, 1u);
  EXPECT_EQ(scrubber.status().damage_repaired, 1u);
}

TEST_F(ScrubberTest, WhenOffAsksForSnapshotsUntilOneHasReplacedTheDamage) {
  options.replica.scrub_bytes_per_second = 0;
  scrubber.note_checkpoint(RoundNum(5));
  scrubber.note_damage();
  run_for(5 + 5 + 10 + 20 + 39);
  EXPECT_EQ(script().count<protocol::TakeSnapshot>(), 4u);
  EXPECT_TRUE(scrubber.status().has_damage());

  scrubber.note_checkpoint(RoundNum(9));
  scrubber.look_for_cure();
  EXPECT_TRUE(scrubber.status().has_damage());
  schedule.saved({RoundNum(9), kSize});
  scrubber.look_for_cure();
  EXPECT_EQ(scrubber.status().damage_repaired, 1u);
  EXPECT_EQ(scrubber.status().bytes + scrubber.status().passes, 0u);
  EXPECT_EQ(scrubber.deadline(), Timestamp::max());
}

TEST_F(ScrubberTest, WhenOffAsksForNoSnapshotWhileEntriesAreMissing) {
  options.replica.scrub_bytes_per_second = 0;
  script().view.floor = RoundNum(7);
  scrubber.note_damage();
  EXPECT_EQ(scrubber.deadline(), Timestamp::max());
  script().view.floor = RoundNum(0);
  scrubber.look_for_cure();
  run_for(5);
  EXPECT_EQ(script().count<protocol::TakeSnapshot>(), 1u);
}

TEST_F(ScrubberTest, WhenOffCountsLostVotesAsRepairedAtTheAdmission) {
  options.replica.scrub_bytes_per_second = 0;
  script().view.is_unsure = true;
  scrubber.note_lost_votes();
  scrubber.note_checkpoint(RoundNum(5));
  scrubber.look_for_cure();
  EXPECT_TRUE(scrubber.status().has_damage());
  EXPECT_EQ(scrubber.deadline(), Timestamp::max());
  script().view.is_unsure = false;
  scrubber.look_for_cure();
  EXPECT_EQ(scrubber.status().damage_repaired, 1u);
}

TEST_F(ScrubberTest, TakesALackOfDescriptorsForNoDamage) {
  storage.read_status = absl::ResourceExhaustedError("no file descriptor");
  scrubber.start();
  run_for(20);
  EXPECT_GT(driver.turns, 1);
  EXPECT_EQ(scrubber.status().damage_found, 0u);
}

}  // namespace
}  // namespace synod::testing
