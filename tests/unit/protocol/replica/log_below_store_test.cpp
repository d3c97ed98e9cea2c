#include "protocol/replica/log_below_store.hpp"

#include <gtest/gtest.h>

#include "protocol/log/learner.hpp"
#include "protocol/snapshots/head_rows.hpp"
#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

// The database has applied round 1, and the journal has accepted an entry with the same id.
class LogBelowStoreTest : public ::testing::Test {
 protected:
  using Verdict = LogBelowStore::Verdict;

  static Entry attempt(std::uint64_t released_below) {
    Entry entry;
    entry.id = Prng(1).entry_id();
    entry.released_below = released_below;
    return entry;
  }
  static ReleaseSum row_for(const Entry& chosen, RoundNum after = r(0)) {
    ReleaseSum releases{after};
    releases.add(r(1), chosen);
    return releases_in(releases_row(releases).value);
  }
  static Verdict verdict(const Entry& accepted, std::optional<ReleaseSum> row,
                         RoundNum mark = r(0)) {
    LogBelowStore log({}, {r(1), Learner::digest_after(0, r(1), accepted)}, row, Limits());
    log.add(AcceptedRecord{{r(1), CoordNum(), std::vector{accepted}}});
    log.add(CommitMarkRecord{mark});
    return log.finish();
  }
};

TEST_F(LogBelowStoreTest, ADatabaseProvesOnlyTheAttemptThatItHasApplied) {
  EXPECT_EQ(verdict(attempt(5), row_for(attempt(5))), Verdict::kLeadsThere);
  EXPECT_EQ(verdict(attempt(3), row_for(attempt(5))), Verdict::kHasGap);
  Entry later = attempt(5);
  later.tag = 1;
  EXPECT_EQ(verdict(attempt(5), row_for(later)), Verdict::kHasGap);
}

TEST_F(LogBelowStoreTest, ARoundThatTheSumLeavesOutNeedsAMark) {
  for (const ReleaseSum row : {row_for(attempt(5), r(1)), releases_in(Payload())}) {
    EXPECT_EQ(verdict(attempt(5), row), Verdict::kHasGap);
    EXPECT_EQ(verdict(attempt(5), row, r(1)), Verdict::kLeadsThere);
  }
}

TEST_F(LogBelowStoreTest, InAnOlderFormatTheIdsDecide) {
  EXPECT_EQ(verdict(attempt(5), std::nullopt), Verdict::kLeadsThere);
}

}  // namespace
}  // namespace synod::protocol::testing
