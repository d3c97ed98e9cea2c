// Hazard H25: a copy of the journal's files, as a backup that is put back is one, is no memory.
#include <gtest/gtest.h>

#include "journal/format.hpp"
#include "unit/journal/support.hpp"

namespace synod::testing {
namespace {

const std::string kPrefix = "copied-1-";

// Three segments and the mark.
void write_three_segments(JournalOnDisk& node) {
  ASSERT_TRUE(node.open_and_load().ok());
  ASSERT_TRUE(node.write(batch_of({kAll[0], kAll[1]})).ok());
  ASSERT_TRUE(node.write(batch_of({kAll[2]})).ok());
  ASSERT_TRUE(node.write(batch_of({kAll[3]})).ok());
  node.close();
  ASSERT_NE(node.disk.content(segment(3)), nullptr);
}

TEST(JournalCopies, ACopyIsANewMemory) {
  JournalOnDisk node;
  write_three_segments(node);
  node.disk.become(node.disk.image());
  const auto loaded = node.open_and_load();
  ASSERT_TRUE(loaded.ok()) << loaded.status();
  EXPECT_EQ(loaded->memory, MemoryKind::kDamaged);
  EXPECT_TRUE(loaded->records.empty());
  EXPECT_NE(loaded->detail.find("contains a copy"), std::string::npos) << loaded->detail;
  EXPECT_NE(loaded->detail.find("synod-journal adopt"), std::string::npos) << loaded->detail;
  EXPECT_NE(loaded->detail.find(kPrefix), std::string::npos) << loaded->detail;
  for (const std::string& name : {segment(1), segment(2), std::string("mark")}) {
    EXPECT_EQ(node.disk.content(name), nullptr) << name;
    EXPECT_NE(node.disk.content(kPrefix + name), nullptr) << name;
  }
  // What it begins is its own, and stays so.
  const std::vector<Record> anew = {IdentityRecord{Incarnation(5)}, ReplacementRecord{}};
  ASSERT_TRUE(node.write(batch_of(anew)).ok());
  node.crash_losing_all();
  const auto again = node.open_and_load();
  ASSERT_TRUE(again.ok());
  EXPECT_EQ(again->memory, MemoryKind::kIntact) << again->detail;
  EXPECT_TRUE(again->records == anew);
}

// A later copy of the same memory has files of the same names.
TEST(JournalCopies, EachIsSetAsideOnItsOwn) {
  JournalOnDisk node;
  write_three_segments(node);
  const SimulatedDisk::Image earlier = node.disk.image();
  ASSERT_TRUE(node.open_and_load().ok());
  ASSERT_TRUE(node.write(batch_of({promise(3)})).ok());
  node.close();
  const SimulatedDisk::Image later = node.disk.image();
  node.disk.become(earlier);
  ASSERT_TRUE(node.open_and_load().ok());
  node.close();
  for (const auto& [name, content] : later) node.disk.put(name, content);
  const auto loaded = node.open_and_load();
  ASSERT_TRUE(loaded.ok());
  EXPECT_EQ(loaded->memory, MemoryKind::kDamaged);
  for (const auto& [name, content] : earlier) {
    ASSERT_NE(node.disk.content("copied-1-" + name), nullptr) << name;
    EXPECT_TRUE(*node.disk.content("copied-1-" + name) == content) << name;
  }
  for (const auto& [name, content] : later) {
    ASSERT_NE(node.disk.content("copied-2-" + name), nullptr) << name;
    EXPECT_TRUE(*node.disk.content("copied-2-" + name) == content) << name;
  }
}

// However a start that sets it aside is interrupted, all of it is found under one prefix later.
TEST(JournalCopies, IsSetAsideWhenInterrupted) {
  for (std::size_t steps = 0; steps < 30; ++steps) {
    JournalOnDisk node(steps);
    write_three_segments(node);
    ASSERT_TRUE(node.open_and_load().ok());
    ASSERT_TRUE(node.save(snapshot(2, 10)).ok());
    node.close();
    node.disk.become(node.disk.image());
    ASSERT_EQ(node.disk.names().size(), 5u);
    const SimulatedDisk::Image copy = node.disk.image();
    node.open();
    node.journal->load([](const absl::StatusOr<Loaded>&) {});
    for (std::size_t i = 0; i < steps; ++i) node.loop.step();
    node.crash();
    for (int start = 0; start < 2; ++start) {
      const auto loaded = node.open_and_load();
      ASSERT_TRUE(loaded.ok());
      EXPECT_EQ(loaded->memory, MemoryKind::kDamaged) << steps;
      node.close();
    }
    EXPECT_EQ(node.disk.names().size(), copy.size()) << steps;
    for (const auto& [name, content] : copy) {
      ASSERT_NE(node.disk.content(kPrefix + name), nullptr) << steps << ": " << name;
      EXPECT_TRUE(*node.disk.content(kPrefix + name) == content) << steps << ": " << name;
    }
  }
}

// Such files may be of another copy, and either may be the one that counts.
TEST(JournalCopies, NothingIsOverwrittenWhereFilesCameMeanwhile) {
  JournalOnDisk node;
  write_three_segments(node);
  const SimulatedDisk::Image copy = node.disk.image();
  SimulatedDisk::Image both = copy;
  both["copied-1-incomplete"] = {};
  both["copied-1-" + segment(1)] = {std::byte{1}};
  node.disk.become(both);
  const auto loaded = node.open_and_load();
  EXPECT_TRUE(absl::IsFailedPrecondition(loaded.status())) << loaded.status();
  node.close();
  EXPECT_TRUE(node.disk.image() == both);
}

// A directory that is moved holds the very files; so does a disk in another machine.
TEST(JournalCopies, WhatIsMovedStaysWhatItIs) {
  JournalOnDisk node;
  write_three_segments(node);
  JournalOnDisk moved;
  moved.disk.roll_back(node.disk.volume());
  const auto loaded = moved.open_and_load();
  ASSERT_TRUE(loaded.ok());
  EXPECT_EQ(loaded->memory, MemoryKind::kIntact) << loaded->detail;
  EXPECT_TRUE(loaded->records == kAll);
}

TEST(JournalCopies, OneSegmentIsEnough) {
  for (std::uint64_t sequence = 1; sequence <= 3; ++sequence) {
    JournalOnDisk node;
    write_three_segments(node);
    SimulatedDisk::Volume volume = node.disk.volume();
    ++volume.at(segment(sequence)).identity.born;
    node.disk.roll_back(volume);
    const auto loaded = node.open_and_load();
    ASSERT_TRUE(loaded.ok());
    EXPECT_EQ(loaded->memory, MemoryKind::kDamaged) << sequence;
    EXPECT_NE(loaded->detail.find(segment(sequence)), std::string::npos) << loaded->detail;
  }
}

// It proves nothing that the segments do not: an older one is harmless.
TEST(JournalCopies, ASnapshotNeedsNoIdentity) {
  JournalOnDisk node;
  write_three_segments(node);
  ASSERT_TRUE(node.open_and_load().ok());
  ASSERT_TRUE(node.save(snapshot(2, 10)).ok());
  ASSERT_TRUE(node.write(checkpoint_of(2, kAll)).ok());
  node.close();
  SimulatedDisk::Volume volume = node.disk.volume();
  for (auto& [name, file] : volume) {
    if (journal_format::snapshot_round(name).has_value()) ++file.identity.born;
  }
  node.disk.roll_back(volume);
  const auto loaded = node.open_and_load();
  ASSERT_TRUE(loaded.ok());
  EXPECT_EQ(loaded->memory, MemoryKind::kIntact) << loaded->detail;
}

// A tool that restores a backup leaves files alone that have not changed since. After a crash a
// start writes to a new segment, so the earlier ones have not, but for the space that they gave
// back: only the mark is replaced.
TEST(JournalCopies, ABackupThatLeavesTheOldSegmentsAloneIsOne) {
  JournalOnDisk node;
  ASSERT_TRUE(node.open_and_load().ok());
  ASSERT_TRUE(node.write(batch_of({IdentityRecord{kMemory}, promise(1)})).ok());
  ASSERT_TRUE(node.write(batch_of({promise(2)})).ok());
  node.kill();
  const SimulatedDisk::Image backup = node.disk.image();
  ASSERT_TRUE(node.open_and_load().ok());
  ASSERT_TRUE(node.write(batch_of({promise(3)})).ok());
  node.close();
  SimulatedDisk::Volume restored = node.disk.volume();
  std::erase_if(restored, [&](const auto& file) { return !backup.contains(file.first); });
  ASSERT_TRUE(backup.at(segment(1)).size() > restored.at(segment(1)).content.size());
  restored.erase("mark");
  node.disk.roll_back(restored);
  node.disk.put("mark", backup.at("mark"));
  const auto loaded = node.open_and_load();
  ASSERT_TRUE(loaded.ok());
  EXPECT_EQ(loaded->memory, MemoryKind::kDamaged);
  EXPECT_NE(loaded->detail.find("contains a copy"), std::string::npos) << loaded->detail;
}

// Where the file system cannot tell, nothing is lost for nothing, and nothing is noticed.
TEST(JournalCopies, WithoutIdentitiesNothingIsACopy) {
  JournalOnDisk node;
  node.disk.tell_identities(false);
  write_three_segments(node);
  for (int start = 0; start < 2; ++start) {
    const auto loaded = node.open_and_load();
    ASSERT_TRUE(loaded.ok());
    EXPECT_EQ(loaded->memory, MemoryKind::kIntact) << loaded->detail;
    node.close();
    node.disk.become(node.disk.image());
  }
  // It comes to a disk that can tell, and is not that disk's.
  node.disk.tell_identities(true);
  const auto loaded = node.open_and_load();
  ASSERT_TRUE(loaded.ok());
  EXPECT_EQ(loaded->memory, MemoryKind::kDamaged);
}

TEST(JournalCopies, AreTrustedWhereThatIsAskedFor) {
  JournalOnDisk node;
  write_three_segments(node);
  node.disk.become(node.disk.image());
  node.options.copies = Copies::kTrusted;
  const auto loaded = node.open_and_load();
  ASSERT_TRUE(loaded.ok());
  EXPECT_EQ(loaded->memory, MemoryKind::kIntact) << loaded->detail;
  EXPECT_TRUE(loaded->records == kAll);
}

// Copied file by file while the node wrote: the mark, say, is newer than the segment.
TEST(JournalCopies, AMixOfMomentsIsDamage) {
  JournalOnDisk node;
  ASSERT_TRUE(node.open_and_load().ok());
  ASSERT_TRUE(node.write(batch_of({kAll[0], kAll[1]})).ok());
  SimulatedDisk::Image mix = node.disk.image();
  ASSERT_TRUE(node.write(batch_of({promise(2)})).ok());
  node.close();
  mix["mark"] = *node.disk.content("mark");
  node.disk.become(mix);
  const auto loaded = node.open_and_load();
  ASSERT_TRUE(loaded.ok());
  EXPECT_EQ(loaded->memory, MemoryKind::kDamaged);
  EXPECT_NE(node.disk.content("damaged-1-" + segment(1)), nullptr);
}

}  // namespace
}  // namespace synod::testing
