#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "unit/migrate/old_writer.hpp"

namespace synod::migrate {
namespace {

using ::testing::Contains;
using testing::old_founder;
using testing::OldBody;
using testing::OldWriter;
using ::testing::StartsWith;

TEST(OldJournal, ABadLastBatchIsTornUnlessAMarkOrALaterBatchProvesIt) {
  for (const int proof : {0, 1, 2, 3}) {
    OldWriter writer = old_founder(1);
    writer.append(OldBody().accepted(1, {}));
    const std::uint64_t body = writer.last.offset + journal_format::kHeaderBytes;
    if (proof == 1) writer.write_mark();
    if (proof == 3) writer.begin_segment();
    if (proof >= 2) writer.append(OldBody());
    writer.files.at("segment-0000000000000001")[body] ^= std::byte{1};
    const OldJournal journal = *writer.read();
    EXPECT_EQ(journal.is_damaged, proof > 0) << proof;
    EXPECT_TRUE(journal.is_doubtful) << proof;
    EXPECT_EQ(journal.records.size(), 1U);
    EXPECT_THAT(journal.flaws, Contains(StartsWith("segment-0000000000000001, offset")));
  }
}

TEST(OldJournal, AMarkOfTheFirstCopyHoldsForABatchThatWasWrittenAgain) {
  for (const std::uint64_t round : {1U, 2U}) {
    OldWriter writer = old_founder(1);
    writer.append(OldBody().accepted(1, {}));
    writer.write_mark();
    writer.step_back();
    writer.begin_segment();
    writer.append(OldBody().accepted(round, {}));
    const OldJournal journal = *writer.read();
    EXPECT_EQ(journal.is_damaged, round != 1);
    EXPECT_FALSE(journal.is_doubtful);
    EXPECT_EQ(journal.records.size(), 2U);
  }
}

TEST(OldJournal, ReadsBatchesThatAreLargerThanAWindowOrCrossItsEnd) {
  OldWriter writer = old_founder(1);
  const Bytes payload(700'000, std::byte{7});
  for (std::uint64_t round = 1; round <= 7; ++round) {
    writer.append(OldBody().accepted(
        round, {.id = {}, .payload = std::span(payload).first(round * 100'000)}));
  }
  const OldJournal journal = *writer.read();
  EXPECT_THAT(journal.flaws, ::testing::IsEmpty());
  ASSERT_EQ(journal.records.size(), 8U);
  const Entry& last = std::get<AcceptedRecord>(journal.records.back()).run.entries[0];
  EXPECT_TRUE(std::ranges::equal(carried_by(last).payload, payload));
}

TEST(OldJournal, NeedsOnlyTheSnapshotOfItsCheckpoint) {
  OldWriter writer = old_founder(1);
  writer.write_snapshot(RoundNum(3), testing::old_snapshot(3).bytes);
  writer.begin_segment(RoundNum(3));
  writer.append(OldBody().identity(1).genesis());
  writer.files["snapshot-0000000000000005"] = Bytes(100);
  const OldJournal journal = *writer.read();
  EXPECT_FALSE(journal.is_damaged);
  EXPECT_EQ(journal.snapshot.value().round, RoundNum(3));
  writer.files.erase("snapshot-0000000000000003");
  EXPECT_TRUE(writer.read()->is_damaged);
}

TEST(OldJournal, ASoundBatchWithAnUnknownRecordIsDamage) {
  OldWriter writer = old_founder(1);
  writer.append({.bytes = {std::byte{9}}});
  EXPECT_TRUE(writer.read()->is_damaged);
}

TEST(OldJournal, RefusesAFileOfAnotherNode) {
  OldWriter writer = old_founder(1);
  writer.files["mark"] = old_founder(2).files["mark"];
  EXPECT_THAT(std::string(writer.read().status().message()),
              StartsWith("segment-0000000000000001 belongs to another node"));
}

}  // namespace
}  // namespace synod::migrate
