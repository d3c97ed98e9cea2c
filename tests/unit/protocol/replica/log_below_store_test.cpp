#include "protocol/replica/log_below_store.hpp"

#include <gtest/gtest.h>

#include "protocol/log/learner.hpp"
#include "protocol/snapshots/head_rows.hpp"
#include "protocol/snapshots/store_start.hpp"
#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

// The database has applied round 1, and the journal has accepted an entry with the same id.
LogBelowStore::Verdict verdict_after_one_round(bool is_copy, bool is_marked) {
  Entry chosen;
  chosen.id = Prng(1).entry_id();
  chosen.released_below = 5;
  Entry accepted = chosen;
  if (is_copy && !is_marked) accepted.released_below = 3;
  LogBelowStore log({}, {r(1), Learner::digest_after(0, r(1), chosen)}, Limits());
  if (is_copy) log.note_copy();
  log.add(AcceptedRecord{{r(1), CoordNum(), std::vector{accepted}}});
  if (is_marked) log.add(CommitMarkRecord{r(1)});
  return log.finish();
}

TEST(LogBelowStoreTest, OnlyTheNodesOwnDatabaseProvesAnAcceptance) {
  using enum LogBelowStore::Verdict;
  EXPECT_EQ(verdict_after_one_round(/*is_copy=*/false, /*is_marked=*/false), kLeadsThere);
  EXPECT_EQ(verdict_after_one_round(/*is_copy=*/true, /*is_marked=*/false), kHasGap);
  EXPECT_EQ(verdict_after_one_round(/*is_copy=*/true, /*is_marked=*/true), kLeadsThere);
}

TEST(LogBelowStoreTest, ADatabaseCountsAsACopyUntilTheJournalHasItsStub) {
  const ReplicaOptions options;
  const SnapshotHead head{r(9), 0, {genesis_of({1, 2, 3}), {}, r(9), {}, 0}, {}, Origins(8)};
  std::vector<HeadRow> rows = rows_of(head, options.cluster);
  const auto is_copy_beside = [&](std::uint64_t stub) {
    std::optional<LoadedSnapshot> snapshot;
    if (stub > 0) snapshot = LoadedSnapshot{{.round = r(stub), .is_stub = true}};
    return is_recent_copy(plan_start(options, VersionRange(), {}, snapshot, rows).stored.value());
  };
  EXPECT_FALSE(is_copy_beside(0));
  rows.push_back(copy_row(r(7)));
  EXPECT_TRUE(is_copy_beside(0));
  EXPECT_TRUE(is_copy_beside(6));
  EXPECT_FALSE(is_copy_beside(7));
}

}  // namespace
}  // namespace synod::protocol::testing
