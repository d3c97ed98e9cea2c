// Hazard H12: rot is told apart from a torn tail.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "journal/format.hpp"
#include "unit/journal/support.hpp"
#include "unit/journal/three_batches.hpp"

namespace synod::testing {
namespace {

TEST(JournalDamage, EveryFlippedByteUpToTheMark) {
  JournalOnDisk probe;
  write_three(probe);
  const std::uint64_t end = batch_offsets(probe.disk).back();
  for (std::uint64_t offset = 0; offset < end; ++offset) {
    JournalOnDisk node(offset);
    write_three(node);
    node.close();  // Writes the mark.
    ASSERT_TRUE(node.disk.rot(segment(1), offset));
    const auto loaded = node.open_and_load();
    ASSERT_TRUE(loaded.ok()) << offset << ": " << loaded.status();
    EXPECT_EQ(loaded->memory, MemoryKind::kDamaged) << "offset " << offset;
    EXPECT_TRUE(loaded->records.empty());
    EXPECT_NE(loaded->detail.find(segment(1)), std::string::npos) << loaded->detail;
    EXPECT_NE(node.disk.content("damaged-1-" + segment(1)), nullptr);
    EXPECT_EQ(node.disk.content(segment(1)), nullptr);
  }
}

// Without the last batch's mark: the headers that follow are the marks of all others.
TEST(JournalDamage, EveryFlippedByteWithoutTheMark) {
  JournalOnDisk probe;
  write_three(probe);
  const std::vector<std::uint64_t> offsets = batch_offsets(probe.disk);
  ASSERT_EQ(offsets.size(), 4u);
  for (std::uint64_t offset = 0; offset < offsets.back() + 64; ++offset) {
    JournalOnDisk node(offset);
    write_three(node);
    node.crash_losing_all();
    ASSERT_TRUE(node.disk.rot(segment(1), offset));
    const auto loaded = node.open_and_load();
    ASSERT_TRUE(loaded.ok()) << offset << ": " << loaded.status();
    if (offset < offsets[2]) {
      EXPECT_EQ(loaded->memory, MemoryKind::kDamaged) << "offset " << offset;
      continue;
    }
    EXPECT_EQ(loaded->memory, MemoryKind::kIntact) << "offset " << offset << loaded->detail;
    std::vector<Record> expected = kThree;
    if (offset < offsets[3]) expected.pop_back();
    EXPECT_TRUE(loaded->records == expected) << "offset " << offset;
  }
}

TEST(JournalDamage, EveryLostEndIsSeenOnceTheBatchesAreMarked) {
  JournalOnDisk probe;
  write_three(probe);
  const std::uint64_t last_body = batch_offsets(probe.disk)[2] + journal_format::kHeaderBytes;
  for (std::uint64_t kept = 0; kept <= last_body; ++kept) {
    JournalOnDisk node;
    write_three(node);
    node.journal->mark_durable();
    node.loop.run();
    node.crash_losing_all();
    node.disk.overwrite(segment(1), kept, Bytes(node.options.segment_bytes - kept));
    EXPECT_EQ(node.open_and_load()->memory, MemoryKind::kDamaged) << kept;
  }
}

TEST(JournalDamage, AStartReportsATornEndOnce) {
  JournalOnDisk node;
  write_three(node);
  const std::uint64_t third = batch_offsets(node.disk)[2];
  node.crash_losing_all();
  ASSERT_TRUE(node.disk.rot(segment(1), third + 8));
  const std::string detail = node.open_and_load()->detail;
  EXPECT_NE(detail.find(segment(1) + ", offset " + std::to_string(third)), std::string::npos)
      << detail;
  ASSERT_TRUE(node.write(batch_of({promise(4)})).ok());
  node.close();
  EXPECT_EQ(node.open_and_load()->detail, "");
}

TEST(JournalDamage, AStartReportsAnEmptyMark) {
  JournalOnDisk node;
  write_three(node);
  node.close();
  node.disk.overwrite("mark", 0, Bytes(journal_format::kMarkFileBytes));
  EXPECT_NE(node.open_and_load()->detail.find("`mark` is missing or damaged"), std::string::npos);
}

// Leaves the mark of batch 3 in the first slot, and only `size` bytes of the file.
void cut_the_mark(JournalOnDisk& node, std::size_t size) {
  write_three(node);
  node.journal->mark_durable();
  node.loop.run();
  node.kill();
  Bytes content = *node.disk.content("mark");
  journal_format::Mark first;
  if (journal_format::get(content, first) != journal_format::HeaderKind::kSound ||
      first.number != 3) {
    std::ranges::rotate(content, content.begin() + journal_format::kMarkSlotBytes);
  }
  content.resize(size);
  node.disk.put("mark", content);
}

TEST(JournalDamage, AMarkThatIsCutShortStillProvesItsBatch) {
  for (const std::size_t size : {128, 511, 512, 600, 1023}) {
    JournalOnDisk node;
    cut_the_mark(node, size);
    ASSERT_TRUE(node.disk.rot(segment(1), batch_offsets(node.disk)[2]));
    EXPECT_EQ(node.open_and_load()->memory, MemoryKind::kDamaged) << size;
  }
}

TEST(JournalDamage, AStartRestoresAMarkThatIsCutShort) {
  for (const std::size_t size : {0, 100, 128, 511, 512, 600, 1023}) {
    JournalOnDisk node;
    cut_the_mark(node, size);
    const auto loaded = node.open_and_load();
    ASSERT_TRUE(loaded.ok()) << size << ": " << loaded.status();
    EXPECT_TRUE(loaded->records == kThree) << size;
    // A start cannot know whether a slot that is gone had the newer mark.
    EXPECT_EQ(loaded->detail.find("cannot tell") != std::string::npos, size < 640) << size;
    ASSERT_TRUE(node.write(batch_of({promise(4)})).ok());
    node.close();
    EXPECT_EQ(node.disk.content("mark")->size(), journal_format::kMarkFileBytes) << size;
    EXPECT_EQ(node.open_and_load()->detail, "") << size;
  }
}

TEST(JournalDamage, ACloseMarksTheLastBatchWhileAnEarlierMarkIsUnderWay) {
  JournalOnDisk node;
  write_three(node);
  const std::uint64_t fourth = batch_offsets(node.disk).back();
  const WriteBatch batch = batch_of({promise(4)});
  bool is_written = false;
  (void)node.journal->write(batch, [&](const absl::Status& status) { is_written = status.ok(); });
  node.journal->mark_durable();
  while (!is_written) ASSERT_TRUE(node.loop.step());
  node.close();
  ASSERT_TRUE(node.disk.rot(segment(1), fourth));
  EXPECT_EQ(node.open_and_load()->memory, MemoryKind::kDamaged);
}

TEST(JournalDamage, ARestartDoesNotForgetAViolation) {
  JournalOnDisk node;
  write_three(node);
  node.journal->keep_violation("two entries");
  node.close();
  const SimulatedDisk::Image before = node.disk.image();
  EXPECT_EQ(before.at("violation").size(), 12u);
  EXPECT_TRUE(absl::IsFailedPrecondition(node.open_and_load().status()));
  node.close();
  EXPECT_TRUE(node.disk.image() == before);
}

TEST(JournalDamage, ATailIsCutForGood) {
  JournalOnDisk node;
  write_three(node);
  const std::uint64_t end = batch_offsets(node.disk).back();
  node.close();
  ASSERT_TRUE(node.disk.rot(segment(1), end + 8));
  ASSERT_TRUE(node.open_and_load().ok());
  // The new segment's first batch says where the old one ends.
  EXPECT_NE(node.disk.content(segment(2)), nullptr);
  ASSERT_TRUE(node.write(batch_of({promise(4)})).ok());
  ASSERT_TRUE(node.write(batch_of({promise(5)})).ok());
  node.crash_losing_all();
  const auto loaded = node.open_and_load();
  ASSERT_TRUE(loaded.ok());
  std::vector<Record> expected = kThree;
  expected.push_back(promise(4));
  expected.push_back(promise(5));
  EXPECT_EQ(loaded->memory, MemoryKind::kIntact) << loaded->detail;
  EXPECT_TRUE(loaded->records == expected);
}

// A person put it there, perhaps from another cluster. It must not take the place of the records.
TEST(JournalDamage, ASnapshotOfAnotherMemoryIsRefused) {
  JournalOnDisk other;
  ASSERT_TRUE(other.open_and_load().ok());
  ASSERT_TRUE(other.write(batch_of({IdentityRecord{Incarnation(9)}})).ok());
  ASSERT_TRUE(other.save(snapshot(7, 10)).ok());
  const std::string name = "snapshot-0000000000000007";
  JournalOnDisk node;
  write_three(node);
  node.close();
  node.disk.put(name, *other.disk.content(name));
  const SimulatedDisk::Image before = node.disk.image();
  const auto loaded = node.open_and_load();
  EXPECT_TRUE(absl::IsFailedPrecondition(loaded.status())) << loaded.status();
  EXPECT_NE(loaded.status().message().find("move it out"), std::string::npos) << loaded.status();
  node.close();
  EXPECT_TRUE(node.disk.image() == before);
}

// A misdirected write can put a snapshot of a replaced memory over the one that is needed: all of
// it, or the header over the same content. Found by seeds 1122 and 1060 of three nodes.
TEST(JournalDamage, AnotherSnapshotInThePlaceOfTheNeededOneIsDamage) {
  for (const std::uint64_t round : {7, 9}) {
    JournalOnDisk other;
    ASSERT_TRUE(other.open_and_load().ok());
    ASSERT_TRUE(other.write(batch_of({IdentityRecord{Incarnation(9)}})).ok());
    ASSERT_TRUE(other.save(snapshot(round, 10)).ok());
    JournalOnDisk node;
    write_three(node);
    ASSERT_TRUE(node.save(snapshot(9, 300)).ok());
    ASSERT_TRUE(node.write(checkpoint_of(9, {IdentityRecord{kMemory}, promise(3)})).ok());
    node.close();
    node.disk.put("snapshot-0000000000000009",
                  *other.disk.content("snapshot-000000000000000" + std::to_string(round)));
    const auto loaded = node.open_and_load();
    ASSERT_TRUE(loaded.ok()) << round << ": " << loaded.status();
    EXPECT_EQ(loaded->memory, MemoryKind::kDamaged) << round;
  }
}

TEST(JournalDamage, AMissingSegmentIsSeen) {
  for (std::uint64_t missing = 1; missing <= 2; ++missing) {
    JournalOnDisk node;
    write_three(node);
    ASSERT_TRUE(node.write(batch_of({accepted(1, 3900)})).ok());
    ASSERT_TRUE(node.write(batch_of({accepted(2, 3900)})).ok());
    node.close();
    Loop loop;
    auto files = node.disk.make_file_system(
        [&](Duration, absl::AnyInvocable<void()> work) { loop.post(std::move(work)); });
    files->remove(segment(missing), [](const absl::Status& status) { ASSERT_TRUE(status.ok()); });
    loop.run();
    files.reset();
    const auto loaded = node.open_and_load();
    ASSERT_TRUE(loaded.ok());
    EXPECT_EQ(loaded->memory, MemoryKind::kDamaged) << missing;
  }
}

// An older copy of a whole segment, as a backup or a lying disk gives it, is behind the mark.
TEST(JournalDamage, AStaleSegmentIsSeen) {
  JournalOnDisk node;
  write_three(node);
  const Bytes stale = *node.disk.content(segment(1));
  ASSERT_TRUE(node.write(batch_of({promise(4)})).ok());
  node.close();
  node.disk.put(segment(1), stale);
  const auto loaded = node.open_and_load();
  ASSERT_TRUE(loaded.ok());
  EXPECT_EQ(loaded->memory, MemoryKind::kDamaged);
}

// A batch that was moved, within its segment or to another, is no batch there.
TEST(JournalDamage, AMisplacedBatchIsSeen) {
  JournalOnDisk node;
  write_three(node);
  const std::vector<std::uint64_t> offsets = batch_offsets(node.disk);
  Bytes content = *node.disk.content(segment(1));
  ASSERT_EQ(offsets[3] - offsets[2], offsets[2] - offsets[1]);
  const auto at = [&](std::size_t batch) {
    return content.begin() + static_cast<std::ptrdiff_t>(offsets[batch]);
  };
  std::swap_ranges(at(1), at(2), at(2));
  node.close();
  node.disk.put(segment(1), content);
  const auto loaded = node.open_and_load();
  ASSERT_TRUE(loaded.ok());
  EXPECT_EQ(loaded->memory, MemoryKind::kDamaged);
}

// A segment's header proves the batch before it, even if its own first batch is torn.
TEST(JournalDamage, ASegmentHeaderIsAMark) {
  JournalOnDisk node;
  write_three(node);
  const WriteBatch large = batch_of({accepted(1, 3900)});
  (void)node.journal->write(large, [](const absl::Status&) { FAIL(); });
  ASSERT_TRUE(node.loop.step());  // Reserved.
  ASSERT_TRUE(node.loop.step());  // Identified; the write has begun.
  node.disk.crash_with([](const std::string& name, std::uint64_t offset) {
    return name == segment(2) && offset < journal_format::kSegmentHeaderBytes;
  });
  node.bury();
  ASSERT_TRUE(node.disk.rot(segment(1), batch_offsets(node.disk)[2] + 20));
  const auto loaded = node.open_and_load();
  ASSERT_TRUE(loaded.ok());
  EXPECT_EQ(loaded->memory, MemoryKind::kDamaged);
}

// One sector went back to what it held before: a sound batch, with the right number, of another
// past.
TEST(JournalDamage, ABatchOfAnotherPastIsSeen) {
  JournalOnDisk node;
  write_three(node);
  const std::vector<std::uint64_t> offsets = batch_offsets(node.disk);
  node.crash_losing_all();
  JournalOnDisk other;
  ASSERT_TRUE(other.open_and_load().ok());
  ASSERT_TRUE(other.write(batch_of({IdentityRecord{kMemory}, promise(1)})).ok());
  ASSERT_TRUE(other.write(batch_of({promise(8)})).ok());
  Bytes mixed = *node.disk.content(segment(1));
  const auto from = static_cast<std::ptrdiff_t>(offsets[1]);
  const auto to = static_cast<std::ptrdiff_t>(offsets[2]);
  const Bytes& past = *other.disk.content(segment(1));
  std::copy(past.begin() + from, past.begin() + to, mixed.begin() + from);
  node.disk.put(segment(1), mixed);
  const auto loaded = node.open_and_load();
  ASSERT_TRUE(loaded.ok());
  EXPECT_EQ(loaded->memory, MemoryKind::kDamaged);
}

// The last batch is marked, one start cannot read the mark and writes the batch again. Neither a
// crash before the new mark nor the old one beside it may make the memory look damaged.
TEST(JournalDamage, ABatchThatWasMarkedAndIsWrittenAgain) {
  for (std::size_t steps = 0; steps < 30; ++steps) {
    JournalOnDisk node(steps);
    write_three(node);
    node.close();  // Marks the last batch.
    node.disk.misread(std::string(journal_format::kMarkName),
                      Bytes(journal_format::kMarkFileBytes));
    node.open();
    node.journal->load([](const absl::StatusOr<Loaded>&) {});
    for (std::size_t i = 0; i < steps; ++i) node.loop.step();
    node.crash();
    const auto loaded = node.open_and_load();
    ASSERT_TRUE(loaded.ok());
    ASSERT_EQ(loaded->memory, MemoryKind::kIntact) << steps << ": " << loaded->detail;
    EXPECT_TRUE(loaded->records == kThree);
    node.close();
  }
}

// As above, and the first writing lies in a segment of its own, which later starts remove: then
// only the newer of the two marks is true.
TEST(JournalDamage, AMarkedBatchWhoseFirstWritingIsRemoved) {
  for (std::size_t steps = 0; steps < 40; ++steps) {
    JournalOnDisk node(steps);
    write_three(node);
    ASSERT_TRUE(node.write(batch_of({accepted(1, 3900)})).ok());
    node.close();
    std::vector<Record> all = kThree;
    all.push_back(accepted(1, 3900));
    node.disk.misread(std::string(journal_format::kMarkName),
                      Bytes(journal_format::kMarkFileBytes));
    for (int start = 0; start < 4; ++start) {
      if (start < 2) {
        node.open();
        node.journal->load([](const absl::StatusOr<Loaded>&) {});
        for (std::size_t i = 0; i < steps; ++i) node.loop.step();
        node.crash_losing_all();
      }
      const auto loaded = node.open_and_load();
      ASSERT_TRUE(loaded.ok());
      ASSERT_EQ(loaded->memory, MemoryKind::kIntact) << steps << ": " << loaded->detail;
      EXPECT_TRUE(loaded->records == all);
      node.crash_losing_all();
    }
  }
}

// The second writing fails: it is read back from the cache, and must be made durable before
// anything follows it, although the first one was marked.
TEST(JournalDamage, AMarkedBatchWhoseSecondWritingIsOnlyCached) {
  JournalOnDisk node;
  write_three(node);
  node.close();
  node.disk.misread(std::string(journal_format::kMarkName), Bytes(journal_format::kMarkFileBytes));
  node.disk.faults().sync_errors = 1;
  ASSERT_FALSE(node.open_and_load().ok());
  node.kill();
  for (int start = 0; start < 3; ++start) {
    const auto loaded = node.open_and_load();
    ASSERT_TRUE(loaded.ok());
    ASSERT_EQ(loaded->memory, MemoryKind::kIntact) << loaded->detail;
    EXPECT_TRUE(loaded->records == kThree);
    node.crash_losing_all();
  }
}

// As above, but what follows is another batch of the same number: the marked one is lost.
TEST(JournalDamage, ABatchThatWasMarkedAndIsReplaced) {
  const std::string mark_name(journal_format::kMarkName);
  JournalOnDisk node;
  ASSERT_TRUE(node.open_and_load().ok());
  ASSERT_TRUE(node.write(batch_of({IdentityRecord{kMemory}, promise(1)})).ok());
  ASSERT_TRUE(node.write(batch_of({promise(2)})).ok());
  node.close();
  const Bytes earlier_mark = *node.disk.content(mark_name);
  ASSERT_TRUE(node.open_and_load().ok());
  ASSERT_TRUE(node.write(batch_of({promise(3)})).ok());
  node.close();
  const std::uint64_t third = batch_offsets(node.disk)[2];
  const Bytes sound = *node.disk.content(segment(1));
  const Bytes mark = *node.disk.content(mark_name);
  ASSERT_TRUE(node.disk.rot(segment(1), third));
  node.disk.put(mark_name, earlier_mark);
  ASSERT_EQ(node.open_and_load()->memory, MemoryKind::kIntact);
  ASSERT_TRUE(node.write(batch_of({promise(9)})).ok());
  node.crash_losing_all();
  // All that was bad is as it was again.
  node.disk.put(segment(1), sound);
  node.disk.put(mark_name, mark);
  EXPECT_EQ(node.open_and_load()->memory, MemoryKind::kDamaged);
}

// Setting aside may be cut short anywhere: the rest never looks whole.
TEST(JournalDamage, StaysDamagedUntilANewMemoryIsBegun) {
  for (std::size_t steps = 0; steps < 20; ++steps) {
    JournalOnDisk node(steps);
    write_three(node);
    ASSERT_TRUE(node.write(batch_of({accepted(1, 3900)})).ok());
    ASSERT_TRUE(node.write(batch_of({accepted(2, 3900)})).ok());
    node.close();
    ASSERT_TRUE(node.disk.rot(segment(2), 100));
    node.open();
    node.journal->load([](const absl::StatusOr<Loaded>&) {});
    for (std::size_t i = 0; i < steps; ++i) node.loop.step();
    node.crash();
    auto loaded = node.open_and_load();
    ASSERT_TRUE(loaded.ok());
    EXPECT_EQ(loaded->memory, MemoryKind::kDamaged) << steps;
    node.close();
    loaded = node.open_and_load();
    ASSERT_TRUE(loaded.ok());
    EXPECT_EQ(loaded->memory, MemoryKind::kDamaged) << steps;
    const std::vector<Record> anew = {IdentityRecord{Incarnation(77)}};
    ASSERT_TRUE(node.write(batch_of(anew)).ok());
    node.crash();
    loaded = node.open_and_load();
    ASSERT_TRUE(loaded.ok());
    EXPECT_EQ(loaded->memory, MemoryKind::kIntact) << loaded->detail;
    EXPECT_TRUE(loaded->records == anew);
  }
}

// A crash while a snapshot was saved, then rot: the new memory may have to save one of the same
// round.
TEST(JournalDamage, WhatIsLeftOfASnapshotIsNotInTheWay) {
  JournalOnDisk node;
  write_three(node);
  node.close();
  node.disk.put("snapshot-0000000000000009.new", Bytes(100));
  ASSERT_TRUE(node.disk.rot(segment(1), 200));
  ASSERT_EQ(node.open_and_load()->memory, MemoryKind::kDamaged);
  ASSERT_TRUE(node.write(batch_of({IdentityRecord{Incarnation(77)}})).ok());
  EXPECT_TRUE(node.save(snapshot(9, 300)).ok());
}

TEST(JournalDamage, AStartRemovesOnlyItsOwnTemporaryFiles) {
  const std::vector<std::string> own = {"mark.new", "snapshot.new", "snapshot-0000000000000009.new",
                                        "segment-0000000000000007.new"};
  const std::vector<std::string> foreign = {"settings.new", ".new", "doubt.new", "segment-7.new",
                                            "snapshot.new.new"};
  for (const bool has_journal : {false, true}) {
    JournalOnDisk node;
    if (has_journal) {
      write_three(node);
      node.close();
    }
    for (const std::string& name : own) node.disk.put(name, Bytes(100));
    for (const std::string& name : foreign) node.disk.put(name, Bytes(100));
    ASSERT_TRUE(node.open_and_load().ok());
    for (const std::string& name : own) EXPECT_EQ(node.disk.content(name), nullptr) << name;
    for (const std::string& name : foreign) EXPECT_NE(node.disk.content(name), nullptr) << name;
  }
}

TEST(JournalDamage, ASnapshotThatIsNeededAndRots) {
  JournalOnDisk node;
  write_three(node);
  ASSERT_TRUE(node.save(snapshot(9, 300)).ok());
  ASSERT_TRUE(node.write(checkpoint_of(9, {IdentityRecord{kMemory}, promise(3)})).ok());
  node.close();
  ASSERT_TRUE(node.disk.rot("snapshot-0000000000000009", 200));
  const auto loaded = node.open_and_load();
  ASSERT_TRUE(loaded.ok());
  EXPECT_EQ(loaded->memory, MemoryKind::kDamaged);
  EXPECT_NE(loaded->detail.find("snapshot-0000000000000009"), std::string::npos);
}

// Without the genesis, the start learns only after it has verified the snapshot that the hole
// costs the whole journal.
TEST(JournalDamage, ASnapshotThatWasSetAsideDoesNotCountAsSaved) {
  JournalOnDisk node;
  write_three(node);
  ASSERT_TRUE(node.save(snapshot(9, 300)).ok());
  node.close();
  ASSERT_TRUE(node.disk.rot(segment(1), batch_offsets(node.disk)[1] + 8));
  std::string detail;
  node.open();
  node.journal->load_in_parts(
      [&](const absl::StatusOr<Loaded>& loaded) { detail = loaded.value().detail; });
  node.loop.run();
  ASSERT_THAT(detail, ::testing::HasSubstr("cannot tell what"));
  ASSERT_TRUE(node.write(batch_of({IdentityRecord{Incarnation(77)}})).ok());
  ASSERT_TRUE(node.write(checkpoint_of(5, {IdentityRecord{Incarnation(77)}})).ok());
  node.journal->mark_durable();
  node.loop.run();
  EXPECT_NE(node.disk.content(segment(1)), nullptr);  // The checkpoint lacks its snapshot.
  EXPECT_TRUE(node.save(snapshot(12, 300)).ok());
}

TEST(JournalDamage, ASnapshotThatIsNotNeededAndRots) {
  JournalOnDisk node;
  write_three(node);
  ASSERT_TRUE(node.save(snapshot(9, 300)).ok());
  node.close();
  ASSERT_TRUE(node.disk.rot("snapshot-0000000000000009", 200));
  const auto loaded = node.open_and_load();
  ASSERT_TRUE(loaded.ok());
  EXPECT_EQ(loaded->memory, MemoryKind::kIntact);
  EXPECT_TRUE(loaded->records == kThree);
  EXPECT_EQ(loaded->snapshot, std::nullopt);
}

}  // namespace
}  // namespace synod::testing
