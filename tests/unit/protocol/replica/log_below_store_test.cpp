#include "protocol/replica/log_below_store.hpp"

#include <gtest/gtest.h>

#include "protocol/log/attempt_sum.hpp"
#include "protocol/log/learner.hpp"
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
  [[nodiscard]] Verdict verdict(const Entry& accepted, const Entry& chosen,
                                RoundNum mark = r(0)) const {
    constexpr std::uint64_t kEarlier = 77;
    const std::uint64_t attempts = kEarlier + print_of_attempt(r(1), chosen, format_after_);
    LogBelowStore log({r(0), 0, kEarlier, format_before_},
                      {r(1), Learner::digest_after(0, r(1), chosen), attempts, format_after_},
                      Limits());
    log.add(AcceptedRecord{{r(1), CoordNum(), std::vector{accepted}}});
    log.add(CommitMarkRecord{mark});
    return log.finish();
  }

  std::uint8_t format_before_ = kAttemptSumFormat;
  std::uint8_t format_after_ = kAttemptSumFormat;
};

TEST_F(LogBelowStoreTest, ADatabaseProvesOnlyTheAttemptThatItHasApplied) {
  EXPECT_EQ(verdict(attempt(5), attempt(5)), Verdict::kLeadsThere);
  EXPECT_EQ(verdict(attempt(3), attempt(5)), Verdict::kHasGap);
  Entry later = attempt(5);
  later.tag = 1;
  EXPECT_EQ(verdict(attempt(5), later), Verdict::kHasGap);
  Entry reworded = attempt(5);
  reworded.payload = Payload::copy_of("other bytes");
  EXPECT_EQ(verdict(attempt(5), reworded), Verdict::kHasGap);
}

TEST_F(LogBelowStoreTest, MarkedRoundsNeedNoFittingSum) {
  EXPECT_EQ(verdict(attempt(3), attempt(5), r(1)), Verdict::kLeadsThere);
}

TEST_F(LogBelowStoreTest, InAnOlderFormatTheIdsDecide) {
  format_before_ = format_after_ = kAttemptSumFormat - 1;
  EXPECT_EQ(verdict(attempt(3), attempt(5)), Verdict::kLeadsThere);
}

TEST_F(LogBelowStoreTest, TheSumBeginsWithAnUpgradeThatTakesEffect) {
  const Entry upgrade = upgrade_to({kAttemptSumFormat, 0});
  format_before_ = kAttemptSumFormat - 1;
  EXPECT_EQ(verdict(upgrade, upgrade), Verdict::kLeadsThere);
  format_after_ = format_before_;
  EXPECT_EQ(verdict(upgrade, upgrade), Verdict::kLeadsThere);
}

TEST_F(LogBelowStoreTest, AfterTheUpgradeEarlierRoundsNeedAMark) {
  const std::vector entries = {attempt(3), upgrade_to({kAttemptSumFormat, 0})};
  const LogBelowStore::Point store{
      r(2), Learner::digest_after(Learner::digest_after(0, r(1), entries[0]), r(2), entries[1]),
      print_of_attempt(r(2), entries[1], kAttemptSumFormat), kAttemptSumFormat};
  for (const RoundNum mark : {r(0), r(1)}) {
    LogBelowStore log({r(0), 0, 0, kAttemptSumFormat - 1}, store, Limits());
    log.add(AcceptedRecord{{r(1), CoordNum(), std::vector(entries)}});
    log.add(CommitMarkRecord{mark});
    EXPECT_EQ(log.finish(), mark == r(0) ? Verdict::kHasGap : Verdict::kLeadsThere);
  }
}

}  // namespace
}  // namespace synod::protocol::testing
