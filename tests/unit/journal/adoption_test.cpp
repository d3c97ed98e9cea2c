// Taking a copy for the latest, because a person says so: what is checked, and what it leaves.
#include "journal/adoption.hpp"

#include <gtest/gtest.h>

#include <algorithm>

#include "unit/journal/support.hpp"

namespace synod::testing {
namespace {

using journal_format::Adoption;
using journal_format::AdoptionMode;

const std::vector<Record> kAnew = {IdentityRecord{Incarnation(5)}, ReplacementRecord{}};

// Three segments of which the first begins with a checkpoint, a snapshot and the mark.
void write_all(JournalOnDisk& node) {
  ASSERT_TRUE(node.open_and_load().ok());
  ASSERT_TRUE(node.write(batch_of({kAll[0], kAll[1]})).ok());
  ASSERT_TRUE(node.save(snapshot(2, 10)).ok());
  ASSERT_TRUE(node.write(checkpoint_of(2, {kAll[0], kAll[1]})).ok());
  ASSERT_TRUE(node.write(batch_of({kAll[2]})).ok());
  ASSERT_TRUE(node.write(batch_of({kAll[3]})).ok());
  node.close();
}

void copy(JournalOnDisk& node) {
  write_all(node);
  node.disk.become(node.disk.image());
}

// A start that finds the copy, and what its node writes then.
void begin_anew(JournalOnDisk& node, const std::vector<Record>& then) {
  const auto loaded = node.open_and_load();
  ASSERT_TRUE(loaded.ok());
  ASSERT_EQ(loaded->memory, MemoryKind::kDamaged);
  ASSERT_TRUE(node.write(batch_of(kAnew)).ok());
  if (then.empty()) return node.close();
  ASSERT_TRUE(node.write(batch_of(then)).ok());
  node.close();
}

// As far as it comes in so many steps.
absl::StatusOr<Adoption> adopt(JournalOnDisk& node, AdoptionMode mode = AdoptionMode::kAdopt,
                               std::size_t steps = 1000) {
  const auto files = node.disk.make_file_system(
      [&](Duration, absl::AnyInvocable<void()> work) { node.loop.post(std::move(work)); });
  absl::StatusOr<Adoption> result = absl::UnknownError("interrupted");
  journal_format::adopt(*files, mode,
                        [&](absl::StatusOr<Adoption> done) { result = std::move(done); });
  for (std::size_t i = 0; i < steps; ++i) node.loop.step();
  node.disk.crash(node.prng);
  node.loop.drop();
  return result;
}

void expect_all_is_back(JournalOnDisk& node) {
  const auto loaded = node.open_and_load();
  ASSERT_TRUE(loaded.ok());
  EXPECT_EQ(loaded->memory, MemoryKind::kIntact) << loaded->detail;
  EXPECT_TRUE(loaded->records == kAll);
  EXPECT_NE(loaded->snapshot, std::nullopt);
}

TEST(JournalAdoption, BeforeAnyStart) {
  JournalOnDisk node;
  copy(node);
  const auto adopted = adopt(node);
  ASSERT_TRUE(adopted.ok()) << adopted.status();
  EXPECT_EQ(adopted->owner, (journal_format::Owner{kCluster, kNode}));
  EXPECT_EQ(adopted->incarnation, kMemory);
  EXPECT_EQ(adopted->copied.size(), 4u);  // With the mark.
  EXPECT_FALSE(adopted->brings_back);
  expect_all_is_back(node);
}

TEST(JournalAdoption, AfterAStartThatSetItAside) {
  JournalOnDisk node;
  copy(node);
  begin_anew(node, {});
  const auto adopted = adopt(node);
  ASSERT_TRUE(adopted.ok()) << adopted.status();
  EXPECT_TRUE(adopted->brings_back);
  EXPECT_EQ(adopted->incarnation, kMemory);
  expect_all_is_back(node);
}

TEST(JournalAdoption, CanBeRunAgainWhereverItWasInterrupted) {
  for (const bool started : {false, true}) {
    bool ended = false;
    for (std::size_t steps = 0; !ended; ++steps) {
      JournalOnDisk node(steps);
      copy(node);
      if (started) begin_anew(node, {CommitMarkRecord{RoundNum(1)}});
      ended = adopt(node, AdoptionMode::kAdopt, steps).ok();
      const auto adopted = adopt(node);
      ASSERT_TRUE(adopted.ok()) << started << steps << ": " << adopted.status();
      expect_all_is_back(node);
    }
  }
}

// A start in the midst of it never takes half of it for a memory.
TEST(JournalAdoption, InterruptedItIsNoMemory) {
  for (const bool started : {false, true}) {
    bool ended = false;
    for (std::size_t steps = 0; !ended; ++steps) {
      JournalOnDisk node(steps);
      copy(node);
      if (started) begin_anew(node, {});
      ended = adopt(node, AdoptionMode::kAdopt, steps).ok();
      const auto loaded = node.open_and_load();
      ASSERT_TRUE(loaded.ok());
      if (loaded->memory == MemoryKind::kDamaged) continue;
      const bool old = loaded->records == kAll;
      EXPECT_TRUE(old || loaded->records == kAnew) << started << steps;
    }
  }
}

TEST(JournalAdoption, LookingChangesNothing) {
  JournalOnDisk node;
  copy(node);
  begin_anew(node, {});
  const SimulatedDisk::Image before = node.disk.image();
  const auto seen = adopt(node, AdoptionMode::kLook);
  ASSERT_TRUE(seen.ok()) << seen.status();
  EXPECT_EQ(seen->copied.size(), 4u);
  EXPECT_TRUE(seen->brings_back);
  EXPECT_TRUE(node.disk.image() == before);
}

TEST(JournalAdoption, OfAnOriginalIsNothing) {
  JournalOnDisk node;
  write_all(node);
  const SimulatedDisk::Image before = node.disk.image();
  const auto adopted = adopt(node);
  ASSERT_TRUE(adopted.ok()) << adopted.status();
  EXPECT_TRUE(adopted->copied.empty());
  EXPECT_TRUE(node.disk.image() == before);
}

// Whatever the new memory voted would be forgotten.
TEST(JournalAdoption, IsRefusedOnceTheNewMemoryMayHaveVoted) {
  const std::vector<Record> votes = {AdmissionRecord{RoundNum(9)}, promise(3), accepted(9, 10),
                                     GenesisVoteRecord{}};
  for (const Record& vote : votes) {
    JournalOnDisk node;
    copy(node);
    begin_anew(node, {vote});
    const SimulatedDisk::Image before = node.disk.image();
    const auto adopted = adopt(node);
    EXPECT_TRUE(absl::IsFailedPrecondition(adopted.status())) << adopted.status();
    EXPECT_TRUE(node.disk.image() == before);
  }
}

void put(SimulatedDisk& disk, const SimulatedDisk::Image& files) {
  for (const auto& [name, content] : files) disk.put(name, content);
}
void remove(SimulatedDisk& disk, const std::string& prefix) {
  SimulatedDisk::Volume left = disk.volume();
  std::erase_if(left, [&](const auto& file) { return file.first.starts_with(prefix); });
  disk.roll_back(left);
}
void expect_refused(JournalOnDisk& node, const std::string& naming) {
  const SimulatedDisk::Image before = node.disk.image();
  for (const AdoptionMode mode : {AdoptionMode::kLook, AdoptionMode::kAdopt}) {
    const auto adopted = adopt(node, mode);
    EXPECT_TRUE(absl::IsFailedPrecondition(adopted.status())) << adopted.status();
    EXPECT_NE(adopted.status().message().find(naming), std::string::npos) << adopted.status();
  }
  EXPECT_TRUE(node.disk.image() == before);
}

// It installed a snapshot while it waited. Its checkpoint has a promise, as each has, but of
// nothing.
TEST(JournalAdoption, OfACopyThatAMemoryReplacedWhichOnlyLearned) {
  JournalOnDisk node;
  copy(node);
  begin_anew(node, {PromiseRecord{}, CommitMarkRecord{RoundNum(1)}});
  const auto adopted = adopt(node);
  ASSERT_TRUE(adopted.ok()) << adopted.status();
  expect_all_is_back(node);
}

// A person put a newer copy beside the one that a start had set aside. Neither may be lost.
TEST(JournalAdoption, IsRefusedWhereThereAreTwoCopies) {
  JournalOnDisk node;
  write_all(node);
  const SimulatedDisk::Image earlier = node.disk.image();
  ASSERT_TRUE(node.open_and_load().ok());
  ASSERT_TRUE(node.write(batch_of({accepted(3, 10)})).ok());
  node.close();
  const SimulatedDisk::Image later = node.disk.image();
  node.disk.become(earlier);
  ASSERT_TRUE(node.open_and_load().ok());  // Sets it aside.
  node.close();
  put(node.disk, later);
  expect_refused(node,
                 "copied-1-* (incarnation 1122334455667788, rounds up to 2); "
                 "the files without a prefix (incarnation 1122334455667788, rounds up to 3)");
  ASSERT_TRUE(node.open_and_load().ok());  // Sets that one aside, too.
  node.close();
  expect_refused(node, "copied-2-* (incarnation 1122334455667788, rounds up to 3)");
  remove(node.disk, "copied-1-");
  const auto adopted = adopt(node);
  ASSERT_TRUE(adopted.ok()) << adopted.status();
  const auto loaded = node.open_and_load();
  ASSERT_TRUE(loaded.ok());
  EXPECT_EQ(loaded->memory, MemoryKind::kIntact) << loaded->detail;
  EXPECT_TRUE(loaded->records.back() == accepted(3, 10));
}

// What an earlier start set aside is still there when the later memory's directory is moved.
TEST(JournalAdoption, OfALaterMemoryWantsTheEarlierOneGone) {
  JournalOnDisk node;
  copy(node);
  begin_anew(node, {AdmissionRecord{RoundNum(9)}});
  node.disk.become(node.disk.image());
  expect_refused(node, "more than one copy");
  remove(node.disk, "copied-1-");
  const auto adopted = adopt(node);
  ASSERT_TRUE(adopted.ok()) << adopted.status();
  EXPECT_EQ(adopted->incarnation, Incarnation(5));
  EXPECT_FALSE(adopted->brings_back);
  const auto loaded = node.open_and_load();
  ASSERT_TRUE(loaded.ok());
  EXPECT_EQ(loaded->memory, MemoryKind::kIntact) << loaded->detail;
}

// The directory of a node that waited with an empty memory was copied once more.
TEST(JournalAdoption, PassesOverACopyOfAMemoryThatNeverVoted) {
  JournalOnDisk node;
  copy(node);
  begin_anew(node, {});
  node.disk.become(node.disk.image());
  const auto adopted = adopt(node);
  ASSERT_TRUE(adopted.ok()) << adopted.status();
  EXPECT_TRUE(adopted->brings_back);
  EXPECT_EQ(adopted->incarnation, kMemory);
  expect_all_is_back(node);
}

// A start reserved a segment and ended before it wrote.
TEST(JournalAdoption, PassesOverAnUnusedSegment) {
  JournalOnDisk node;
  copy(node);
  ASSERT_TRUE(node.open_and_load().ok());
  node.close();
  node.disk.put(segment(1), Bytes(4096));
  ASSERT_TRUE(adopt(node).ok());
  expect_all_is_back(node);
}

TEST(JournalAdoption, IsRefusedWhereTheCopyIsNotWhole) {
  for (const std::string& missing : {segment(2), std::string("snapshot-0000000000000002")}) {
    JournalOnDisk node;
    write_all(node);
    SimulatedDisk::Image image = node.disk.image();
    ASSERT_EQ(image.erase(missing), 1u);
    node.disk.become(image);
    const auto adopted = adopt(node);
    EXPECT_TRUE(absl::IsDataLoss(adopted.status())) << missing << adopted.status();
    EXPECT_TRUE(node.disk.image() == image);
  }
}

TEST(JournalAdoption, IsRefusedWhileANodeRuns) {
  JournalOnDisk node;
  copy(node);
  node.open();
  node.journal->load([](const absl::StatusOr<Loaded>&) {});
  ASSERT_TRUE(node.loop.step());  // It holds the lock.
  EXPECT_TRUE(absl::IsFailedPrecondition(adopt(node).status()));
  node.bury();
}

TEST(JournalAdoption, OfNothingIsNotFound) {
  JournalOnDisk node;
  EXPECT_TRUE(absl::IsNotFound(adopt(node).status()));
}

}  // namespace
}  // namespace synod::testing
