#include <synod/checksum.hpp>
#include <synod/journal.hpp>

#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "journal/format.hpp"
#include "unit/journal/support.hpp"

namespace synod::testing {
namespace {

const std::vector<Record> kFirst = {IdentityRecord{kMemory}, promise(1)};

TEST(Journal, OneWriteAndOneSyncForEachBatch) {
  JournalOnDisk node;
  node.options.segment_bytes = 1 << 20;
  ASSERT_TRUE(node.open_and_load().ok());
  ASSERT_TRUE(node.write(batch_of(kFirst)).ok());
  const std::uint64_t before = node.disk.syncs();
  for (std::uint64_t counter = 2; counter < 102; ++counter) {
    ASSERT_TRUE(node.write(batch_of({promise(counter), accepted(counter, 100)})).ok());
  }
  EXPECT_EQ(node.disk.syncs() - before, 100u);
}

// Such a disk shows which writes are longer than their batch: only they find no space.
TEST(Journal, FewBatchesWriteZerosAheadAndNoneNeedsSpaceForThem) {
  JournalOnDisk node;
  node.options.segment_bytes = 4 << 20;
  ASSERT_TRUE(node.open_and_load().ok());
  ASSERT_TRUE(node.write(batch_of(kFirst)).ok());
  node.disk.faults().copies_on_write = true;
  node.disk.faults().capacity = node.disk.used() + 2000;
  for (std::uint64_t round = 1; round <= 800; ++round) {
    ASSERT_TRUE(node.write(batch_of({accepted(round, 1000)})).ok());
  }
  EXPECT_EQ(node.disk.counts().refused, 7u) << "one for each 128 KiB";
  node.crash();
  const auto loaded = node.open_and_load();
  ASSERT_TRUE(loaded.ok());
  EXPECT_EQ(loaded->records.size(), kFirst.size() + 800);
}

TEST(Journal, NoVoteWaitsForMegabytesOfZeros) {
  JournalOnDisk node;
  node.options.segment_bytes = 16 << 20;
  ASSERT_TRUE(node.open_and_load().ok());
  ASSERT_TRUE(node.write(batch_of(kFirst)).ok());
  // The disk refuses any larger write.
  node.disk.faults().copies_on_write = true;
  node.disk.faults().capacity = node.disk.used() + 160'000;
  ASSERT_TRUE(node.write(batch_of({accepted(1, 20'000)})).ok());
  EXPECT_EQ(node.disk.counts().refused, 0u);
}

TEST(Journal, ReusesItsSegmentAfterACleanEnd) {
  JournalOnDisk node;
  ASSERT_TRUE(node.open_and_load().ok());
  ASSERT_TRUE(node.write(batch_of(kFirst)).ok());
  for (int i = 0; i < 3; ++i) {
    node.close();
    const auto loaded = node.open_and_load();
    ASSERT_TRUE(loaded.ok());
    EXPECT_TRUE(loaded->records == kFirst);
    EXPECT_EQ(node.disk.names(), (std::vector<std::string>{"mark", segment(1)}));
  }
}

TEST(Journal, StartsThatWriteNothingDoNotFillTheDisk) {
  JournalOnDisk node;
  ASSERT_TRUE(node.open_and_load().ok());
  ASSERT_TRUE(node.write(batch_of(kFirst)).ok());
  for (int i = 0; i < 10; ++i) {
    node.crash();
    const auto loaded = node.open_and_load();
    ASSERT_TRUE(loaded.ok());
    EXPECT_TRUE(loaded->records == kFirst);
  }
  EXPECT_LE(node.disk.names().size(), 3u);
}

// Each kill left a whole segment behind: 40 of them took 700 MB.
TEST(Journal, ManyKillsTakeNoMoreSpaceThanWhatWasWritten) {
  JournalOnDisk node;
  node.options.segment_bytes = 1u << 20;
  ASSERT_TRUE(node.open_and_load().ok());
  ASSERT_TRUE(node.write(batch_of(kFirst)).ok());
  for (std::uint64_t i = 1; i <= 40; ++i) {
    ASSERT_TRUE(node.write(batch_of({accepted(i, 1000)})).ok());
    node.kill();
    const auto loaded = node.open_and_load();
    ASSERT_TRUE(loaded.ok());
    ASSERT_EQ(loaded->records.size(), kFirst.size() + i);
  }
  EXPECT_LE(node.disk.used(), (1u << 20) + 40 * 3000);
  EXPECT_EQ(node.journal->size(), node.disk.used());
}

// It gives back what was reserved, and goes on in what is left.
TEST(Journal, AStartOnAFullDiskFreesWhatItCan) {
  JournalOnDisk node;
  node.options.segment_bytes = 1u << 20;
  ASSERT_TRUE(node.open_and_load().ok());
  ASSERT_TRUE(node.write(batch_of(kFirst)).ok());
  node.disk.faults().capacity = node.disk.used();
  for (int i = 0; i < 10; ++i) {
    node.kill();
    const auto loaded = node.open_and_load();
    ASSERT_TRUE(loaded.ok()) << loaded.status();
    ASSERT_EQ(loaded->records.size(), kFirst.size() + static_cast<std::size_t>(i));
    ASSERT_TRUE(node.write(batch_of({accepted(1, 5000)})).ok());
  }
}

// While there is still room for a snapshot, which lets older segments go.
TEST(Journal, SaysThatTheDiskIsNearlyFull) {
  JournalOnDisk node;
  ASSERT_TRUE(node.open_and_load().ok());
  ASSERT_TRUE(node.write(batch_of(kFirst)).ok());
  node.disk.faults().capacity = node.disk.used() + 2000;
  EXPECT_FALSE(node.journal->is_nearly_full());
  ASSERT_TRUE(node.write(batch_of({accepted(1, 2500)})).ok());
  EXPECT_TRUE(node.journal->is_nearly_full());
  ASSERT_TRUE(node.write(checkpoint_of(1, kFirst)).ok());
  ASSERT_TRUE(node.save(snapshot(1, 10)).ok());
  ASSERT_TRUE(node.write(batch_of({accepted(2, 1000)})).ok());
  EXPECT_FALSE(node.journal->is_nearly_full());
}

// A checkpoint is written when its snapshot is taken. Saving that may take long, and may never end.
TEST(Journal, H19ACheckpointReplacesNothingUntilItsSnapshotIsSaved) {
  const std::vector<Record> needed = {IdentityRecord{kMemory}, promise(7)};
  for (const bool saves : {false, true}) {
    JournalOnDisk node;
    ASSERT_TRUE(node.open_and_load().ok());
    ASSERT_TRUE(node.write(batch_of(kFirst)).ok());
    ASSERT_TRUE(node.write(checkpoint_of(1, needed)).ok());
    ASSERT_TRUE(node.write(batch_of({promise(8)})).ok());
    EXPECT_NE(node.disk.content(segment(1)), nullptr);
    if (saves) {
      ASSERT_TRUE(node.save(snapshot(1, 10)).ok());
    }
    EXPECT_EQ(node.disk.content(segment(1)) == nullptr, saves);
    node.crash();
    std::vector<Record> expected = saves ? std::vector<Record>() : kFirst;
    expected.insert(expected.end(), needed.begin(), needed.end());
    expected.push_back(promise(8));
    const auto loaded = node.open_and_load();
    ASSERT_TRUE(loaded.ok());
    EXPECT_EQ(loaded->memory, MemoryKind::kIntact) << loaded->detail;
    EXPECT_TRUE(loaded->records == expected) << saves;
  }
}

// A node stops before it has saved a snapshot. It starts again with fewer rounds applied, and takes
// another one. Then it stops while it removes the older segments.
TEST(Journal, H19ACheckpointWithoutItsSnapshotDoesNotHideALaterOneOfALowerRound) {
  JournalOnDisk node;
  const std::vector<Record> needed = {IdentityRecord{kMemory}, promise(7)};
  ASSERT_TRUE(node.open_and_load().ok());
  ASSERT_TRUE(node.write(batch_of(kFirst)).ok());
  ASSERT_TRUE(node.write(checkpoint_of(5, kFirst)).ok());
  ASSERT_TRUE(node.write(checkpoint_of(3, needed)).ok());
  node.journal->save(snapshot(3, 10), [](const absl::Status&) {});
  while (node.disk.content(segment(1)) != nullptr) ASSERT_TRUE(node.loop.step());
  node.kill();
  ASSERT_NE(node.disk.content(segment(2)), nullptr);
  const auto loaded = node.open_and_load();
  ASSERT_TRUE(loaded.ok());
  EXPECT_EQ(loaded->memory, MemoryKind::kIntact) << loaded->detail;
  EXPECT_TRUE(loaded->records == needed);
}

// The process ends after the snapshot is saved, and before the older segments are gone.
TEST(Journal, AStartRemovesWhatASavedSnapshotReplaced) {
  JournalOnDisk node;
  const std::vector<Record> needed = {IdentityRecord{kMemory}, promise(7)};
  ASSERT_TRUE(node.open_and_load().ok());
  ASSERT_TRUE(node.write(batch_of(kFirst)).ok());
  ASSERT_TRUE(node.write(checkpoint_of(1, needed)).ok());
  bool saved = false;
  node.journal->save(snapshot(1, 10), [&](const absl::Status& status) { saved = status.ok(); });
  while (!saved) ASSERT_TRUE(node.loop.step());
  node.kill();
  ASSERT_NE(node.disk.content(segment(1)), nullptr);
  const auto loaded = node.open_and_load();
  ASSERT_TRUE(loaded.ok());
  EXPECT_TRUE(loaded->records == needed);
  EXPECT_EQ(node.disk.content(segment(1)), nullptr);
}

// Hazard H19: what is older than a checkpoint goes only after the checkpoint is durable.
TEST(Journal, H19ACheckpointRemovesWhatIsOlder) {
  JournalOnDisk node;
  ASSERT_TRUE(node.open_and_load().ok());
  ASSERT_TRUE(node.write(batch_of(kFirst)).ok());
  ASSERT_TRUE(node.write(batch_of({accepted(1, 3900)})).ok());
  ASSERT_TRUE(node.save(snapshot(1, 10)).ok());
  ASSERT_TRUE(node.write(checkpoint_of(1, kFirst)).ok());
  ASSERT_TRUE(node.save(snapshot(2, 10)).ok());
  // A start can use the newer snapshot with the older checkpoint.
  EXPECT_EQ(node.disk.names(),
            (std::vector<std::string>{"mark", segment(3), "snapshot-0000000000000002"}));
  EXPECT_EQ(node.journal->size(), node.disk.used());

  // Step by step: as long as the checkpoint is not acknowledged, the older records stay.
  bool acknowledged = false;
  const WriteBatch second = checkpoint_of(2, kFirst);
  (void)node.journal->write(second, [&](const absl::Status& status) {
    EXPECT_TRUE(status.ok());
    acknowledged = true;
  });
  while (!acknowledged) {
    EXPECT_NE(node.disk.content(segment(3)), nullptr);
    ASSERT_TRUE(node.loop.step());
  }
  node.loop.run();
  EXPECT_EQ(node.disk.names(),
            (std::vector<std::string>{"mark", segment(4), "snapshot-0000000000000002"}));
}

// A checkpoint that a start found in the page cache alone: the older segments stay until it is
// synced.
TEST(Journal, H19AStartKeepsOldSegmentsUntilTheCheckpointIsDurable) {
  for (std::size_t steps = 0; steps < 20; ++steps) {
    JournalOnDisk node(steps);
    ASSERT_TRUE(node.open_and_load().ok());
    ASSERT_TRUE(node.write(batch_of(kFirst)).ok());
    ASSERT_TRUE(node.save(snapshot(1, 10)).ok());
    const std::vector<Record> needed = {IdentityRecord{kMemory}, promise(1), promise(0)};
    const WriteBatch checkpoint = checkpoint_of(1, needed);
    (void)node.journal->write(checkpoint, [](const absl::Status&) { FAIL(); });
    ASSERT_TRUE(node.loop.step());  // Reserved.
    ASSERT_TRUE(node.loop.step());  // Identified; the write has begun.
    ASSERT_GT(node.disk.unsynced_bytes(), 0u);
    node.kill();
    node.open();
    node.journal->load([](const absl::StatusOr<Loaded>&) {});
    for (std::size_t i = 0; i < steps; ++i) node.loop.step();
    node.crash_losing_all();
    const auto loaded = node.open_and_load();
    ASSERT_TRUE(loaded.ok());
    EXPECT_EQ(loaded->memory, MemoryKind::kIntact) << steps << loaded->detail;
    EXPECT_TRUE(loaded->records == kFirst || loaded->records == needed) << steps;
  }
}

TEST(Journal, NoSpaceIsSurvived) {
  JournalOnDisk node;
  ASSERT_TRUE(node.open_and_load().ok());
  ASSERT_TRUE(node.write(batch_of(kFirst)).ok());
  node.disk.faults().capacity = node.disk.used();
  const WriteBatch large = batch_of({accepted(1, 5000)});
  EXPECT_TRUE(absl::IsResourceExhausted(node.write(large)));
  EXPECT_TRUE(absl::IsResourceExhausted(node.write(large)));
  EXPECT_TRUE(absl::IsResourceExhausted(node.save(snapshot(1, 5000))));
  node.disk.faults().capacity.reset();
  EXPECT_TRUE(node.write(large).ok());
  EXPECT_TRUE(node.save(snapshot(1, 5000)).ok());
  node.crash_losing_all();
  const auto loaded = node.open_and_load();
  ASSERT_TRUE(loaded.ok());
  EXPECT_EQ(loaded->records.size(), 3u);
}

// On some file systems it takes space to write over what is there. Whichever write finds none, the
// journal goes on once there is some, and a kill meanwhile loses nothing.
TEST(Journal, NoSpaceToWriteOverAFileIsSurvived) {
  for (std::uint64_t slack = 0; slack < 12'000; slack += 256) {
    for (const bool is_killed : {false, true}) {
      JournalOnDisk node;
      ASSERT_TRUE(node.open_and_load().ok());
      ASSERT_TRUE(node.write(batch_of(kFirst)).ok());
      node.disk.faults().capacity = node.disk.used() + slack;
      node.disk.faults().copies_on_write = true;
      std::uint64_t round = 1;
      const auto next = [&] { return batch_of({accepted(round, 1000)}); };
      while (node.write(next()).ok()) ++round;
      EXPECT_TRUE(absl::IsResourceExhausted(node.write(next()))) << slack;
      EXPECT_TRUE(absl::IsResourceExhausted(node.save(snapshot(1, 300 + slack)))) << slack;
      node.disk.faults().capacity.reset();
      if (is_killed) {
        node.kill();
        ASSERT_TRUE(node.open_and_load().ok()) << slack;
      }
      ASSERT_TRUE(node.write(next()).ok()) << slack;
      EXPECT_TRUE(node.save(snapshot(1, 300 + slack)).ok()) << slack;
      node.crash_losing_all();
      const auto loaded = node.open_and_load();
      ASSERT_TRUE(loaded.ok()) << slack;
      EXPECT_EQ(loaded->memory, MemoryKind::kIntact) << slack << loaded->detail;
      std::set<RoundNum> rounds;
      for (const Record& record : loaded->records) {
        const auto* const accepted = std::get_if<AcceptedRecord>(&record);
        if (accepted != nullptr) rounds.insert(accepted->run.first);
      }
      EXPECT_EQ(rounds.size(), round) << slack;
    }
  }
}

// What found no space can be there all the same, and a start would find it. So whatever is written
// next takes its place. The batch ends with zeros, as the file does: the half that is written is
// all of it.
TEST(Journal, AnotherBatchTakesThePlaceOfOneThatFoundNoSpace) {
  for (std::uint64_t counter = 7; counter <= 8; ++counter) {
    JournalOnDisk node;
    ASSERT_TRUE(node.open_and_load().ok());
    ASSERT_TRUE(node.write(batch_of(kFirst)).ok());
    ASSERT_TRUE(node.write(batch_of({accepted(1, 2200)})).ok());  // The next segment is prepared.
    node.disk.faults().capacity = node.disk.used();
    node.disk.faults().copies_on_write = true;
    Entry zeros;
    zeros.kind = EntryKind::kState;
    zeros.payload = Payload::copy_of(std::string(3000, '\0'));
    const AcceptedRecord failed{{RoundNum(2), CoordNum{1, kNode, kMemory}, zeros}};
    ASSERT_TRUE(absl::IsResourceExhausted(node.write(batch_of({failed}))));
    node.disk.faults().capacity.reset();
    for (std::uint64_t at = 7; at <= counter; ++at)
      ASSERT_TRUE(node.write(batch_of({promise(at)})).ok());
    node.kill();
    const auto loaded = node.open_and_load();
    ASSERT_TRUE(loaded.ok());
    EXPECT_EQ(loaded->memory, MemoryKind::kIntact) << loaded->detail;
    EXPECT_EQ(std::ranges::count(loaded->records, promise(counter)), 1) << counter;
  }
}

TEST(Journal, ASmallBatchDoesNotKeepTheSegmentOfALargeOneThatFoundNoSpace) {
  JournalOnDisk node;
  ASSERT_TRUE(node.open_and_load().ok());
  ASSERT_TRUE(node.write(batch_of(kFirst)).ok());
  node.disk.faults().capacity = node.disk.used() + 41'000;
  node.disk.faults().copies_on_write = true;
  ASSERT_TRUE(absl::IsResourceExhausted(node.write(batch_of({accepted(1, 40'000)}))));
  ASSERT_GT(node.disk.used(), 40'000u);
  node.disk.faults().capacity.reset();
  ASSERT_TRUE(node.write(batch_of({promise(7)})).ok());
  EXPECT_LT(node.disk.used(), 3 * node.options.segment_bytes);
}

// The space that a checkpoint frees may be all that there is.
TEST(Journal, AMarkWithoutSpaceDoesNotKeepWhatIsReplaced) {
  JournalOnDisk node;
  ASSERT_TRUE(node.open_and_load().ok());
  ASSERT_TRUE(node.write(batch_of(kFirst)).ok());
  for (std::uint64_t round = 1; round <= 30; ++round) {
    ASSERT_TRUE(node.write(batch_of({accepted(round, 1100)})).ok());
  }
  ASSERT_TRUE(node.save(snapshot(30, 300)).ok());
  const std::uint64_t before = node.journal->size();
  node.disk.faults().capacity = node.disk.used() + 400;
  node.disk.faults().copies_on_write = true;
  ASSERT_TRUE(node.write(checkpoint_of(30, {IdentityRecord{kMemory}, promise(1)})).ok());
  EXPECT_LT(node.journal->size(), before / 2);
  EXPECT_TRUE(node.write(batch_of({accepted(31, 600)})).ok());
}

// RT-05: after a failed sync every later write fails, although the disk would take it.
TEST(Journal, AFailedSyncIsForGood) {
  JournalOnDisk node;
  ASSERT_TRUE(node.open_and_load().ok());
  ASSERT_TRUE(node.write(batch_of(kFirst)).ok());
  node.disk.faults().sync_errors = 1;
  const absl::Status failed = node.write(batch_of({promise(2)}));
  EXPECT_FALSE(failed.ok());
  EXPECT_FALSE(absl::IsResourceExhausted(failed));
  const std::uint64_t syncs = node.disk.syncs();
  EXPECT_EQ(node.write(batch_of({promise(3)})), failed);
  EXPECT_EQ(node.save(snapshot(1, 1)), failed);
  EXPECT_EQ(node.disk.syncs(), syncs);
  // The next start makes the doubtful batch durable before it gives it back.
  node.kill();
  auto loaded = node.open_and_load();
  ASSERT_TRUE(loaded.ok());
  const std::vector<Record> given = loaded->records;
  node.crash_losing_all();
  loaded = node.open_and_load();
  ASSERT_TRUE(loaded.ok());
  EXPECT_TRUE(loaded->records == given);
}

TEST(Journal, AnotherNodesDirectoryIsRefused) {
  JournalOnDisk node;
  ASSERT_TRUE(node.open_and_load().ok());
  ASSERT_TRUE(node.write(batch_of(kFirst)).ok());
  node.close();
  node.options.node = NodeId(4);
  const std::vector<std::string> names = node.disk.names();
  const auto refused = node.open_and_load();
  EXPECT_TRUE(absl::IsFailedPrecondition(refused.status())) << refused.status();
  EXPECT_NE(refused.status().message().find("node 3"), std::string::npos) << refused.status();
  EXPECT_NE(refused.status().message().find("node 4"), std::string::npos) << refused.status();
  EXPECT_EQ(node.disk.names(), names);
  node.close();
  node.options.node = kNode;
  node.options.cluster = ClusterId(0xc2);
  EXPECT_TRUE(absl::IsFailedPrecondition(node.open_and_load().status()));
}

TEST(Journal, AnotherVersionIsRefused) {
  for (const std::uint32_t version : {journal_format::kVersion - 1, journal_format::kVersion + 1}) {
    JournalOnDisk node;
    ASSERT_TRUE(node.open_and_load().ok());
    ASSERT_TRUE(node.write(batch_of(kFirst)).ok());
    node.close();
    Bytes content = *node.disk.content(segment(1));
    content[8] = static_cast<std::byte>(version);
    Bytes sum;
    ByteWriter(sum).u32(crc32c(std::span(content).first(60)));
    std::ranges::copy(sum, content.begin() + 60);
    node.disk.put(segment(1), content);
    const auto refused = node.open_and_load();
    EXPECT_TRUE(absl::IsFailedPrecondition(refused.status())) << refused.status();
    EXPECT_NE(refused.status().message().find("Do not delete the directory"), std::string::npos);
    EXPECT_NE(node.disk.content(segment(1)), nullptr);
  }
}

TEST(Journal, TheDirectoryIsLocked) {
  JournalOnDisk node;
  ASSERT_TRUE(node.open_and_load().ok());
  auto files = node.disk.make_file_system(
      [&](Duration, absl::AnyInvocable<void()> work) { node.loop.post(std::move(work)); });
  Journal second(*files, node.options);
  absl::Status status;
  second.load([&](absl::StatusOr<Loaded> loaded) { status = loaded.status(); });
  node.loop.run();
  EXPECT_TRUE(absl::IsFailedPrecondition(status)) << status;
}

TEST(Journal, ReservesTheNextSegmentAheadOfTime) {
  JournalOnDisk node;
  ASSERT_TRUE(node.open_and_load().ok());
  ASSERT_TRUE(node.write(batch_of(kFirst)).ok());
  ASSERT_TRUE(node.write(batch_of({accepted(1, 2500)})).ok());
  ASSERT_NE(node.disk.content(segment(2)), nullptr);
  // No space is needed then for a batch that goes there.
  node.disk.faults().capacity = 0;
  EXPECT_TRUE(node.write(batch_of({accepted(2, 2500)})).ok());
  node.disk.faults().capacity.reset();
  // A batch that the prepared one is too small for gets one of its own size in its place.
  EXPECT_TRUE(node.write(batch_of({accepted(3, 20'000)})).ok());
  node.crash();
  const auto loaded = node.open_and_load();
  ASSERT_TRUE(loaded.ok());
  EXPECT_EQ(loaded->records.size(), 5u);
}

TEST(Journal, CompletionsOwedToTheDeadNeverCome) {
  JournalOnDisk node;
  ASSERT_TRUE(node.open_and_load().ok());
  ASSERT_TRUE(node.write(batch_of(kFirst)).ok());
  const WriteBatch batch = batch_of({promise(2)});
  (void)node.journal->write(batch, [](const absl::Status&) { FAIL(); });
  node.journal.reset();
  node.loop.run();
  node.close();
  const auto loaded = node.open_and_load();
  ASSERT_TRUE(loaded.ok());
  EXPECT_EQ(loaded->records.size(), 3u);
}

}  // namespace
}  // namespace synod::testing
