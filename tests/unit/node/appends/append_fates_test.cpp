#include "node/appends/append_fates.hpp"

#include <utility>

#include "unit/node/part_fixture.hpp"

namespace synod::testing {
namespace {

class AppendFatesTest : public PartFixture {
 protected:
  WaiterSlot add(AppendRequest request, AppendWaiter::State how) {
    fates.watch(request.deadline);
    AppendWaiter waiter(AppendRun(std::move(request)), 0);
    waiter.state = how;
    return waiters.add(std::move(waiter));
  }

  const EntryId id{{RoundNum(7), 0}, 1};
  AppendWaiters waiters;
  OwnRow row{shared, state};
  AppendFates fates{shared, waiters, row};
};

TEST_F(AppendFatesTest, TellAllCallersOfAnEntryButOnlyInRunCompletions) {
  add(request_for(id), AppendWaiter::State::kInReplica);
  add(request_for(id), AppendWaiter::State::kPausing);
  fates.on(run_of(Applied{{RoundNum(9), {}, request_for(id).entry}, std::nullopt, 1}));
  EXPECT_EQ(waiters.size(), 0u);
  EXPECT_TRUE(results.empty());
  fates.run_completions();
  fates.run_completions();
  ASSERT_EQ(results.size(), 2u);
  EXPECT_EQ(results[1].value().round, RoundNum(9));
}

TEST_F(AppendFatesTest, KnowTheFateOfAnOverdueAppendOnlyIfNoAttemptIsOut) {
  add(request_for({{}, 1}), AppendWaiter::State::kPausing);
  add(request_for({{}, 2}), AppendWaiter::State::kTaken);
  fates.fail_overdue();
  EXPECT_EQ(waiters.size(), 2u);
  now = fates.deadline();
  fates.fail_overdue();
  fates.run_completions();
  EXPECT_EQ(error_of(0).fate, Fate::kDidNotHappen);
  EXPECT_EQ(error_of(1).fate, Fate::kUnknown);
  EXPECT_EQ(fates.deadline(), Timestamp::max());
}

TEST_F(AppendFatesTest, NameTheLastFailureOnceAlsoAfterAskingTheLog) {
  AppendRequest request = request_for(id);
  request.until_certain = true;
  request.certain_within = std::chrono::seconds(1);
  AppendWaiter& waiter = waiters[add(std::move(request), AppendWaiter::State::kTaken)];
  waiter.last_error = std::make_unique<AppendError>(AppendError{.kind = AppendErrorKind::kLost});
  while (waiters.size() > 0) {
    now = fates.deadline();
    fates.fail_overdue();
  }
  fates.run_completions();
  const std::string detail = error_of(0).detail;
  EXPECT_EQ(detail.rfind("the last attempt failed"), 0u) << detail;
}

TEST_F(AppendFatesTest, SayThatAnOverdueAppendHasWaitedForTheOneBeforeIt) {
  add(request_for(id), AppendWaiter::State::kEarly);
  now = fates.deadline();
  fates.fail_overdue();
  fates.run_completions();
  EXPECT_TRUE(error_of(0).detail.starts_with("an earlier entry of its ordered stream"));
}

TEST_F(AppendFatesTest, AskTheLogForACallerThatWantsCertainty) {
  AppendRequest request = request_for(id);
  request.until_certain = true;
  fates.end(add(std::move(request), AppendWaiter::State::kPausing),
            {.kind = AppendErrorKind::kLost, .fate = Fate::kUnknown});
  const AppendRequest question = fates.next_question().value();
  script().fates[id] = EntryFate::kClosed;
  fates.on(run_of(Applied{{RoundNum(9), {}, question.entry}, SkipReason::kNoop, 1}));
  fates.run_completions();
  EXPECT_EQ(error_of(0).kind, AppendErrorKind::kLost);
  EXPECT_EQ(error_of(0).fate, Fate::kDidNotHappen);
}

TEST_F(AppendFatesTest, AskTheLogAfterARefusalThatNoRetryCures) {
  AppendRequest request = request_for(id);
  request.importance = Importance::kGainLeadership;
  fates.end(add(std::move(request), AppendWaiter::State::kPausing),
            {.kind = AppendErrorKind::kUnacceptable, .fate = Fate::kUnknown});
  const AppendRequest question = fates.next_question().value();
  script().fates[id] = EntryFate::kClosed;
  fates.on(run_of(Applied{{RoundNum(9), {}, question.entry}, SkipReason::kNoop, 1}));
  fates.run_completions();
  EXPECT_EQ(error_of(0).kind, AppendErrorKind::kUnacceptable);
  EXPECT_EQ(error_of(0).fate, Fate::kDidNotHappen);
}

TEST_F(AppendFatesTest, AVoidEntryDidNotHappenUnlessACopyStillCan) {
  for (const EntryId each : {id, EntryId{{}, 2}}) {
    add(request_for(each), AppendWaiter::State::kInReplica);
    fates.on(run_of(Applied{{RoundNum(9), {}, request_for(each).entry}, SkipReason::kVoid, 1}));
  }
  fates.run_completions();
  EXPECT_EQ(error_of(0).fate, Fate::kDidNotHappen);
  EXPECT_EQ(error_of(1).fate, Fate::kUnknown);
}

}  // namespace
}  // namespace synod::testing
