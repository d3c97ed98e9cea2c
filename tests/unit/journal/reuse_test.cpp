// When a journal pads its batches, which files it reuses, and what that costs.
#include <gtest/gtest.h>

#include <functional>
#include <set>

#include "journal/adoption.hpp"
#include "unit/journal/reusing_node.hpp"

namespace synod::testing {
namespace {

std::set<std::uint64_t> segment_files(const SimulatedDisk& disk) {
  std::set<std::uint64_t> numbers;
  for (const auto& [name, file] : disk.volume()) {
    if (name.starts_with("segment")) numbers.insert(file.identity.number);
  }
  return numbers;
}

std::uint32_t version_of_segment(const SimulatedDisk& disk, std::uint64_t sequence) {
  return ByteReader(std::span(*disk.content(segment(sequence))).subspan(8)).u32();
}

TEST(JournalReuse, PaddingWaitsForTheNodesWordAndThenStays) {
  JournalOnDisk node;
  ASSERT_TRUE(node.open_and_load().ok());
  ASSERT_TRUE(node.write(batch_of({kAll[0]})).ok());
  ASSERT_TRUE(node.write(checkpoint_of(0, {kAll[0]})).ok());
  EXPECT_EQ(node.disk.names(), (std::vector<std::string>{"mark", segment(2)}));
  EXPECT_EQ(version_of_segment(node.disk, 2), 5u);
  EXPECT_EQ(node.journal->write_status().path, WritePath::kBuffered);

  node.journal->allow_format(8);
  node.loop.run();
  EXPECT_EQ(node.journal->write_status().path, WritePath::kDirect);
  ASSERT_TRUE(node.write(batch_of({promise(1)})).ok());
  EXPECT_EQ(version_of_segment(node.disk, 3), 6u);
  EXPECT_LT(node.disk.content(segment(2))->size(), 512u);

  ASSERT_TRUE(node.write(batch_of({promise(2)})).ok());
  node.kill();
  EXPECT_EQ(node.open_and_load()->records, (std::vector{kAll[0], promise(1), promise(2)}));
  EXPECT_EQ(version_of_segment(node.disk, 4), 6u);
  EXPECT_EQ(node.journal->write_status().sector_bytes, 512u);
}

TEST(JournalReuse, ALargeBatchInANewSegmentIsWrittenToTheEndOfItsBlock) {
  ReusingNode node(1, 4u << 20);
  for (std::size_t bytes = 40'000; bytes < 45'000; bytes += 500) {
    const std::uint64_t written_before = node.journal->write_status().bytes;
    node.append_entries(1, bytes);
    const std::uint64_t written = node.journal->write_status().bytes - written_before;
    EXPECT_EQ((node.last_batch().header.offset + written) % FileSystem::kSectorAlignment, 0u);
    EXPECT_LT(written, bytes + bytes / 32 + FileSystem::kSectorAlignment);
  }
  node.crash();
  EXPECT_EQ(node.open_and_load()->records, node.records);
}

TEST(JournalReuse, PaddingTakesNoNewSegmentFromADiskThatIsNearlyFull) {
  JournalOnDisk node;
  ASSERT_TRUE(node.open_and_load().ok());
  ASSERT_TRUE(node.write(batch_of({kAll[0]})).ok());
  node.disk.faults().capacity = node.disk.used() + 8192;
  (void)node.journal->space_left();
  node.journal->allow_format(8);
  ASSERT_TRUE(node.write(batch_of({promise(1)})).ok());
  EXPECT_EQ(node.disk.names(), (std::vector<std::string>{"mark", segment(1)}));
}

TEST(JournalReuse, AFileSystemThatTellsNoSectorSizeGetsNoPadding) {
  JournalOnDisk node;
  node.disk.set_sector_bytes(0);
  ASSERT_TRUE(node.open_and_load().ok());
  node.journal->allow_format(8);
  ASSERT_TRUE(node.write(batch_of({kAll[0]})).ok());
  EXPECT_EQ(version_of_segment(node.disk, 1), 5u);
}

TEST(JournalReuse, AJournalMovesToADiskWithOtherSectors) {
  ReusingNode node;
  for (const std::uint32_t sector : {4096u, 128u, 0u, 512u}) {
    node.reach_a_reused_segment();
    node.close();
    node.disk.set_sector_bytes(sector);
    const auto loaded = node.open_and_load();
    EXPECT_EQ(loaded->records, node.records) << sector;
    EXPECT_FALSE(loaded->is_doubtful) << loaded->detail;
    if (sector != 0) continue;
    node.append_entries(15, 1200);
    node.take_snapshot();
    EXPECT_EQ(node.spares().size(), 0u);
    node.close();
    node.disk.set_sector_bytes(512);
    ASSERT_TRUE(node.open_and_load().ok());
  }
}

TEST(JournalReuse, ASteadyJournalMakesNoFileAndWritesLittleMoreThanItsEntries) {
  ReusingNode node(1, 256u << 10);
  constexpr int kBatches = 100;
  constexpr int kEntries = 32;
  constexpr std::size_t kEntryBytes = 256;
  const auto cycle = [&node] {
    for (int batch = 0; batch < kBatches; ++batch) {
      std::vector<Record> entries;
      entries.reserve(kEntries);
      for (int i = 0; i < kEntries; ++i) entries.push_back(accepted(++node.round, kEntryBytes));
      node.append(entries);
    }
    node.take_snapshot();
  };
  for (int i = 0; i < 3; ++i) cycle();
  const std::set<std::uint64_t> files = segment_files(node.disk);
  const std::uint64_t before = node.journal->write_status().bytes;
  for (int i = 0; i < 3; ++i) cycle();
  EXPECT_EQ(segment_files(node.disk), files);
  EXPECT_EQ(node.journal->size(), node.disk.used());
  EXPECT_LT(node.journal->write_status().bytes - before,
            kEntryBytes * 3 * kBatches * kEntries * 13 / 10);
}

TEST(JournalReuse, TheSparesAreBoundedAndAStartRemovesThem) {
  ReusingNode node;
  node.append_entries(70, 1200);
  node.take_snapshot();
  EXPECT_EQ(node.spares().size(), node.options.spare_segments_max);
  node.close();
  EXPECT_EQ(node.open_and_load()->records, node.records);
  EXPECT_EQ(node.spares().size(), 0u);
}

TEST(JournalReuse, CheckpointsWhoseSnapshotsFailTakeLittleSpace) {
  ReusingNode node;
  for (std::uint64_t round = 1; round <= 10; ++round) {
    ASSERT_TRUE(node.write(checkpoint_of(round, {kAll[0]})).ok());
  }
  EXPECT_LT(node.disk.used(), 3 * node.options.segment_bytes);
}

// Their sectors begin with anything, and a segment of an earlier process may be such a one.
TEST(JournalReuse, ASegmentWithoutPaddingIsNotReused) {
  JournalOnDisk node;
  ASSERT_TRUE(node.open_and_load().ok());
  ASSERT_TRUE(node.write(batch_of({kAll[0], accepted(1, 3000)})).ok());
  ASSERT_TRUE(node.write(batch_of({accepted(2, 3000)})).ok());
  node.journal->allow_format(8);
  ASSERT_TRUE(node.write(checkpoint_of(0, {kAll[0]})).ok());
  EXPECT_EQ(node.disk.names(), (std::vector<std::string>{"mark", segment(3)}));
}

TEST(JournalReuse, TheSparesGiveWayWhenSpaceIsShort) {
  const std::vector<std::function<void(ReusingNode&)>> shortages = {
      [](ReusingNode& node) {
        node.disk.faults().capacity = node.disk.used() + 7 * node.options.segment_bytes;
        (void)node.journal->space_left();
      },
      [](ReusingNode& node) {
        node.disk.faults().capacity = node.disk.used() + 9 * node.options.segment_bytes;
        node.journal->keep_free(2 * node.options.segment_bytes);
        (void)node.journal->space_left();
      },
      [](ReusingNode& node) {
        node.disk.faults().capacity = node.disk.used();
        EXPECT_TRUE(absl::IsResourceExhausted(node.save(snapshot(99, 5000))));
        EXPECT_EQ(node.save(snapshot(99, 5000)), absl::OkStatus());
      },
      [](ReusingNode& node) {
        node.disk.faults().capacity = node.disk.used();
        node.disk.faults().copies_on_write = true;
        EXPECT_TRUE(absl::IsResourceExhausted(node.write(batch_of({accepted(99, 900)}))));
        node.append({promise(1)});
      }};
  for (const auto& shortage : shortages) {
    ReusingNode node;
    node.reach_a_reused_segment();
    shortage(node);
    node.loop.run();
    EXPECT_EQ(node.spares().size(), 0u);
    node.disk.faults() = {};
    node.crash_losing_all();
    const auto loaded = node.open_and_load();
    EXPECT_EQ(loaded->records, node.records);
    EXPECT_FALSE(loaded->is_doubtful) << loaded->detail;
  }
}

TEST(JournalReuse, ASpareThatCannotBeRenamedIsReplacedByANewFile) {
  ReusingNode node;
  node.reach_a_reused_segment();
  node.disk.faults().rename_errors = 1;
  node.append_entries(8, 1200);
  EXPECT_EQ(node.disk.counts().rename_errors, 1u);
  EXPECT_EQ(node.journal->size(), node.disk.used());
  node.kill();
  EXPECT_EQ(node.open_and_load()->records, node.records);
}

TEST(JournalReuse, ASpareWithAHardLinkIsNotOverwritten) {
  ReusingNode node;
  node.reach_a_reused_segment();
  std::set<std::uint64_t> linked;
  auto volume = node.disk.volume();
  for (const std::string& name : node.spares()) {
    FileIdentity& identity = volume.at(name).identity;
    identity.has_other_name = true;
    linked.insert(identity.number);
  }
  node.disk.roll_back(volume);
  node.append_entries(30, 1200);
  for (const std::uint64_t number : segment_files(node.disk)) EXPECT_FALSE(linked.contains(number));
  node.kill();
  EXPECT_EQ(node.open_and_load()->records, node.records);
}

TEST(JournalReuse, ASpareNeverReplacesTheSegmentThatTheNextBatchHasBegun) {
  ReusingNode node;
  node.reach_a_reused_segment();
  node.append_entries(3, 1200);
  const WriteBatch first = batch_of({accepted(100, 1200)});
  const WriteBatch second = batch_of({accepted(101, 6000)});
  absl::Status status = absl::UnknownError("no answer");
  (void)node.journal->write(first, [&](const absl::Status& /*status*/) {
    (void)node.journal->write(second, [&](const absl::Status& result) { status = result; });
  });
  node.loop.run();
  ASSERT_EQ(status, absl::OkStatus());
  node.kill();
  node.records.insert(node.records.end(), {first.records[0], second.records[0]});
  EXPECT_EQ(node.open_and_load()->records, node.records);
}

TEST(JournalReuse, ACopyOfAReusedSegmentIsRecognisedAndCanBeAdopted) {
  ReusingNode node;
  node.reach_a_reused_segment();
  node.append_entries(3, 1200);
  node.close();
  node.disk.become(node.disk.image());
  EXPECT_EQ(node.open_and_load()->memory, MemoryKind::kDamaged);
  node.close();
  node.open();
  absl::Status adopted = absl::UnknownError("no answer");
  journal_format::adopt(*node.files, journal_format::AdoptionMode::kAdopt,
                        [&](const auto& adoption) { adopted = adoption.status(); });
  node.loop.run();
  ASSERT_EQ(adopted, absl::OkStatus());
  node.close();
  EXPECT_EQ(node.open_and_load()->records, node.records);
}

}  // namespace
}  // namespace synod::testing
