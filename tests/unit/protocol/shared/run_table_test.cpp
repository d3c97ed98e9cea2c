#include "protocol/shared/run_table.hpp"

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

TEST(RunTableTest, PointsIntoTheRunThatItWasGiven) {
  RunTable table;
  const EntryRun entries = {entry(1), entry(2)};
  table.put({r(3), c(1), entries}, 7);
  EXPECT_EQ(&table.find(r(4))->at(r(4)), &entries[1]);
  EXPECT_EQ(table.find(r(2)), nullptr);
  EXPECT_EQ(table.find(r(5)), nullptr);
}

TEST(RunTableTest, ACheckpointGetsOnlyTheRoundsThatARunStillHolds) {
  RunTable table;
  table.put({r(1), c(1), {entry(1), entry(2), entry(3), entry(4), entry(5)}}, 1);
  table.put({r(3), c(2), entry(9)}, 2);
  table.put({r(7), c(2), entry(7)}, 2);
  std::vector<PlacedRun> runs;
  table.renew(r(2), 3, [&](const PlacedRun& run) { runs.push_back(run); });
  EXPECT_EQ(runs, (std::vector<PlacedRun>{{r(2), c(1), entry(2)},
                                          {r(3), c(2), entry(9)},
                                          {r(4), c(1), {entry(4), entry(5)}},
                                          {r(7), c(2), entry(7)}}));
  EXPECT_EQ(table.find(r(1))->sequence, 1u);
  EXPECT_EQ(table.find(r(2))->sequence, 3u);
}

TEST(RunTableTest, FreesARunWithItsLastRound) {
  RunTable table;
  const auto owner = std::make_shared<Bytes>(1);
  table.put({r(1), c(1), {Entry{.id = {}, .payload = {owner, *owner}}, entry(2)}}, 1);
  table.drop_below(r(2));
  EXPECT_EQ(owner.use_count(), 2);
  table.put({r(2), c(2), entry(3)}, 2);
  EXPECT_EQ(owner.use_count(), 1);
}

TEST(RunTableTest, ARunThatTwoTablesShareLivesUntilBothHaveDroppedIt) {
  RunTable accepted;
  RunTable learned;
  const auto owner = std::make_shared<Bytes>(1);
  accepted.put({r(1), c(1), {Entry{.id = {}, .payload = {owner, *owner}}, entry(2)}}, 7);
  learned.share(*accepted.find(r(1)));
  EXPECT_EQ(learned.find(r(2)), accepted.find(r(2)));
  accepted.drop_below(r(3));
  learned.drop_below(r(2));
  EXPECT_EQ(learned.find(r(2))->sequence, 7u);
  EXPECT_EQ(owner.use_count(), 2);
  learned.drop_below(r(3));
  EXPECT_EQ(owner.use_count(), 1);
}

}  // namespace
}  // namespace synod::protocol::testing
