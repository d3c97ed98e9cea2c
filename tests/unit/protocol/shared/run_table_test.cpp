#include "protocol/shared/run_table.hpp"

#include <map>
#include <vector>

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

// The model has the sequence of the run that holds each round. No two runs have the same one.
void expect_stretch(const RunTable& table, const std::map<RoundNum, std::uint64_t>& model,
                    RoundNum round) {
  const auto [run, end] = table.from(round);
  auto next = model.lower_bound(round);
  if (next == model.end() || next->first != round) {
    ASSERT_EQ(run, nullptr);
    ASSERT_EQ(end, next == model.end() ? RoundNum::max() : next->first);
    return;
  }
  ASSERT_NE(run, nullptr);
  ASSERT_EQ(run->at(round), entry(round.value()));
  for (; next != model.end() && next->first == round && next->second == run->sequence; ++next) {
    round = round.next();
  }
  ASSERT_EQ(end, round);
}

TEST(RunTableTest, AgreesWithAMapOfRounds) {
  RunTable table;
  std::map<RoundNum, std::uint64_t> model;
  Prng prng(7);
  for (std::uint64_t step = 1; step <= 10'000; ++step) {
    const RoundNum round = table.first().plus(prng.below(300));
    if (const std::uint64_t action = prng.below(100); action < 10) {
      table.drop_below(table.first().plus(prng.below(20)));
      model.erase(model.begin(), model.lower_bound(table.first()));
    } else if (action == 10) {
      table.drop_from(round);
      table.trim();
      model.erase(model.lower_bound(round), model.end());
    } else {
      std::vector<Entry> entries(1 + prng.below(8));
      for (std::size_t place = 0; place < entries.size(); ++place) {
        entries[place] = entry(round.value() + place);
        model[round.plus(place)] = step;
      }
      table.put({round, c(1), entries}, step);
    }
    ASSERT_NO_FATAL_FAILURE(expect_stretch(table, model, table.first().plus(prng.below(320))));
    ASSERT_EQ(table.count(), model.size());
  }
}

}  // namespace
}  // namespace synod::protocol::testing
