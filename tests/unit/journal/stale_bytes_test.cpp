// A start tells what a reused segment held before from a torn write and from damage.
#include <gtest/gtest.h>

#include <optional>

#include <synod/checksum.hpp>

#include "unit/journal/reusing_node.hpp"

namespace synod::testing {
namespace {

constexpr std::uint64_t kSectorBytes = ReusingNode::kSector;

// Writes batches of all sizes, and snapshots, each in the answer to the one before.
class BusyWriter {
 public:
  explicit BusyWriter(ReusingNode& node) : node_(node), begun_(node.records) {}

  void go_on() {
    const std::uint64_t round = ++node_.round;
    if (round > 60) return;
    const bool is_checkpoint = round % 11 == 0;
    batch_ = is_checkpoint ? checkpoint_of(round, {IdentityRecord{kMemory}})
                           : batch_of({accepted(round, round * 577 % 2500)});
    if (!is_checkpoint) return write();
    node_.journal->save(snapshot(round, 10), [this](const absl::Status& /*status*/) { write(); });
  }
  [[nodiscard]] bool may_be_found(const std::vector<Record>& records) const {
    return records == node_.records || records == begun_;
  }
  [[nodiscard]] bool has_ended() const { return node_.round > 60; }

 private:
  void write() {
    if (batch_.checkpoint) begun_.clear();
    begun_.insert(begun_.end(), batch_.records.begin(), batch_.records.end());
    (void)node_.journal->write(batch_, [this](const absl::Status& status) {
      ASSERT_EQ(status, absl::OkStatus());
      node_.records = begun_;
      go_on();
    });
  }

  ReusingNode& node_;
  WriteBatch batch_;
  std::vector<Record> begun_;
};

TEST(JournalStaleBytes, AKillBetweenTwoOperationsRaisesNoDoubt) {
  for (std::uint64_t operation = 1;; ++operation) {
    ReusingNode node;
    node.disk.set_trap(operation, TrapMoment::kAfter, [] {});
    BusyWriter writer(node);
    writer.go_on();
    node.loop.run();
    node.kill();
    const auto loaded = node.open_and_load();
    ASSERT_TRUE(writer.may_be_found(loaded->records)) << operation << ": " << loaded->detail;
    ASSERT_FALSE(loaded->is_doubtful) << operation << ": " << loaded->detail;
    if (writer.has_ended()) break;
  }
}

// Returns false if the writer had fewer steps to make.
bool lose_power_after(std::uint64_t steps, std::uint64_t seed) {
  SCOPED_TRACE("steps " + std::to_string(steps) + ", seed " + std::to_string(seed));
  ReusingNode node(seed);
  node.disk.faults().ruins_sectors = true;
  BusyWriter writer(node);
  writer.go_on();
  for (std::uint64_t i = 0; i < steps; ++i) node.loop.step();
  node.crash();
  node.open();
  node.journal->load([](const absl::StatusOr<Loaded>& /*loaded*/) {});
  for (std::uint64_t i = 0; i < seed % 20; ++i) node.loop.step();
  node.crash();
  const auto loaded = node.open_and_load();
  EXPECT_TRUE(writer.may_be_found(loaded->records)) << loaded->detail;
  node.records = loaded->records;
  node.append({promise(9)});
  node.crash_losing_all();
  EXPECT_EQ(node.open_and_load()->records, node.records);
  return !writer.has_ended();
}

TEST(JournalStaleBytes, APowerFailureAtAnyStepLosesNothingEvenIfItRuinsASector) {
  for (std::uint64_t steps = 0; !HasFailure(); ++steps) {
    bool goes_on = true;
    for (std::uint64_t i = 0; i < 4; ++i) goes_on = lose_power_after(steps, steps * 7 + i);
    if (!goes_on) break;
  }
}

bool loses_an_acknowledged_batch(bool pads, std::uint64_t seed) {
  JournalOnDisk node(seed);
  node.disk.faults().ruins_sectors = true;
  EXPECT_TRUE(node.open_and_load().ok());
  if (pads) node.journal->allow_format(kNewestFormat);
  EXPECT_TRUE(node.write(batch_of({kAll[0]})).ok());
  EXPECT_TRUE(node.write(batch_of({promise(1)})).ok());
  const WriteBatch torn = batch_of({promise(2)});
  (void)node.journal->write(torn, [](const absl::Status& /*status*/) {});
  node.crash();
  return node.open_and_load()->records.size() < 2;
}

// The reason for the padding.
TEST(JournalStaleBytes, WithoutPaddingARuinedSectorTakesAnAcknowledgedBatch) {
  bool has_lost = false;
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    has_lost = has_lost || loses_an_acknowledged_batch(false, seed);
    EXPECT_FALSE(loses_an_acknowledged_batch(true, seed)) << seed;
  }
  EXPECT_TRUE(has_lost);
}

// A batch of four sectors was acknowledged over stale ones, and no mark names it.
class LastBatch : public ::testing::Test {
 protected:
  LastBatch() {
    node.reach_a_reused_segment();
    name = node.last_segment();
    stale = *node.disk.content(name);
    before = node.records;
    node.append_entries(1, 1600);
    last = node.last_batch();
    node.crash_losing_all();
    volume = node.disk.volume();
  }

  absl::StatusOr<Loaded> start() {
    absl::StatusOr<Loaded> loaded = node.open_and_load();
    node.close();
    node.disk.roll_back(volume);
    return loaded;
  }

  ReusingNode node;
  std::string name;
  Bytes stale;
  std::vector<Record> before;
  journal_format::ScannedBatch last;
  SimulatedDisk::Volume volume;
};

TEST_F(LastBatch, EachDamagedByteRaisesADoubt) {
  ASSERT_EQ(last.end - last.header.offset, 4 * kSectorBytes);
  for (std::uint64_t offset = last.header.offset; offset < last.end; ++offset) {
    node.disk.rot(name, offset);
    const auto loaded = start();
    ASSERT_EQ(loaded->records, before) << offset;
    ASSERT_TRUE(loaded->is_doubtful) << offset;
  }
}

TEST_F(LastBatch, AnyOneSectorThatIsLeftRaisesADoubt) {
  for (unsigned lost = 0; lost < 16; ++lost) {
    for (std::uint64_t i = 0; i < 4; ++i) {
      const std::uint64_t at = last.header.offset + i * kSectorBytes;
      if ((lost >> i & 1) != 0)
        node.disk.overwrite(name, at, std::span(stale).subspan(at, kSectorBytes));
    }
    const auto loaded = start();
    EXPECT_EQ(loaded->records, lost == 0 ? node.records : before) << lost;
    EXPECT_EQ(loaded->is_doubtful, lost != 0 && lost != 15) << lost;
  }
}

TEST_F(LastBatch, AStaleSectorFromAnotherPlaceRaisesADoubt) {
  for (std::uint64_t from = last.end + kSectorBytes; from < last.end + 4 * kSectorBytes;
       from += kSectorBytes) {
    node.disk.overwrite(name, last.end, std::span(stale).subspan(from, kSectorBytes));
    EXPECT_TRUE(start()->is_doubtful) << from;
  }
}

// An earlier entry can have put any bytes anywhere, except at the start of a sector.
TEST_F(LastBatch, AHeaderInAnEarlierEntryProvesNothing) {
  const Bytes body = {std::byte{5}, std::byte{2}};  // A commit mark.
  journal_format::BatchHeader forged = last.header;
  forged.number += 5;
  forged.offset = last.end + kSectorBytes + 2 * journal_format::kHeaderBytes;
  forged.body_bytes = 2;
  forged.body_checksum = crc32c(body);
  Bytes bytes(kSectorBytes - 2 * journal_format::kHeaderBytes);
  journal_format::put(forged, bytes);
  std::ranges::copy(body, bytes.begin() + journal_format::kHeaderBytes);
  node.disk.overwrite(name, forged.offset, bytes);

  std::vector<Record> rescued;
  const Bytes content = *node.disk.content(name);
  journal_format::SegmentWindow window{last.header.segment, 0, content, true};
  journal_format::read_sound_batches(window, [&](const auto& /*header*/, const auto& batch) {
    rescued.append_range(batch);
    return true;
  });
  EXPECT_EQ(rescued, node.records);
  const auto loaded = start();
  EXPECT_EQ(loaded->records, node.records) << loaded->detail;
  EXPECT_FALSE(loaded->is_doubtful);
}

TEST(JournalStaleBytes, AWriteThatFoundNoSpaceRaisesNoDoubtAfterAPowerFailure) {
  ReusingNode node;
  node.reach_a_reused_segment();
  node.disk.faults().copies_on_write = true;
  node.disk.faults().capacity = node.disk.used();
  const WriteBatch refused = batch_of({accepted(99, 2500)});
  absl::Status status;
  (void)node.journal->write(refused, [&](const absl::Status& result) { status = result; });
  std::uint64_t surviving = node.disk.unsynced_bytes();
  node.disk.faults().capacity.reset();
  node.loop.run();
  ASSERT_TRUE(absl::IsResourceExhausted(status)) << status;
  node.append({promise(1)});
  node.disk.crash_with([&surviving](const std::string& /*name*/, std::uint64_t /*offset*/) {
    return surviving > 0 && surviving-- > 0;
  });
  node.bury();
  const auto loaded = node.open_and_load();
  EXPECT_EQ(loaded->records, node.records);
  EXPECT_FALSE(loaded->is_doubtful) << loaded->detail;
}

TEST(JournalStaleBytes, APowerFailureCannotBringBackARefusedWriteOverALaterOne) {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    ReusingNode node(seed);
    node.disk.faults().copies_on_write = true;
    node.disk.faults().capacity = node.disk.used();
    ASSERT_TRUE(absl::IsResourceExhausted(node.write(batch_of({accepted(99, 7000)}))));
    node.disk.faults().capacity.reset();
    node.append({promise(1)});
    EXPECT_GT(node.disk.unsynced_bytes(), 0u) << "a write of sectors syncs only these";
    node.crash();
    EXPECT_EQ(node.open_and_load()->records, node.records) << seed;
  }
}

TEST(JournalStaleBytes, NoByteOfAnEntryBeginsASector) {
  ReusingNode node(1, 64u << 10);
  for (std::size_t bytes = 380; bytes < 1100; bytes += 20) node.append({accepted(0, bytes)});
  const Bytes& content = *node.disk.content(segment(1));
  for (std::size_t at = 0; at < content.size(); at += kSectorBytes) {
    EXPECT_NE(content[at], std::byte{'a'}) << at;
  }
}

TEST(JournalStaleBytes, BatchesOfEverySizeAreReadBack) {
  for (const std::uint32_t sector : {128u, 512u}) {
    JournalOnDisk node;
    node.disk.set_sector_bytes(sector);
    ASSERT_TRUE(node.open_and_load().ok());
    node.journal->allow_format(8);
    std::vector<Record> records = {kAll[0]};
    ASSERT_TRUE(node.write(batch_of(records)).ok());
    for (std::size_t bytes = 0; bytes < 1100; ++bytes) {
      ASSERT_TRUE(node.write(batch_of({records.emplace_back(accepted(1, bytes))})).ok());
    }
    node.kill();
    EXPECT_EQ(node.open_and_load()->records, records);
  }
}

TEST(JournalStaleBytes, AHoleInAReusedSegmentIsAKnownLoss) {
  ReusingNode node;
  node.reach_a_reused_segment();
  node.append_entries(1, 1200);
  const journal_format::BatchHeader lost = node.last_batch().header;
  node.append_entries(2, 700);
  node.close();
  node.disk.overwrite(journal_format::segment_name(lost.segment), lost.offset, Bytes(kSectorBytes));
  node.open();
  std::optional<KnownLoss> loss;
  node.journal->load_in_parts([&](const absl::StatusOr<Loaded>& loaded) { loss = loaded->loss; });
  node.loop.run();
  ASSERT_TRUE(loss.has_value());
  std::vector<RecordPart> parts;
  while (parts.empty() || !parts.back().is_last) {
    node.journal->read_records(
        [&](absl::StatusOr<RecordPart> part) { parts.push_back(part.value()); });
    node.loop.run();
  }
  ASSERT_EQ(parts.size(), 2u);
  EXPECT_TRUE(parts[1].follows_hole);
  EXPECT_EQ(parts[1].records.at(1), node.records.back());
}

std::string damage_in_one_pass(ReusingNode& node) {
  Scrubbed result;
  while (!result.is_last && result.damage.empty()) {
    EXPECT_TRUE(node.journal->scrub(1100, [&](Scrubbed each) { result = std::move(each); }));
    node.loop.run();
  }
  return result.damage;
}

TEST(JournalStaleBytes, ADamagedSegmentIsNotReused) {
  ReusingNode node;
  node.append_entries(2, 1200);
  node.disk.rot(segment(1), 2 * kSectorBytes);
  ASSERT_NE(damage_in_one_pass(node), "");
  node.take_snapshot();
  EXPECT_EQ(node.spares().size(), 0u);
}

TEST(JournalStaleBytes, TheScrubChecksStampsAndPaddingButNoStaleSector) {
  for (std::uint64_t offset = 0; offset < 6 * kSectorBytes; offset += 31) {
    ReusingNode node;
    node.reach_a_reused_segment();
    node.append_entries(1, 1200);
    ASSERT_EQ(damage_in_one_pass(node), "");
    const std::uint64_t end = node.last_batch().end;
    // Every other one is in a stamp or in the first bytes of a header.
    const std::uint64_t rotten =
        offset % 2 == 0 ? offset : offset - offset % kSectorBytes + offset % 8;
    node.disk.rot(node.last_segment(), rotten);
    EXPECT_EQ(damage_in_one_pass(node).empty(), rotten >= end) << rotten;
  }
}

}  // namespace
}  // namespace synod::testing
