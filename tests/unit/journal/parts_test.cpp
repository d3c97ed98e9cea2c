// A start that reads the journal in parts, and goes on behind holes.
#include <gtest/gtest.h>

#include <algorithm>

#include <synod/wire.hpp>

#include "journal/reading/summary.hpp"
#include "unit/journal/three_batches.hpp"

namespace synod::testing {
namespace {

using journal_format::Summary;

struct Streamed {
  Loaded loaded;
  std::vector<RecordPart> parts = {};
  absl::Status status = {};

  // With a hole as an identity of no memory.
  [[nodiscard]] std::vector<Record> records() const {
    std::vector<Record> all;
    for (const RecordPart& part : parts) {
      if (part.follows_hole) all.emplace_back(IdentityRecord{});
      all.insert(all.end(), part.records.begin(), part.records.end());
    }
    return all;
  }
};

Streamed begin_stream(JournalOnDisk& node) {
  Streamed streamed;
  node.open();
  node.journal->load_in_parts([&](absl::StatusOr<Loaded> loaded) {
    streamed.status = loaded.status();
    if (loaded.ok()) streamed.loaded = *std::move(loaded);
  });
  node.loop.run();
  return streamed;
}

void read_stream(JournalOnDisk& node, Streamed& streamed) {
  for (bool has_more = streamed.loaded.has_more_records; std::exchange(has_more, false);) {
    node.journal->read_records([&](absl::StatusOr<RecordPart> part) {
      streamed.status = part.status();
      if (!part.ok()) return;
      has_more = !part->is_last;
      streamed.parts.push_back(*std::move(part));
    });
    node.loop.run();
  }
}

Streamed stream(JournalOnDisk& node) {
  Streamed streamed = begin_stream(node);
  read_stream(node, streamed);
  EXPECT_TRUE(streamed.status.ok()) << streamed.status;
  return streamed;
}

Record some_genesis() {
  GenesisMap map;
  map.members.push_back({Member{.id = kNode, .address = "here"}, kMemory});
  return GenesisRecord{map};
}

const Record kLease = LeaseRecord{std::chrono::seconds(2)};
const Record kAdmission = AdmissionRecord{RoundNum(4)};
const Record kSuccessor = SuccessorRecord{Incarnation(kMemory.value() + 2)};
const std::vector<std::vector<Record>> kFiveBatches = {
    {IdentityRecord{kMemory}, some_genesis()},
    {accepted(1, 10)},
    {promise(7), kSuccessor, kAdmission, kLease, accepted(9, 10)},
    {accepted(2, 10)},
    {CommitMarkRecord{RoundNum(2)}}};

// Returns where the batches begin.
std::vector<std::uint64_t> write_five(JournalOnDisk& node) {
  EXPECT_TRUE(node.open_and_load().ok());
  for (const std::vector<Record>& records : kFiveBatches) {
    EXPECT_TRUE(node.write(batch_of(records)).ok());
  }
  return batch_offsets(node.disk);
}

// What a start gets if the batch at `lost` is a hole.
std::vector<Record> five_without(std::size_t lost) {
  std::vector<Record> records;
  for (std::size_t i = 0; i < kFiveBatches.size(); ++i) {
    const std::vector<Record> batch =
        i == lost ? std::vector<Record>{IdentityRecord{}} : kFiveBatches[i];
    records.insert(records.end(), batch.begin(), batch.end());
  }
  records.insert(records.end(), {promise(7), kSuccessor, kAdmission, kLease});
  return records;
}

TEST(JournalParts, HoldAllRecordsAndAreSmall) {
  JournalOnDisk node;
  node.options.segment_bytes = 1u << 20;
  std::vector<Record> all = {IdentityRecord{kMemory}, some_genesis()};
  ASSERT_TRUE(node.open_and_load().ok());
  ASSERT_TRUE(node.write(batch_of(all)).ok());
  for (std::uint64_t round = 1; round <= 100; ++round) {
    all.push_back(accepted(round, round == 30 ? 600'000 : 20'001));
    ASSERT_TRUE(node.write(batch_of({all.back()})).ok());
  }
  node.kill();
  const Streamed streamed = stream(node);
  EXPECT_TRUE(std::ranges::equal(streamed.loaded.records, std::span(all).first(2)));
  EXPECT_FALSE(streamed.loaded.loss.has_value());
  EXPECT_FALSE(streamed.loaded.is_doubtful) << streamed.loaded.detail;
  EXPECT_TRUE(streamed.records() == all);
  for (const RecordPart& part : streamed.parts) EXPECT_LE(part.records.size(), 15u);
}

TEST(JournalParts, DamageAfterTheScanIsAnError) {
  JournalOnDisk node;
  const std::vector<std::uint64_t> offsets = write_five(node);
  node.close();
  Streamed streamed = begin_stream(node);
  ASSERT_TRUE(node.disk.rot(segment(1), offsets[2] + 65));
  read_stream(node, streamed);
  EXPECT_TRUE(absl::IsDataLoss(streamed.status)) << streamed.status;
}

TEST(JournalParts, ADerivedClassGetsItsOwnLoad) {
  struct Counting final : Journal {
    using Journal::Journal;
    void load(LoadDone /*done*/) override { ++loads; }
    int loads = 0;
  };
  JournalOnDisk node;
  node.open();
  Counting journal(*node.files, node.options);
  journal.load_in_parts([](const absl::StatusOr<Loaded>&) {});
  EXPECT_EQ(journal.loads, 1);
}

TEST(JournalHoles, EveryFlippedByteLosesOneBatchAndNoPromise) {
  JournalOnDisk probe;
  const std::vector<std::uint64_t> offsets = write_five(probe);
  for (std::uint64_t offset = offsets[1]; offset < offsets.back(); ++offset) {
    SCOPED_TRACE(offset);
    JournalOnDisk node(offset);
    write_five(node);
    node.close();
    ASSERT_TRUE(node.disk.rot(segment(1), offset));
    const auto lost =
        static_cast<std::size_t>(std::ranges::upper_bound(offsets, offset) - offsets.begin() - 1);
    for (int start = 0; start < 2; ++start) {
      const Streamed streamed = stream(node);
      ASSERT_TRUE(streamed.loaded.loss.has_value()) << streamed.loaded.detail;
      EXPECT_EQ(streamed.loaded.loss->last_round, RoundNum(9));
      EXPECT_FALSE(streamed.loaded.is_doubtful);
      EXPECT_TRUE(streamed.records() == five_without(lost));
      node.crash();
    }
    // A caller that knows nothing of holes, as release 0.2.
    EXPECT_EQ(node.open_and_load()->memory, MemoryKind::kDamaged);
  }
}

TEST(JournalHoles, SurviveACrashAtEveryStepOfAStart) {
  for (const std::size_t lost : {2, 4}) {
    for (std::size_t steps = 0; steps < 20; ++steps) {
      JournalOnDisk node(steps);
      const std::vector<std::uint64_t> offsets = write_five(node);
      node.close();
      ASSERT_TRUE(node.disk.rot(segment(1), offsets[lost] + 64));
      crash_while_starting(node, steps);
      EXPECT_TRUE(stream(node).records() == five_without(lost)) << lost << " " << steps;
    }
  }
}

TEST(JournalHoles, WhatTheSummaryCannotTellIsDamage) {
  enum Case : std::uint8_t { kAboveTheMark, kEndOfAnOpenJournal, kGenesis, kNoSummary };
  for (const Case which : {kAboveTheMark, kEndOfAnOpenJournal, kGenesis, kNoSummary}) {
    JournalOnDisk node;
    if (which == kGenesis) {
      write_three(node);
    } else {
      write_five(node);
    }
    const std::vector<std::uint64_t> offsets = batch_offsets(node.disk);
    if (which != kAboveTheMark) node.journal->mark_durable();
    node.loop.run();
    node.kill();
    if (which == kNoSummary) node.disk.rot("mark", 512 + 192);
    node.disk.rot(segment(1), offsets[which == kEndOfAnOpenJournal ? 4 : 1] + 64);
    EXPECT_EQ(stream(node).loaded.memory, MemoryKind::kDamaged) << which;
  }
}

// So many void rounds, as high as those after a restore, and a pledge with so many parties.
SkipRecord skips_of(std::uint64_t voids, std::uint64_t parties) {
  constexpr std::uint64_t kHigh = std::uint64_t{1} << 62;
  SkipRecord skips;
  for (std::uint64_t i = 0; i < voids; ++i) skips.voids.emplace_back(kHigh + i);
  if (parties > 0) skips.pledges = {{kHigh, RoundNum(kHigh + voids), RoundNum(kHigh + voids), {}}};
  for (std::uint64_t i = 1; i <= parties; ++i) {
    skips.pledges[0].parties.push_back({NodeId(i), kMemory, kHigh});
  }
  return skips;
}

// The five batches, one for each of `skips`, and a last one. Returns where they begin.
std::vector<std::uint64_t> write_old_journal(JournalOnDisk& node,
                                             const std::vector<SkipRecord>& skips) {
  node.options.segment_bytes = 1u << 20;
  write_five(node);
  for (const SkipRecord& each : skips) EXPECT_TRUE(node.write(batch_of({each})).ok());
  EXPECT_TRUE(node.write(batch_of({accepted(3, 10)})).ok());
  node.close();
  return batch_offsets(node.disk);
}

void expect_at_two_starts(JournalOnDisk& node, const SkipRecord& last) {
  for (int start = 0; start < 2; ++start) {
    const Streamed streamed = stream(node);
    ASSERT_TRUE(streamed.loaded.loss.has_value()) << streamed.loaded.detail;
    EXPECT_TRUE(streamed.records().back() == Record(last));
    node.crash();
  }
}

TEST(JournalHoles, AnyNumberOfVoidRoundsSurvivesTheLossOfAnyBatch) {
  for (const std::uint64_t voids : {1, 20, 30, 40, 5000}) {
    const std::vector<SkipRecord> skips = {skips_of(voids, 0), skips_of(voids + 1, 3)};
    for (std::size_t lost = 1; lost < kFiveBatches.size() + 3; ++lost) {
      SCOPED_TRACE(::testing::Message() << voids << " void rounds, without batch " << lost);
      JournalOnDisk node;
      const std::vector<std::uint64_t> offsets = write_old_journal(node, skips);
      ASSERT_TRUE(node.disk.rot(segment(1), offsets[lost] + 64));
      expect_at_two_starts(node, skips.back());
    }
  }
}

TEST(JournalHoles, ALongSkipRecordThatNoOtherBatchSuppliesIsDamage) {
  const SkipRecord many_at_once = skips_of(100 + Summary::kAbridgedVoids + 1, 0);
  for (const SkipRecord& last : {many_at_once, skips_of(100, 64)}) {
    for (const bool is_lost : {false, true}) {
      JournalOnDisk node;
      const std::vector<std::uint64_t> offsets = write_old_journal(node, {skips_of(100, 0), last});
      ASSERT_TRUE(node.disk.rot(segment(1), offsets[is_lost ? 6 : 5] + 64));
      const Streamed streamed = stream(node);
      EXPECT_EQ(streamed.loaded.memory, is_lost ? MemoryKind::kDamaged : MemoryKind::kIntact);
      EXPECT_TRUE(is_lost || streamed.records().back() == Record(last));
    }
  }
}

TEST(JournalHoles, TheLongestSummaryFitsAndOlderReleasesIgnoreIt) {
  const CoordNum highest{~std::uint64_t{0}, NodeId(~std::uint64_t{0}), kMemory};
  const std::vector<Record> records = {
      PromiseRecord{highest},       AdmissionRecord{RoundNum::max()},
      ReplacementRecord{},          kSuccessor,
      LeaseRecord{Duration::max()}, skips_of(1000, 64)};
  Summary summary;
  summary.add(1, RoundNum::max(), records);
  const Bytes bytes = summary.encode(Summary::kBytesMin);
  EXPECT_LE(bytes.size(), Summary::kBytesMin);
  EXPECT_TRUE(Summary::decode(bytes).is_known());
  // Release 0.3 expects only records after the round.
  ByteReader in(bytes);
  (void)in.varint();
  EXPECT_FALSE(decode_record(in).has_value());
}

TEST(JournalHoles, AStartSumsUpAJournalOfRelease02) {
  JournalOnDisk node;
  const std::vector<std::uint64_t> offsets = write_five(node);
  node.close();
  for (const std::uint64_t slot : {0, 512}) node.disk.overwrite("mark", slot + 128, Bytes(384));
  EXPECT_FALSE(stream(node).loaded.loss.has_value());
  node.close();
  ASSERT_TRUE(node.disk.rot(segment(1), offsets[2]));
  EXPECT_TRUE(stream(node).records() == five_without(2));
}

TEST(JournalHoles, AWholeSegmentIsOneAndGoesWithTheNextCheckpoint) {
  JournalOnDisk node;
  write_five(node);
  ASSERT_TRUE(node.write(batch_of({accepted(10, 3900)})).ok());
  ASSERT_TRUE(node.write(batch_of({accepted(11, 3900)})).ok());
  node.close();
  ASSERT_TRUE(node.disk.rot(segment(2), 20));
  const Streamed streamed = stream(node);
  EXPECT_EQ(std::ranges::count(streamed.records(), accepted(10, 3900)), 0);
  EXPECT_EQ(std::ranges::count(streamed.records(), accepted(11, 3900)), 1);
  EXPECT_TRUE(streamed.loaded.loss.has_value());
  EXPECT_NE(node.disk.content(segment(2)), nullptr);
  ASSERT_TRUE(node.save(snapshot(11, 10)).ok());
  ASSERT_TRUE(node.write(checkpoint_of(11, kFiveBatches[0])).ok());
  EXPECT_EQ(node.disk.content(segment(2)), nullptr);
  node.close();
  EXPECT_FALSE(stream(node).loaded.loss.has_value());
}

TEST(JournalHoles, ADamagedSnapshotStaysUntilAnotherIsSaved) {
  const std::string name = journal_format::snapshot_name(RoundNum(9));
  JournalOnDisk node;
  write_five(node);
  ASSERT_TRUE(node.save(snapshot(9, 300)).ok());
  ASSERT_TRUE(node.write(checkpoint_of(9, kFiveBatches[0])).ok());
  node.close();
  ASSERT_TRUE(node.disk.rot(name, 200));
  const Streamed streamed = stream(node);
  ASSERT_TRUE(streamed.loaded.loss.has_value());
  EXPECT_EQ(streamed.loaded.loss->snapshot, RoundNum(9));
  EXPECT_TRUE(streamed.records() == kFiveBatches[0]);
  EXPECT_NE(node.disk.content(name), nullptr);
  ASSERT_TRUE(node.save(snapshot(12, 300)).ok());
  EXPECT_EQ(node.disk.content(name), nullptr);
  node.close();
  EXPECT_FALSE(stream(node).loaded.loss.has_value());
}

}  // namespace
}  // namespace synod::testing
