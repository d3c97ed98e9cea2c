// The numbers of a node's own entries, and certain answers.
#include <synod/origin.hpp>
#include <synod/retry.hpp>

#include "node/appends/log_questions.hpp"

#include "unit/node/runner_fixture.hpp"

namespace synod::testing {
namespace {

class RunnerOriginTest : public RunnerFixture {
 protected:
  // The entries of the state that the replica was asked to append.
  std::vector<Entry> asked() const {
    std::vector<Entry> entries;
    for (const protocol::Input& input : script().inputs) {
      const auto* const append = std::get_if<protocol::Append>(&input);
      if (append != nullptr && append->entry.kind == EntryKind::kState) {
        entries.push_back(append->entry);
      }
    }
    return entries;
  }
  // An append of a client that sends this entry for the first time.
  void append_as(const EntryId& id, std::string_view text) {
    AppendRequest request;
    request.entry = {.id = id, .kind = EntryKind::kState, .payload = Payload::copy_of(text)};
    request.is_first = true;
    request.done = [this](absl::StatusOr<AppendReceipt> outcome) {
      results.emplace_back(0, std::move(outcome));
    };
    runner->append(std::move(request));
    run();
  }
  static Applied effect(const Entry& entry, std::uint64_t round) {
    return {{RoundNum(round), {}, entry}, std::nullopt, 1};
  }
  static AppendFailed failure(const Entry& entry, AppendErrorKind kind, Fate fate) {
    return {entry.id, {.kind = kind, .fate = fate}};
  }
  // The change that the log was asked for last.
  template <class Kind>
  static std::optional<Kind> asked_for() {
    OriginChange change;
    const auto* const append = script().last<protocol::Append>();
    if (append == nullptr || append->entry.kind != EntryKind::kOrigin ||
        !decode(append->entry.payload, change) || !std::holds_alternative<Kind>(change)) {
      return std::nullopt;
    }
    return std::get<Kind>(change);
  }
};

TEST_F(RunnerOriginTest, TheFirstAppendOpensARowAndAllWaitForIt) {
  start();
  append_own();
  append_own();
  run();
  EXPECT_EQ(script().count<protocol::Append>(), 1u);
  EXPECT_TRUE(asked_for<OpenOrigin>().has_value());
  open_row(12);
  ASSERT_EQ(asked().size(), 2u);
  EXPECT_EQ(asked()[0].id, (EntryId{{RoundNum(12), 0}, 1}));
  EXPECT_EQ(asked()[1].id, (EntryId{{RoundNum(12), 0}, 2}));
}

TEST_F(RunnerOriginTest, EntriesSayWhatIsSettled) {
  start();
  append_own();
  open_row(12);
  append_own();
  run();
  say(effect(asked()[1], 13));
  append_own();
  run();
  EXPECT_EQ(asked()[2].released_below, 1u) << "the first is open";
  say(effect(asked()[0], 14));
  append_own();
  run();
  EXPECT_EQ(asked()[3].released_below, 3u);
  ASSERT_EQ(results.size(), 2u);
}

TEST_F(RunnerOriginTest, ARetryKeepsItsNumber) {
  start();
  append_own();
  open_row(12);
  say(failure(asked()[0], AppendErrorKind::kLost, Fate::kUnknown));
  run(std::chrono::milliseconds(10));
  ASSERT_EQ(asked().size(), 2u);
  EXPECT_EQ(asked()[1], asked()[0]);
}

TEST_F(RunnerOriginTest, WhereNoRowCanBeOpenedTheAppendFailsAsItWouldHave) {
  start();
  AppendRequest request;
  request.importance = Importance::kMaintainLeadership;
  request.retry = do_not_retry();
  append_own(std::move(request));
  run();
  ASSERT_EQ(script().count<protocol::Append>(), 1u);
  EXPECT_EQ(script().last<protocol::Append>()->importance, Importance::kMaintainLeadership);
  say(failure(script().last<protocol::Append>()->entry, AppendErrorKind::kLost, Fate::kUnknown));
  run();
  ASSERT_EQ(results.size(), 1u);
  EXPECT_EQ(error_of(0).kind, AppendErrorKind::kLost);
  EXPECT_EQ(error_of(0).fate, Fate::kDidNotHappen) << "the entry itself never left";
}

// The log closes an entry whose fate is not known: then the answer is certain.
TEST_F(RunnerOriginTest, AFailureOfUnknownFateIsAskedOfTheLog) {
  start();
  AppendRequest request;
  request.retry = do_not_retry();
  append_own(std::move(request));
  open_row(12);
  const EntryId id = asked()[0].id;
  say(failure(asked()[0], AppendErrorKind::kNoQuorum, Fate::kUnknown));
  run();
  EXPECT_TRUE(results.empty());
  ASSERT_TRUE(asked_for<CloseEntries>().has_value());
  EXPECT_EQ(asked_for<CloseEntries>()->ids, std::vector{id});
  script().fates[id] = EntryFate::kClosed;
  say(Applied{{RoundNum(14), {}, script().last<protocol::Append>()->entry}, SkipReason::kNoop, 1});
  ASSERT_EQ(results.size(), 1u);
  EXPECT_EQ(error_of(0).kind, AppendErrorKind::kNoQuorum);
  EXPECT_EQ(error_of(0).fate, Fate::kDidNotHappen);
  EXPECT_EQ(error_of(0).id, id);
}

// The question itself is an append, and its time may end while another node wins the lead.
TEST_F(RunnerOriginTest, AQuestionThatIsLostWithAnElectionIsAskedAgain) {
  start();
  AppendRequest request;
  request.until_certain = true;
  request.retry = do_not_retry();
  append_own(std::move(request));
  open_row(12);
  const EntryId id = asked()[0].id;
  say(failure(asked()[0], AppendErrorKind::kNoQuorum, Fate::kUnknown));
  run();
  ASSERT_TRUE(asked_for<CloseEntries>().has_value());
  const protocol::Append first = *script().last<protocol::Append>();
  // The replica ends it at its deadline, and says what went wrong last.
  script().deadline = first.deadline;
  script().on_step = [&first](const protocol::Input& input) {
    if (!std::holds_alternative<protocol::Tick>(input)) return;
    script().on_step = nullptr;
    script().deadline = Timestamp::max();
    script().output.events.push_back(failure(first.entry, AppendErrorKind::kLost, Fate::kUnknown));
  };
  run(first.deadline.since(world.now()));
  EXPECT_TRUE(results.empty());
  const protocol::Append second = *script().last<protocol::Append>();
  EXPECT_NE(second.entry.id, first.entry.id);
  ASSERT_TRUE(asked_for<CloseEntries>().has_value());
  EXPECT_EQ(asked_for<CloseEntries>()->ids, std::vector{id});
  script().fates[id] = EntryFate::kHappened;
  say(Applied{{RoundNum(14), {}, second.entry}, SkipReason::kNoop, 1});
  ASSERT_EQ(results.size(), 1u);
  EXPECT_TRUE(results[0].second.ok());
}

// A node that was removed gets no answer from the log: it does not ask for ever, and guesses
// nothing.
TEST_F(RunnerOriginTest, AnUnansweredQuestionEndsAsUnknown) {
  start();
  AppendRequest request;
  request.until_certain = true;
  append_own(std::move(request));
  open_row(12);
  say(failure(asked()[0], AppendErrorKind::kWrongNode, Fate::kUnknown));
  run();
  ASSERT_TRUE(asked_for<CloseEntries>().has_value());
  const std::size_t appends = script().count<protocol::Append>();
  say(failure(script().last<protocol::Append>()->entry, AppendErrorKind::kWrongNode,
              Fate::kDidNotHappen));
  run(std::chrono::seconds(1));
  EXPECT_EQ(script().count<protocol::Append>(), appends);
  ASSERT_EQ(results.size(), 1u);
  EXPECT_EQ(error_of(0).kind, AppendErrorKind::kWrongNode);
  EXPECT_EQ(error_of(0).fate, Fate::kUnknown);
}

TEST_F(RunnerOriginTest, WhatTheLogIsStillAskedAboutIsUnknownWhenTheNodeStops) {
  start();
  AppendRequest request;
  request.deadline = world.now().after(std::chrono::seconds(1));
  request.until_certain = true;
  append_own(std::move(request));
  open_row(12);
  run(std::chrono::seconds(2));
  ASSERT_TRUE(asked_for<CloseEntries>().has_value());
  runner->shut_down({});
  run();
  ASSERT_EQ(results.size(), 1u);
  EXPECT_EQ(error_of(0).fate, Fate::kUnknown);
}

TEST_F(RunnerOriginTest, PastTheDeadlineItIsUnknownUnlessTheCallerWantsToBeCertain) {
  start();
  for (const bool certain : {false, true}) {
    AppendRequest request;
    request.deadline = world.now().after(std::chrono::seconds(1));
    request.until_certain = certain;
    append_own(std::move(request));
  }
  open_row(12);
  ASSERT_EQ(asked().size(), 2u);
  run(std::chrono::seconds(2));
  ASSERT_EQ(results.size(), 1u);
  EXPECT_EQ(error_of(0).fate, Fate::kUnknown);
  ASSERT_TRUE(asked_for<CloseEntries>().has_value());
  const EntryId id = asked()[1].id;
  EXPECT_EQ(asked_for<CloseEntries>()->ids, std::vector{id});
  script().fates[id] = EntryFate::kHappened;
  say(Applied{{RoundNum(14), {}, script().last<protocol::Append>()->entry}, SkipReason::kNoop, 1});
  ASSERT_EQ(results.size(), 2u);
  EXPECT_TRUE(results[1].second.ok());
}

// The client may be gone, and the node would campaign for it for ever.
TEST_F(RunnerOriginTest, TheLogIsAskedNoLongerThanTheCallerSays) {
  start();
  AppendRequest request;
  request.deadline = world.now().after(std::chrono::seconds(1));
  request.until_certain = true;
  request.certain_within = std::chrono::seconds(2);
  append_own(std::move(request));
  open_row(12);
  run(std::chrono::seconds(2));
  EXPECT_TRUE(asked_for<CloseEntries>().has_value());
  EXPECT_TRUE(results.empty());
  run(std::chrono::seconds(2));
  ASSERT_EQ(results.size(), 1u);
  EXPECT_EQ(error_of(0).fate, Fate::kUnknown);
}

// Only the runner knows the usual time-out, and the caller's limit may be shorter than that.
TEST_F(RunnerOriginTest, TheLogIsAskedAlsoAfterTheUsualTimeOut) {
  options.replica.append_timeout = std::chrono::seconds(10);
  start();
  AppendRequest request;
  request.until_certain = true;
  request.certain_within = std::chrono::seconds(2);
  append_own(std::move(request));
  open_row(12);
  run(std::chrono::seconds(11));
  EXPECT_TRUE(asked_for<CloseEntries>().has_value());
  EXPECT_TRUE(results.empty());
  run(std::chrono::seconds(2));
  ASSERT_EQ(results.size(), 1u);
  EXPECT_EQ(error_of(0).fate, Fate::kUnknown);
}

TEST_F(RunnerOriginTest, WhatTookEffectBelowASnapshotIsFoundInItsTable) {
  start();
  append_own();
  append_own();
  open_row(12);
  script().fates[asked()[0].id] = EntryFate::kHappened;
  say(Installed{RoundNum(20)});
  ASSERT_EQ(results.size(), 1u);
  ASSERT_TRUE(results[0].second.ok());
  EXPECT_TRUE(results[0].second->repeat);
  run(std::chrono::milliseconds(10));
  EXPECT_EQ(asked().size(), 3u) << "the other one is appended again";
}

TEST_F(RunnerOriginTest, WhatMayHaveTakenEffectBelowASnapshotIsNotAppendedAgain) {
  start();
  append_own();
  open_row(12);
  script().rows.clear();
  say(Installed{RoundNum(20)});
  EXPECT_EQ(asked().size(), 1u);
  EXPECT_EQ(results.size(), 1u);
}

TEST_F(RunnerOriginTest, ALostRowIsReplacedAndWhatWasOpenGetsNewNumbers) {
  start();
  append_own();
  open_row(12);
  script().rows.clear();
  say(Applied{{RoundNum(20), {}, entry_of(OpenOrigin{99})}, SkipReason::kNoop, 1});
  open_row(21);
  ASSERT_EQ(asked().size(), 2u);
  EXPECT_EQ(asked()[1].id, (EntryId{{RoundNum(21), 0}, 1}));
  EXPECT_TRUE(results.empty());
}

// The replica is further than the events that it tells of: the row went after the entry took
// effect, which is then no reason to append it anew.
TEST_F(RunnerOriginTest, WhatTookEffectBeforeTheRowWentIsNotAppendedAgain) {
  start();
  append_own();
  append_own();
  open_row(12);
  script().rows.clear();
  protocol::Output output;
  output.events.push_back(
      Applied{{RoundNum(20), {}, entry_of(OpenOrigin{99})}, SkipReason::kNoop, 1});
  output.events.push_back(effect(asked()[0], 21));
  output.events.push_back(
      Applied{{RoundNum(22), {}, entry_of(OpenOrigin{100})}, SkipReason::kNoop, 1});
  output.events.push_back(Applied{{RoundNum(23), {}, asked()[1]}, SkipReason::kNoOrigin, 1});
  say(std::move(output));
  ASSERT_EQ(results.size(), 1u);
  EXPECT_EQ(results[0].second->round, RoundNum(21));
  open_row(24);
  ASSERT_EQ(asked().size(), 3u);
  EXPECT_EQ(asked()[2].id, (EntryId{{RoundNum(24), 0}, 1}));
}

// Otherwise the row would hold all that follows, until it goes.
TEST_F(RunnerOriginTest, WhatTookEffectBelowASnapshotIsSettled) {
  start();
  append_own();
  open_row(12);
  script().fates[asked()[0].id] = EntryFate::kHappened;
  say(Installed{RoundNum(20)});
  append_own();
  run();
  EXPECT_EQ(asked()[1].released_below, 2u);
}

TEST_F(RunnerOriginTest, TheBytesOfWaitingAppendsAreLimited) {
  options.replica.limits.appends_bytes_max = 2500;
  start();
  for (int i = 0; i < 5; ++i) {
    AppendRequest request;
    request.entry.payload = Payload::of(Bytes(1000));
    append_own(std::move(request));
  }
  run();
  ASSERT_EQ(results.size(), 2u);
  EXPECT_TRUE(absl::IsUnavailable(results[0].second.status()));
}

// What fills the queue may wait for the answer.
TEST_F(RunnerOriginTest, TheLogIsAskedAlsoWhereTooManyAppendsWait) {
  options.replica.limits.appends_max = 1;
  start();
  AppendRequest request;
  request.until_certain = true;
  request.retry = do_not_retry();
  append_own(std::move(request));
  open_row(12);
  ASSERT_EQ(asked().size(), 1u);
  say(failure(asked()[0], AppendErrorKind::kNoQuorum, Fate::kUnknown));
  run();
  EXPECT_TRUE(asked_for<CloseEntries>().has_value());
  EXPECT_TRUE(results.empty());
}

// With small entries a question about thousands of appends was too large, and all ended as unknown.
TEST(LogQuestions, AQuestionIsNoLargerThanAnEntryMayBe) {
  for (const std::size_t limit : {64u, 1000u, 1u << 20}) {
    LogQuestions questions(limit);
    for (std::uint64_t low = 1; low <= 5000; ++low) questions.add({{RoundNum(~0ull), ~0u}, ~low});
    const auto question = questions.next();
    ASSERT_TRUE(question.has_value());
    EXPECT_LE(encode(OriginChange(*question)).size(), limit);
    EXPECT_FALSE(question->ids.empty());
  }
}

// A node never says by itself that the entry of a session did not happen: its client may have sent
// it through another node as well.
TEST_F(RunnerOriginTest, ANodeDoesNotJudgeTheEntriesOfOthers) {
  start();
  AppendRequest request;
  request.entry.id = {{RoundNum(5), 0}, 1};
  request.entry.kind = EntryKind::kState;
  request.retry = do_not_retry();
  request.done = [this](absl::StatusOr<AppendReceipt> outcome) {
    results.emplace_back(0, std::move(outcome));
  };
  runner->append(std::move(request));
  run();
  say(failure(asked().at(0), AppendErrorKind::kTooLarge, Fate::kDidNotHappen));
  ASSERT_EQ(results.size(), 1u);
  EXPECT_EQ(error_of(0).fate, Fate::kUnknown);
  runner->shut_down({});
  run();
}

// The entry may have taken effect before the session ended.
TEST_F(RunnerOriginTest, AFirstCopyWhoseSessionEndedBelowASnapshotMayHaveHappened) {
  start();
  const EntryId id{{RoundNum(5), 0}, 1};
  AppendRequest request;
  request.entry.id = id;
  request.entry.kind = EntryKind::kState;
  request.is_first = true;
  request.done = [this](absl::StatusOr<AppendReceipt> outcome) {
    results.emplace_back(0, std::move(outcome));
  };
  runner->append(std::move(request));
  run();
  ASSERT_EQ(asked().size(), 1u);
  script().fates[id] = EntryFate::kUnknown;
  say(Installed{RoundNum(9)});
  ASSERT_EQ(results.size(), 1u);
  EXPECT_EQ(error_of(0).fate, Fate::kUnknown);
  runner->shut_down({});
  run();
}

TEST_F(RunnerOriginTest, OfAReleasedEntryTheFateIsUnknown) {
  start();
  const EntryId id{{RoundNum(5), 0}, 1};
  script().fates[id] = EntryFate::kReleased;
  append_as(id, "x");
  ASSERT_EQ(results.size(), 1u);
  EXPECT_EQ(error_of(0).fate, Fate::kUnknown);
}

// Two processes share a session, for instance after a fork. Both got the outcome of one entry.
TEST_F(RunnerOriginTest, TwoEntriesWithOneNumberDoNotShareAnAttempt) {
  start();
  const EntryId id{{RoundNum(5), 0}, 1};
  append_as(id, "x");
  append_as(id, "y");
  ASSERT_EQ(asked().size(), 1u);
  ASSERT_TRUE(results.empty());
  script().fates[id] = EntryFate::kReleased;  // By a later round of the same turn.
  say(effect(asked().at(0), 9));
  ASSERT_EQ(results.size(), 2u);
  EXPECT_EQ(error_of(0).kind, AppendErrorKind::kReused);
  EXPECT_EQ(error_of(0).fate, Fate::kDidNotHappen);
  EXPECT_TRUE(results[1].second.ok());
  runner->shut_down({});
  run();
}

TEST_F(RunnerOriginTest, ARepeatIsAnsweredByTheTable) {
  start();
  const EntryId id{{RoundNum(5), 0}, 1};
  for (const auto& [fate, kind] :
       {std::pair(EntryFate::kClosed, AppendErrorKind::kClosed),
        std::pair(EntryFate::kUnknown, AppendErrorKind::kSessionEnded)}) {
    script().fates[id] = fate;
    AppendRequest request;
    request.entry.id = id;
    request.entry.kind = EntryKind::kState;
    request.done = [this](absl::StatusOr<AppendReceipt> outcome) {
      results.emplace_back(0, std::move(outcome));
    };
    runner->append(std::move(request));
    run();
    EXPECT_EQ(error_of(results.size() - 1).kind, kind);
  }
  EXPECT_EQ(error_of(0).fate, Fate::kDidNotHappen);
  EXPECT_EQ(error_of(1).fate, Fate::kUnknown);
  EXPECT_TRUE(asked().empty());
}

}  // namespace
}  // namespace synod::testing
