// Sectors that the disk cannot read, and disks that only seem to have some.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <tuple>

#include "journal/image.hpp"
#include "journal/reading/careful_reader.hpp"
#include "unit/journal/reusing_node.hpp"

namespace synod::testing {
namespace {

using journal_format::CarefulReader;

// All that a node learns from a start, but the text.
struct Learned {
  absl::Status status = {};
  MemoryKind memory = MemoryKind::kAbsent;
  bool is_doubtful = false;
  bool has_loss = false;
  std::vector<Record> records = {};
  bool operator==(const Learned&) const = default;
};

class UnreadableSectors : public ::testing::Test, public ReusingNode {
 protected:
  // Two segments behind a checkpoint. No mark names the last two batches.
  UnreadableSectors() {
    append_entries(2, 100);
    take_snapshot();
    append_entries(8, 900);
    journal->mark_durable();
    loop.run();
    append_entries(2, 100);
  }

  Learned start() {
    close();
    open();
    Learned learned;
    bool has_more = false;
    journal->load_in_parts([&](const absl::StatusOr<Loaded>& loaded) {
      learned.status = loaded.status();
      if (!loaded.ok()) return;
      learned = {{}, loaded->memory, loaded->is_doubtful, loaded->loss.has_value()};
      has_more = loaded->has_more_records;
      detail_ = loaded->detail;
    });
    for (loop.run(); std::exchange(has_more, false); loop.run()) {
      journal->read_records([&](const absl::StatusOr<RecordPart>& part) {
        learned.status = part.status();
        if (!part.ok()) return;
        has_more = !part->is_last;
        learned.records.insert(learned.records.end(), part->records.begin(), part->records.end());
      });
    }
    return learned;
  }
  void go_back_to(const SimulatedDisk::Volume& volume) {
    close();
    disk.roll_back(volume);
  }
  // Two starts, with a write between them.
  std::pair<Learned, Learned> live_on() {
    const Learned first = start();
    if (first.memory == MemoryKind::kIntact) {
      EXPECT_EQ(write(batch_of({promise(9)})), absl::OkStatus());
    }
    return {first, start()};
  }
  void compare_with_garbage(const SimulatedDisk::Volume& volume, const std::string& name) {
    const std::uint64_t size = volume.at(name).content.size();
    for (std::uint64_t offset = 0; offset < size; offset += kSector) {
      go_back_to(volume);
      disk.overwrite(name, offset, Bytes(std::min(kSector, size - offset), std::byte{0x55}));
      const auto expected = live_on();
      go_back_to(volume);
      disk.make_unreadable(name, offset);
      const auto found = live_on();
      EXPECT_TRUE(found == expected) << name << " at " << offset << ": " << found.first.status;
      outcomes_.emplace(found.first.memory, found.first.is_doubtful, found.first.has_loss);
    }
  }

  std::string detail_;
  std::set<std::tuple<MemoryKind, bool, bool>> outcomes_;
};

TEST_F(UnreadableSectors, AreToAStartWhatGarbageIs) {
  crash_losing_all();
  const SimulatedDisk::Volume crashed = disk.volume();
  start();
  close();
  for (const SimulatedDisk::Volume& volume : {crashed, disk.volume()}) {
    for (const auto& [name, file] : volume) compare_with_garbage(volume, name);
  }
  EXPECT_TRUE(outcomes_.contains({MemoryKind::kIntact, false, false}));
  EXPECT_TRUE(outcomes_.contains({MemoryKind::kIntact, true, false}));
  EXPECT_TRUE(outcomes_.contains({MemoryKind::kIntact, false, true}));
  EXPECT_TRUE(outcomes_.contains({MemoryKind::kDamaged, false, false}));
}

TEST_F(UnreadableSectors, NeverPassForTheEndOfTheJournal) {
  crash_losing_all();
  const std::uint64_t offset = last_batch().header.offset;
  const std::string name = last_segment();
  disk.make_unreadable(name, offset);
  const Learned learned = start();
  EXPECT_EQ(learned.records.size(), records.size() - 1);
  EXPECT_TRUE(learned.is_doubtful);
  EXPECT_THAT(detail_, ::testing::HasSubstr(name + ", offset " + std::to_string(offset) +
                                            ": 512 unreadable bytes"));
  EXPECT_EQ(disk.content(name)->size(), offset) << "the batch must not come back later";
}

// A slot is then a part of the sector, which the disk cannot write.
TEST_F(UnreadableSectors, InTheMarkMakeAStartReplaceItsFile) {
  close();
  disk.set_sector_bytes(1024);
  disk.make_unreadable("mark", 0);
  const Learned learned = start();
  EXPECT_TRUE(learned.is_doubtful && learned.records == records) << learned.status;
  EXPECT_FALSE(disk.is_unreadable("mark", 0, 1));
  EXPECT_EQ(disk.content("mark.new"), nullptr);
}

TEST_F(UnreadableSectors, TheScrubLeavesAMarkAtEveryStep) {
  journal->mark_durable();
  loop.run();
  disk.make_unreadable("mark", 0);
  std::string damage;
  ASSERT_TRUE(journal->scrub(4096, [&](const Scrubbed& result) { damage = result.damage; }));
  while (loop.step()) ASSERT_FALSE(journal_format::all_zero(disk.image().at("mark")));
  EXPECT_THAT(damage, ::testing::HasSubstr("mark cannot be read"));
  crash_losing_all();
  EXPECT_TRUE(start() == (Learned{.memory = MemoryKind::kIntact, .records = records}));
  EXPECT_EQ(detail_, "");
}

TEST_F(UnreadableSectors, AreNotWhatADiskHasThatFailsForAMoment) {
  close();
  const SimulatedDisk::Volume volume = disk.volume();
  const SimulatedDisk::Image image = disk.image();
  std::set<bool> has_started;
  disk.faults().read_errors_are_eio = true;
  for (std::uint64_t errors = 1; errors < 30; ++errors) {
    go_back_to(volume);
    disk.faults().read_errors = errors;
    const Learned learned = start();
    has_started.insert(learned.status.ok());
    const Learned whole{.memory = MemoryKind::kIntact, .records = records};
    EXPECT_TRUE(learned.status.ok() ? learned == whole : disk.image() == image) << errors;
  }
  EXPECT_EQ(has_started.size(), 2u);
}

// The zeros of reserved space can be read from a disk that is gone.
TEST_F(UnreadableSectors, AreNotWhatADiskHasThatFailsAsAWhole) {
  close();
  const SimulatedDisk::Image image = disk.image();
  disk.put("zeros", Bytes(kSector));
  for (const auto& [name, content] : image) {
    for (std::uint64_t at = 0; at < content.size(); at += kSector) disk.make_unreadable(name, at);
  }
  const SimulatedDisk::Image before = disk.image();
  EXPECT_THAT(start().status.message(), ::testing::HasSubstr("Other reads fail too"));
  EXPECT_TRUE(disk.image() == before);
}

TEST_F(UnreadableSectors, InLargeNumbersEndAStartButNoTool) {
  close();
  const std::string name = journal_format::segment_name(99);
  const std::uint64_t size = CarefulReader::kBytesMaxOfStart + kSector;
  disk.put(name, Bytes(size));
  for (std::uint64_t at = 0; at < size; at += kSector) disk.make_unreadable(name, at);
  const SimulatedDisk::Image before = disk.image();
  EXPECT_THAT(start().status.message(), ::testing::HasSubstr("the disk itself is failing"));
  EXPECT_TRUE(disk.image() == before);

  absl::StatusOr<journal_format::Image> image;
  journal_format::read_image(*files, [&image](auto read) { image = std::move(read); });
  loop.run();
  ASSERT_TRUE(image.ok()) << image.status();
  ASSERT_EQ(image->unreadable.size(), 1u);
  EXPECT_EQ(describe(image->unreadable[0]), name + ", offset 0: 1049088 unreadable bytes");
  EXPECT_TRUE(image->scan(image->in_place).records() == records);
}

}  // namespace
}  // namespace synod::testing
