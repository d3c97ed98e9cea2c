// Damage, doubt, copies and a full disk.
#include "journal/adoption.hpp"
#include "unit/groups/journal/machine.hpp"

namespace synod::testing {
namespace {

// Group 1 has an entry of the letter b, and so has group 2.
class SharedJournalFaults : public ::testing::Test, public Machine {
 protected:
  SharedJournalFaults() {
    restart();
    populate(1, 2, records_);
    journal->mark_durable();
    loop.run();
  }

  void expect_all_groups_damaged() {
    EXPECT_EQ(restart().memory, MemoryKind::kDamaged);
    EXPECT_TRUE(journal->groups().empty());
    ASSERT_TRUE(create(1).ok());
    EXPECT_EQ(load(1).memory, MemoryKind::kDamaged);
    // The loss outlives a start and a compaction, also for a group that nobody has asked for.
    populate(50, 1, {kIdentity});
    churn_until_compacted(50);
    EXPECT_EQ(restart().memory, MemoryKind::kIntact);
    ASSERT_TRUE(create(2).ok());
    EXPECT_EQ(load(1).memory, MemoryKind::kDamaged);
    EXPECT_EQ(load(2).memory, MemoryKind::kDamaged);
  }
  // Returns how many entries of 1000 bytes the disk took.
  std::uint64_t fill(std::uint64_t group) {
    for (std::uint64_t count = 0; count < 1000; ++count) {
      const absl::Status status = write(group, batch_of({accepted(2, 1000)}));
      if (status.ok()) continue;
      EXPECT_TRUE(absl::IsResourceExhausted(status)) << status;
      return count;
    }
    ADD_FAILURE() << "the disk never fills";
    return 0;
  }
  // Returns the first damage that it finds; empty if there is none.
  std::string scrub_pass() {
    Scrubbed result;
    for (int i = 0; i < 100 && !result.is_last && result.damage.empty(); ++i) {
      result = await<Scrubbed>([&](auto done) { journal->scrub(1 << 20, done); });
    }
    return result.damage;
  }

  const std::vector<Record> records_ = {kIdentity, GenesisRecord{}, accepted(1, 100)};
};

TEST_F(SharedJournalFaults, DamageToTheInventoryTooCostsEveryGroupItsMemory) {
  ASSERT_TRUE(save(1, snapshot(1, kLarge)).ok());
  const std::vector<std::string> large = names("group-");
  rot_entry('b', 40);
  ASSERT_TRUE(disk.rot(names("inventory-").at(0), 20));
  expect_all_groups_damaged();
  EXPECT_FALSE(names("damaged-1-segment-").empty());
  EXPECT_EQ(names("group-"), large);

  ASSERT_TRUE(write(1, batch_of({kIdentity})).ok());
  ASSERT_TRUE(create(3, GroupPast::kNone).ok());
  restart();
  EXPECT_EQ(load(1).memory, MemoryKind::kIntact);
  EXPECT_EQ(load(1).snapshot, std::nullopt);
  EXPECT_EQ(load(3).memory, MemoryKind::kAbsent);
}

TEST_F(SharedJournalFaults, ACopyCountsAsDamage) {
  close();
  disk.become(disk.image());
  expect_all_groups_damaged();
  EXPECT_FALSE(names("copied-1-segment-").empty());
}

TEST_F(SharedJournalFaults, ACopyCanBeAdoptedAfterAStart) {
  ASSERT_TRUE(save(1, snapshot(1, kLarge)).ok());
  churn_until_compacted(2);
  close();
  disk.become(disk.image());
  ASSERT_EQ(restart().memory, MemoryKind::kDamaged);
  journal.reset();
  const auto adoption = await<absl::StatusOr<journal_format::Adoption>>(
      [&](auto done) { adopt(*files, journal_format::AdoptionMode::kAdopt, done); });
  ASSERT_TRUE(adoption.ok()) << adoption.status();
  ASSERT_EQ(restart().memory, MemoryKind::kIntact);
  EXPECT_TRUE(load(1).records == records_);
  EXPECT_EQ(load(1).snapshot, (SavedSnapshot{RoundNum(1), kLarge}));
}

TEST_F(SharedJournalFaults, SnapshotsWithoutSegmentsAreDamage) {
  ASSERT_TRUE(save(1, snapshot(1, kLarge)).ok());
  close();
  SimulatedDisk::Volume volume = disk.volume();
  std::erase_if(volume, [](const auto& file) { return !file.first.starts_with("group-"); });
  disk.roll_back(volume);
  expect_all_groups_damaged();
}

// Group 200 has been idle, so its only copy lies in the last batch.
class SharedJournalAfterCompaction : public SharedJournalFaults {
 protected:
  SharedJournalAfterCompaction() {
    populate(100, 8, {kIdentity, accepted(2, 300)});
    populate(200, 1, {kIdentity, accepted(25, 100)});
    EXPECT_TRUE(write(1, batch_of({accepted(2, 20'000)})).ok());
    EXPECT_TRUE(remove(1).ok());
    EXPECT_EQ(journal->status().compactions, 1u);
    cut_power();
    rot_entry('z', 40);
  }
};

TEST_F(SharedJournalAfterCompaction, ADamagedCopyIsNoTornWrite) { expect_all_groups_damaged(); }

TEST_F(SharedJournalAfterCompaction, NorIsItIfTheMarkIsLostToo) {
  disk.put("mark", {});
  EXPECT_TRUE(absl::IsDataLoss(start().status()));
  expect_all_groups_damaged();
}

TEST_F(SharedJournalFaults, ADamagedRemovalIsNoTornWrite) {
  ASSERT_TRUE(remove(1).ok());
  cut_power();
  const std::string name = names("segment-").front();
  ASSERT_TRUE(disk.rot(name, Payload::copy_of(*disk.content(name)).text().rfind("SYNB") + 66));
  EXPECT_EQ(restart().memory, MemoryKind::kDamaged);
}

TEST_F(SharedJournalFaults, EachGroupIsInDoubtUntilItHasWritten) {
  ASSERT_TRUE(write(1, batch_of({accepted(25, 100)})).ok());
  cut_power();
  rot_entry('z', 40);
  EXPECT_TRUE(restart().is_doubtful);
  EXPECT_FALSE(load(1).is_fresh);
  EXPECT_TRUE(load(1).records == records_);
  ASSERT_TRUE(write(1, batch_of({promise(1)})).ok());
  EXPECT_TRUE(restart().is_fresh);
  EXPECT_TRUE(load(1).is_fresh);
  EXPECT_FALSE(load(2).is_fresh);
  churn_until_compacted(1);
  restart();
  EXPECT_FALSE(load(2).is_fresh);
  ASSERT_TRUE(write(2, batch_of({promise(1)})).ok());
  EXPECT_TRUE(load(2).is_fresh);
}

TEST_F(SharedJournalFaults, EachGroupHearsOfACrashUntilItHasWritten) {
  restart();
  EXPECT_TRUE(load(2).was_closed);
  cut_power();
  restart();
  EXPECT_FALSE(load(1).was_closed);
  ASSERT_TRUE(write(1, batch_of({promise(1)})).ok());
  EXPECT_TRUE(restart().was_closed);
  EXPECT_TRUE(load(1).was_closed);
  EXPECT_FALSE(load(2).was_closed);
}

TEST_F(SharedJournalFaults, DamageToAFirstWriteIsNoTornWrite) {
  populate(3, 1, {kIdentity, accepted(25, 100)});
  cut_power();
  rot_entry('z', 40);
  expect_all_groups_damaged();
}

TEST_F(SharedJournalFaults, AMemoryThatALostEndHasTakenLeavesNoSnapshot) {
  ASSERT_TRUE(create(3).ok());
  const Bytes earlier_mark = *disk.content("mark");
  ASSERT_TRUE(write(3, batch_of({kIdentity, accepted(25, 100)})).ok());
  ASSERT_TRUE(save(3, snapshot(1, kLarge)).ok());
  cut_power();
  rot_entry('z', 40);
  disk.overwrite("mark", 0, earlier_mark);
  ASSERT_TRUE(restart().is_doubtful);
  EXPECT_EQ(load(3).memory, MemoryKind::kAbsent);
  ASSERT_TRUE(write(3, batch_of({kIdentity})).ok());
  EXPECT_EQ(load(3).snapshot, std::nullopt);
}

TEST_F(SharedJournalFaults, AnUnreadableLargeSnapshotIsALostOne) {
  ASSERT_TRUE(save(1, snapshot(5, kLarge)).ok());
  ASSERT_TRUE(write(1, checkpoint_of(5, {kIdentity, GenesisRecord{}})).ok());
  disk.make_unreadable(names("group-").at(0), 600);
  ASSERT_EQ(restart().memory, MemoryKind::kIntact);
  EXPECT_EQ(load(1).loss.value_or(KnownLoss{}).snapshot, RoundNum(5));
  EXPECT_TRUE(load(2).records == records_);
}

TEST_F(SharedJournalFaults, ALostLargeSnapshotIsAKnownLossOfItsGroupAlone) {
  const std::vector<Record> checkpoint = {kIdentity, GenesisRecord{}, promise(4)};
  churn_until_compacted(2);
  ASSERT_TRUE(write(1, batch_of({accepted(2, 100)})).ok());
  ASSERT_TRUE(write(1, checkpoint_of(5, checkpoint)).ok());
  ASSERT_TRUE(save(1, snapshot(5, kLarge)).ok());
  churn_until_compacted(2);
  ASSERT_TRUE(disk.rot(names("group-").at(0), 200));
  for (int life = 0; life < 2; ++life) {
    ASSERT_EQ(restart().memory, MemoryKind::kIntact);
    EXPECT_FALSE(load(2).loss.has_value());
    const Loaded loaded = load(1);
    ASSERT_TRUE(loaded.loss.has_value() && loaded.has_more_records);
    EXPECT_EQ(loaded.loss->snapshot, RoundNum(5));
    EXPECT_EQ(names("group-").size(), 1u);
    const auto part =
        await<absl::StatusOr<RecordPart>>([&](auto done) { storage(1).read_records(done); });
    EXPECT_TRUE(part.ok() && part->is_last && part->records == checkpoint);
  }
  ASSERT_TRUE(save(1, snapshot(6, kSmall)).ok());
  EXPECT_TRUE(names("group-").empty());
  restart();
  EXPECT_FALSE(load(1).loss.has_value());
}

// No compaction has removed the earlier writes, but they lack the entries up to the snapshot.
TEST_F(SharedJournalFaults, ALostSnapshotOfAnotherNodeIsAKnownLossAtOnce) {
  ASSERT_TRUE(save(1, snapshot(5, kLarge)).ok());
  ASSERT_TRUE(write(1, checkpoint_of(5, {kIdentity, GenesisRecord{}})).ok());
  ASSERT_TRUE(disk.rot(names("group-").at(0), 200));
  ASSERT_EQ(restart().memory, MemoryKind::kIntact);
  EXPECT_EQ(load(1).loss.value_or(KnownLoss{}).snapshot, RoundNum(5));
}

// A node that finds such a snapshot writes the checkpoint before any record that depends on it.
TEST_F(SharedJournalFaults, SoIsOneThatGetsItsCheckpointOnlyAfterACrash) {
  ASSERT_TRUE(save(1, snapshot(5, kLarge)).ok());
  cut_power();
  restart();
  ASSERT_TRUE(load(1).snapshot.has_value());
  ASSERT_TRUE(write(1, checkpoint_of(5, {kIdentity, GenesisRecord{}})).ok());
  ASSERT_TRUE(disk.rot(names("group-").at(0), 200));
  restart();
  EXPECT_EQ(load(1).loss.value_or(KnownLoss{}).snapshot, RoundNum(5));
}

TEST_F(SharedJournalFaults, AScrubRepairsDamageWithoutTheGroups) {
  storages.clear();
  rot_entry('b', 40);
  EXPECT_NE(scrub_pass(), "");
  EXPECT_EQ(scrub_pass(), "");
  cut_power();
  ASSERT_EQ(restart().memory, MemoryKind::kIntact);
  EXPECT_TRUE(load(2).records == records_);
}

TEST_F(SharedJournalFaults, AScrubReplacesADamagedInventory) {
  EXPECT_EQ(scrub_pass(), "");
  const std::string name = names("inventory-").at(0);
  ASSERT_TRUE(disk.rot(name, 20));
  EXPECT_EQ(scrub_pass(), name + ": the checksum does not hold");
  EXPECT_EQ(scrub_pass(), "");
  EXPECT_EQ(names("inventory-").size(), 1u);
  rot_entry('b', 40);
  EXPECT_EQ(restart().memory, MemoryKind::kIntact);
}

TEST_F(SharedJournalFaults, AFailedSyncStopsAllGroups) {
  disk.faults().sync_errors = 1;
  const absl::Status failure = write(1, batch_of({promise(1)}));
  EXPECT_FALSE(failure.ok() || absl::IsResourceExhausted(failure));
  EXPECT_EQ(write(2, batch_of({promise(1)})), failure);
  EXPECT_EQ(save(2, snapshot(1, kLarge)), failure);
  EXPECT_EQ(create(3), failure);
  EXPECT_EQ(remove(2), failure);
}

TEST_F(SharedJournalFaults, OnAFullDiskASnapshotOrARemovalFreesSpace) {
  disk.faults().capacity = 200'000;
  for (std::uint64_t round = 10; round < 16; ++round) {
    EXPECT_GT(fill(1), 25u) << round;
    EXPECT_TRUE(storage(2).is_nearly_full());
    ASSERT_TRUE(save(1, snapshot(round, round % 2 == 0 ? kSmall : kLarge)).ok());
    ASSERT_TRUE(write(1, checkpoint_of(round, {kIdentity})).ok());
  }
  fill(1);
  ASSERT_TRUE(remove(1).ok());
  ASSERT_TRUE(write(2, batch_of({accepted(2, 20'000)})).ok());
  restart();
  EXPECT_EQ(load(2).records.size(), records_.size() + 1);
}

TEST_F(SharedJournalFaults, WritesGoOnWhenAnotherProgramFreesTheDisk) {
  disk.faults().capacity = disk.used();
  fill(1);
  EXPECT_TRUE(absl::IsResourceExhausted(save(1, snapshot(1, 50'000))));
  disk.faults().capacity.reset();
  churn_until_compacted(1);
  EXPECT_FALSE(storage(1).is_nearly_full());
}

TEST_F(SharedJournalFaults, AViolationBarsItsGroupAloneUntilThatIsRemoved) {
  const auto load_status = [this] {
    return await<absl::StatusOr<Loaded>>([&](auto done) { storage(1).load(done); }).status();
  };
  storage(1).keep_violation("two entries in one round");
  restart();
  EXPECT_TRUE(absl::IsFailedPrecondition(load_status()));
  EXPECT_EQ(Payload::copy_of(*disk.content("violation-1")).text(), "two entries in one round\n");
  EXPECT_TRUE(load(2).records == records_);

  close();
  disk.become(disk.image());
  ASSERT_EQ(restart().memory, MemoryKind::kDamaged);
  ASSERT_TRUE(create(1).ok());
  EXPECT_TRUE(absl::IsFailedPrecondition(load_status()));
  ASSERT_TRUE(remove(1).ok());
  ASSERT_TRUE(create(1).ok());
  restart();
  EXPECT_TRUE(load_status().ok());
}

TEST_F(SharedJournalFaults, AOneGroupJournalRefusesTheDirectory) {
  storages.clear();
  journal.reset();
  Journal other(*files, options.journal);
  const auto loaded = await<absl::StatusOr<Loaded>>([&](auto done) { other.load(done); });
  EXPECT_TRUE(absl::IsFailedPrecondition(loaded.status()));
}

TEST(SharedJournalStart, RefusesTheDirectoryOfOneGroup) {
  JournalOnDisk single;
  ASSERT_TRUE(single.open_and_load().ok());
  ASSERT_TRUE(single.write(batch_of({kIdentity})).ok());
  single.close();
  Machine machine;
  machine.disk.become(single.disk.image());
  const absl::Status refusal = machine.start().status();
  EXPECT_TRUE(absl::IsFailedPrecondition(refusal));
  EXPECT_NE(refusal.message().find("a node without groups"), std::string::npos) << refusal;
  EXPECT_EQ(machine.disk.image(), single.disk.image());
}

}  // namespace
}  // namespace synod::testing
