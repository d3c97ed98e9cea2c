// What a start knows about the journal's end.
#include <gtest/gtest.h>

#include <functional>

#include "unit/journal/three_batches.hpp"

namespace synod::testing {
namespace {

void cut_file(SimulatedDisk& disk, const std::string& name, std::size_t size) {
  SimulatedDisk::Volume volume = disk.volume();
  volume.at(name).content.resize(size);
  disk.roll_back(volume);
}

// Each may hide the loss of an acknowledged batch.
const std::vector<std::function<void(SimulatedDisk&)>> kSignsOfLoss = {
    [](SimulatedDisk& disk) { disk.rot(segment(1), batch_offsets(disk)[2] + 65); },
    // Only bytes that the start cuts off show this one.
    [](SimulatedDisk& disk) { disk.overwrite(segment(1), batch_offsets(disk)[2], Bytes(64)); },
    [](SimulatedDisk& disk) { cut_file(disk, segment(1), batch_offsets(disk)[2]); },
    [](SimulatedDisk& disk) { disk.put(segment(2), Bytes(300, std::byte{1})); },
    [](SimulatedDisk& disk) { disk.overwrite("mark", 0, Bytes(1024)); },
    [](SimulatedDisk& disk) { disk.rot("mark", 512 + 40); },
    [](SimulatedDisk& disk) { cut_file(disk, "mark", 512); },
};

void expect_doubt_until_a_write(JournalOnDisk& node) {
  for (int start = 0; start < 2; ++start) {
    const auto loaded = node.open_and_load();
    ASSERT_EQ(loaded->memory, MemoryKind::kIntact) << loaded->detail;
    EXPECT_TRUE(loaded->is_doubtful);
    EXPECT_NE(loaded->detail, "");
    node.close();
  }
  ASSERT_TRUE(node.open_and_load().ok());
  ASSERT_TRUE(node.write(batch_of({promise(4)})).ok());
  node.kill();
  EXPECT_FALSE(node.open_and_load()->is_doubtful);
}

TEST(JournalDoubt, EveryStartReportsItUntilTheNodeHasWritten) {
  for (std::size_t sign = 0; sign < kSignsOfLoss.size(); ++sign) {
    for (std::size_t steps = 0; steps < 30; ++steps) {
      SCOPED_TRACE("sign " + std::to_string(sign) + ", steps " + std::to_string(steps));
      JournalOnDisk node(steps);
      write_three(node);
      node.crash_losing_all();
      kSignsOfLoss[sign](node.disk);
      crash_while_starting(node, steps);
      expect_doubt_until_a_write(node);
    }
  }
}

TEST(JournalDoubt, AKillBetweenTwoOperationsRaisesNone) {
  // The last one fills a segment of its own size.
  const std::vector<WriteBatch> batches = {batch_of({IdentityRecord{kMemory}}),
                                           batch_of({promise(1)}), batch_of({accepted(1, 6000)})};
  for (std::uint64_t operation = 1; operation < 20; ++operation) {
    JournalOnDisk node;
    ASSERT_TRUE(node.open_and_load().ok());
    node.disk.set_trap(operation, TrapMoment::kAfter, [] {});
    std::size_t next = 0;
    std::function<void(absl::Status)> write = [&](const absl::Status&) {
      if (next < batches.size()) (void)node.journal->write(batches[next++], write);
    };
    write({});
    node.loop.run();
    node.kill();
    const auto loaded = node.open_and_load();
    EXPECT_FALSE(loaded->is_doubtful) << operation << ": " << loaded->detail;
    EXPECT_FALSE(loaded->was_closed) << operation;
  }
}

TEST(JournalDoubt, AWriteThatFoundNoSpaceRaisesNone) {
  for (std::uint64_t seed = 1; seed <= 8; ++seed) {
    JournalOnDisk node(seed);
    write_three(node);
    node.disk.faults().copies_on_write = true;
    node.disk.faults().capacity = node.disk.used();
    const WriteBatch refused = batch_of({accepted(1, 2000)});
    absl::Status status;
    (void)node.journal->write(refused, [&](const absl::Status& result) { status = result; });
    // The refused write has got the space that its zeros need.
    node.disk.faults().capacity.reset();
    node.loop.run();
    ASSERT_TRUE(absl::IsResourceExhausted(status)) << status;
    if (seed % 2 == 0) {
      ASSERT_TRUE(node.write(batch_of({promise(4)})).ok());
    }
    node.kill();
    const auto loaded = node.open_and_load();
    EXPECT_FALSE(loaded->is_doubtful) << seed << ": " << loaded->detail;
  }
}

TEST(JournalDoubt, BytesBehindAClosedJournalRaiseNone) {
  JournalOnDisk node;
  write_three(node);
  node.close();
  ASSERT_TRUE(node.disk.rot(segment(1), batch_offsets(node.disk).back() + 8));
  const auto loaded = node.open_and_load();
  EXPECT_TRUE(loaded->was_closed);
  EXPECT_FALSE(loaded->is_doubtful);
}

TEST(JournalDoubt, AStartOpensAClosedJournalInBothSlots) {
  for (const std::size_t slot : {0, 1}) {
    JournalOnDisk node;
    write_three(node);
    node.close();
    EXPECT_TRUE(node.open_and_load()->was_closed);
    node.close();
    EXPECT_TRUE(node.open_and_load()->was_closed);
    node.crash_losing_all();
    node.disk.overwrite("mark", slot * 512, Bytes(512));
    EXPECT_FALSE(node.open_and_load()->was_closed) << slot;
  }
}

TEST(JournalDoubt, AProcessThatWritesNothingDoesNotHideTheCrashBeforeIt) {
  JournalOnDisk node;
  write_three(node);
  node.kill();
  EXPECT_FALSE(node.open_and_load()->was_closed);
  node.close();
  EXPECT_FALSE(node.open_and_load()->was_closed);
  ASSERT_TRUE(node.write(batch_of({promise(4)})).ok());
  node.close();
  EXPECT_TRUE(node.open_and_load()->was_closed);
}

TEST(JournalDoubt, AStartOfRelease02OpensAClosedJournal) {
  JournalOnDisk node;
  write_three(node);
  node.close();
  Bytes slot(512);
  std::copy_n(node.disk.content("mark")->begin() + 512, 128, slot.begin());
  node.disk.overwrite("mark", 0, slot);
  EXPECT_FALSE(node.open_and_load()->was_closed);
}

}  // namespace
}  // namespace synod::testing
