#include "old_data/migration.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "unit/migrate/old_writer.hpp"

namespace synod::migrate {
namespace {

using enum EntryKind;
using ::testing::ElementsAre;
using testing::old_founder;
using testing::OldBody;
using testing::OldWriter;

absl::StatusOr<Migration::Result> migrated(const std::vector<OldWriter>& writers) {
  Migration migration;
  for (const OldWriter& writer : writers) {
    const auto added = migration.add(*writer.read(), Migration::Place::kInPlace);
    if (!added.ok()) return added.status();
  }
  return migration.finish(Incarnation(77), {});
}

std::vector<EntryKind> kinds_in(const Migration::Result& result) {
  std::vector<EntryKind> kinds;
  for (const Record& record : result.salvaged.memory.records) {
    const auto* const committed = std::get_if<CommittedRecord>(&record);
    if (committed != nullptr) kinds.push_back(committed->placed.entry.kind);
  }
  return kinds;
}

OldEntry of_component(std::uint64_t id, RoundNum last_round = RoundNum::max()) {
  return {.kind = kComponent,
          .id = {.high = 0, .low = id},
          .tag = 7,
          .last_round = last_round,
          .payload = {}};
}

TEST(Migration, FillsAHoleAndKeepsTheRoundAndTheLabelOfALaterEntry) {
  OldWriter writer = old_founder(1);
  const Bytes payload = {std::byte{5}};
  const old_data::OldId id{.high = 3, .low = 4};
  writer.append(OldBody().accepted(
      2, {.kind = kState, .id = id, .last_round = RoundNum(8), .payload = payload}));
  const Migration::Result result = *migrated({writer, old_founder(2)});
  EXPECT_THAT(kinds_in(result), ElementsAre(kNoop, kState));
  EXPECT_THAT(result.lost, ::testing::IsEmpty());
  EXPECT_EQ(std::get<CommittedRecord>(result.salvaged.memory.records.at(3)).placed.entry.payload,
            old_data::with_label(payload,
                                 {.id = id, .last_round = RoundNum(8), .remembered_rounds = 100}));
}

TEST(Migration, SkipsTheEntriesOfComponentsAsTheOldReleaseDid) {
  OldWriter writer = old_founder(1, 2);
  writer.append(OldBody()
                    .accepted(1, of_component(1))
                    .accepted(2, of_component(2, RoundNum(1)))
                    .accepted(3, of_component(1))
                    .accepted(4, of_component(1))
                    .accepted(5, of_component(3, RoundNum(8)))
                    .accepted(6, of_component(3, RoundNum(8))));
  EXPECT_THAT(kinds_in(*migrated({writer})),
              ElementsAre(kComponent, kNoop, kNoop, kComponent, kNoop, kComponent));
}

TEST(Migration, SkipsAnEntryOfTheStateThatRepeatsTheIdOfAComponentsEntry) {
  OldEntry repeat = of_component(1);
  repeat.kind = kState;
  repeat.tag = 0;
  OldWriter writer = old_founder(1, 2);
  writer.append(OldBody().accepted(1, of_component(1)).accepted(2, repeat));
  EXPECT_THAT(kinds_in(*migrated({writer})), ElementsAre(kComponent, kNoop));
}

TEST(Migration, KnowsTheIdsOfTheSnapshot) {
  OldWriter writer = old_founder(1);
  writer.write_snapshot(RoundNum(3), testing::old_snapshot(3).bytes);
  writer.append(OldBody().accepted(4, of_component(1)).accepted(5, of_component(2)));
  EXPECT_THAT(kinds_in(*migrated({writer})), ElementsAre(kNoop, kComponent));
}

TEST(Migration, RefusesAnEntryThatWouldBecomeAnUpgrade) {
  OldWriter writer = old_founder(1);
  OldEntry entry = of_component(1);
  entry.tag = kUpgradeTag;
  writer.append(OldBody().accepted(1, entry));
  EXPECT_TRUE(absl::IsFailedPrecondition(migrated({writer}).status()));
}

TEST(Migration, ReportsCommittedRoundsThatNoJournalHas) {
  OldWriter writer = old_founder(1);
  writer.append(OldBody().accepted(2, {}).commit_mark(3));
  const std::vector<RoundRange> lost = migrated({writer, old_founder(2)})->lost;
  ASSERT_EQ(lost.size(), 2U);
  EXPECT_EQ(lost[0].last, RoundNum(1));
  EXPECT_EQ(lost[1].first, RoundNum(3));
}

TEST(Migration, RefusesJournalsThatCommitDifferentEntries) {
  std::vector<OldWriter> writers = {old_founder(1), old_founder(2)};
  writers[0].append(OldBody().accepted(1, of_component(1)).commit_mark(1));
  writers[1].append(OldBody().accepted(1, of_component(2)).commit_mark(1));
  EXPECT_TRUE(absl::IsDataLoss(migrated(writers).status()));
}

}  // namespace
}  // namespace synod::migrate
