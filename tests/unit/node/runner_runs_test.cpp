// Appends of one turn travel as a run, which splits where something differs.
#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "unit/node/runner_fixture.hpp"

namespace synod::testing {
namespace {

using Numbers = std::vector<std::uint64_t>;
using Sizes = std::vector<std::size_t>;

// Notes the numbers that it is offered and the rounds that it sees, and gives these verdicts.
class RunJudge final : public Decoration {
 public:
  explicit RunJudge(bool wants_each) : wants_each_(wants_each) {}

  [[nodiscard]] std::string_view name() const override { return wants_each_ ? "each" : "few"; }
  [[nodiscard]] bool wants_each_entry() const override { return wants_each_; }
  [[nodiscard]] bool wants_votes() const override { return wants_each_; }
  [[nodiscard]] bool ignores_entries(EntryStage stage) const override { return ignored == stage; }
  void on_start(DecorationContext& given) override { context = &given; }
  void on_event(DecorationContext& /*context*/, const Event& event) override {
    if (const auto* const one = std::get_if<Applied>(&event))
      rounds.push_back(one->placed.round.value());
  }
  AppendVerdict on_append(DecorationContext& given, const AppendRequest& request) override {
    offered.push_back(request.entry.id.number);
    if (memory_bytes > 0) given.limit_memory(memory_bytes >> (given.held_bytes() > 0 ? 4 : 0));
    return verdicts[request.entry.id.number];
  }

  DecorationContext* context = nullptr;
  std::map<std::uint64_t, AppendVerdict> verdicts;
  std::uint64_t memory_bytes = 0;  // If set, it allows these, and less once the node holds some.
  std::optional<EntryStage> ignored;
  Numbers offered;
  Numbers rounds;

 private:
  bool wants_each_;
};

class RunnerRunsTest : public RunnerFixture {
 protected:
  static Entry numbered(std::uint64_t number) {
    Entry entry;
    entry.id = {{RoundNum(5), 0}, number};
    entry.kind = EntryKind::kState;
    return entry;
  }
  RunJudge& judge(bool wants_each) {
    decorations.push_back(std::make_unique<RunJudge>(wants_each));
    return static_cast<RunJudge&>(*decorations.back());
  }
  void append_one(Entry entry, Cancellation* cancellation = nullptr) {
    AppendRequest request;
    request.is_first = true;
    request.done = [this, number = entry.id.number](absl::StatusOr<AppendReceipt> result) {
      results.emplace_back(number, std::move(result));
    };
    request.entry = std::move(entry);
    runner->append(AppendRun(std::move(request)), cancellation);
  }
  // In one turn.
  void append_numbers(const Numbers& numbers, Cancellation* cancellation = nullptr) {
    for (const std::uint64_t number : numbers) append_one(numbered(number), cancellation);
    run();
  }
  // The numbers take effect from `round` on.
  void apply_numbers(const Numbers& numbers, std::uint64_t round,
                     std::vector<protocol::AppliedRun::Detail> details = {}) {
    std::vector<Entry> entries;
    for (const std::uint64_t number : numbers) entries.push_back(numbered(number));
    const PlacedRun held(RoundNum(round), {}, std::move(entries));
    script().applied.push_back({held, held.first, held.end(), std::nullopt, 1, std::move(details)});
    say(protocol::Output());
  }
  // By number: the round, or 0 after a failure.
  [[nodiscard]] std::map<std::uint64_t, std::uint64_t> ended() const {
    std::map<std::uint64_t, std::uint64_t> rounds;
    for (const auto& [number, result] : results) {
      EXPECT_TRUE(!result.ok() || result->id.number == number);
      EXPECT_TRUE(rounds.emplace(number, result.ok() ? result->round.value() : 0).second);
    }
    return rounds;
  }
  using Ended = std::map<std::uint64_t, std::uint64_t>;
};

TEST_F(RunnerRunsTest, ConsecutiveNumbersJoin) {
  start();
  append_numbers({1, 2, 3, 5, 6, 4});
  EXPECT_EQ(script().run_sizes, (Sizes{3, 2, 1}));
}

TEST_F(RunnerRunsTest, OwnAppendsJoinAndGetConsecutiveNumbers) {
  start();
  append_own();
  open_row(7);
  script().run_sizes.clear();
  for (int i = 0; i < 3; ++i) append_own();
  run();
  EXPECT_EQ(script().run_sizes, Sizes{3});
  EXPECT_EQ(script().last<protocol::Append>()->entry.id, (EntryId{{RoundNum(7), 0}, 4}));
}

TEST_F(RunnerRunsTest, EachAppendEndsWithItsOwnRoundAndOutcomeInAnyOrder) {
  start();
  append_numbers({1, 2, 3, 4, 5, 6});
  apply_numbers({3, 4}, 10, {{RoundNum(11), Payload::copy_of("four")}});
  EXPECT_EQ(ended(), (Ended{{3, 10}, {4, 11}}));
  EXPECT_FALSE(results.at(0).second->kept_outcome.has_value());
  EXPECT_EQ(results.at(1).second->kept_outcome.value().text(), "four");
  apply_numbers({5, 6, 7}, 12);
  apply_numbers({1, 2}, 15);
  EXPECT_EQ(ended(), (Ended{{1, 15}, {2, 16}, {3, 10}, {4, 11}, {5, 12}, {6, 13}}));
}

TEST_F(RunnerRunsTest, OnlyTheAppendThatFailsIsRepeated) {
  start();
  append_numbers({1, 2, 3});
  say(AppendFailed{numbered(2).id, {.kind = AppendErrorKind::kLost, .fate = Fate::kDidNotHappen}});
  run(std::chrono::milliseconds(500));
  EXPECT_EQ(script().run_sizes, (Sizes{3, 1}));
  EXPECT_EQ(script().last<protocol::Append>()->entry.id.number, 2u);
  apply_numbers({1, 2, 3}, 10);
  EXPECT_EQ(ended(), (Ended{{1, 10}, {2, 11}, {3, 12}}));
}

TEST_F(RunnerRunsTest, TheLimitOnAppendsSplitsARun) {
  options.replica.limits.appends_max = 2;
  start();
  append_numbers({1, 2, 3, 4});
  EXPECT_EQ(script().run_sizes, Sizes{2});
  EXPECT_EQ(ended(), (Ended{{3, 0}, {4, 0}}));
  EXPECT_EQ(error_of(1).kind, AppendErrorKind::kOverloaded);
}

TEST_F(RunnerRunsTest, ADecorationCanLowerTheShareOfMemoryWithinARun) {
  RunJudge& budget = judge(true);
  budget.memory_bytes = 8u << 20;  // An eighth of it is for appends.
  start();
  append_numbers({1});
  apply_numbers({1}, 10);
  for (std::uint64_t number = 2; number <= 65; ++number) {
    Entry entry = numbered(number);
    entry.payload = Payload::copy_of(std::string(8u << 10, 'x'));
    append_one(std::move(entry));
  }
  run();
  EXPECT_EQ(script().run_sizes, (Sizes{1, 16, 16}));
  EXPECT_EQ(results.size(), 33u);
  EXPECT_EQ(error_of(32).kind, AppendErrorKind::kOverloaded);
}

TEST_F(RunnerRunsTest, AnEntryWithAFateOrACopySplitsARun) {
  start();
  append_numbers({5});
  script().fates[numbered(3).id] = EntryFate::kClosed;
  append_numbers({1, 2, 3, 4, 5, 6, 7});
  EXPECT_EQ(script().run_sizes, (Sizes{1, 2, 1, 2})) << "the copy of 5 shares an attempt";
  EXPECT_EQ(ended(), (Ended{{3, 0}}));
  apply_numbers({4, 5, 6}, 10);
  EXPECT_EQ(results.size(), 5u);
}

TEST_F(RunnerRunsTest, ADeadlineEndsEachAppendWithItsOwnId) {
  start();
  append_numbers({1, 2, 3});
  apply_numbers({1}, 10);
  run(options.replica.append_timeout + std::chrono::seconds(1));
  ASSERT_EQ(ended(), (Ended{{1, 10}, {2, 0}, {3, 0}}));
  for (std::size_t i = 1; i < results.size(); ++i) {
    EXPECT_EQ(error_of(i).id.number, results[i].first);
    EXPECT_EQ(error_of(i).fate, Fate::kUnknown);
  }
}

TEST_F(RunnerRunsTest, ACancellationEndsOnlyItsOwnAppends) {
  start();
  Cancellation cancellation;
  append_one(numbered(1));
  append_numbers({2, 3}, &cancellation);
  cancellation.request(/*is_terminal=*/true);
  cancellation.notify();
  run();
  EXPECT_EQ(ended(), (Ended{{2, 0}, {3, 0}}));
}

TEST_F(RunnerRunsTest, DifferentVerdictsSplitARun) {
  RunJudge& each = judge(true);
  start();
  each.verdicts = {{3, AppendVerdict::kHeld}, {4, AppendVerdict::kHeld}};
  append_numbers({1, 2, 3, 4, 5, 6});
  EXPECT_EQ(each.offered, (Numbers{1, 2, 3, 4, 5, 6}));
  EXPECT_EQ(script().run_sizes, (Sizes{2, 2}));
  each.verdicts.clear();
  each.context->resume(numbered(4).id);
  run();
  EXPECT_EQ(script().count<protocol::Append>(), 5u);
  EXPECT_EQ(script().last<protocol::Append>()->entry.id.number, 4u);
}

TEST_F(RunnerRunsTest, WhatEveryDecorationLetsPassStaysOneRun) {
  const RunJudge& behind = judge(true);
  RunJudge& first = judge(true);
  start();
  first.verdicts = {{1, AppendVerdict::kTaken}, {2, AppendVerdict::kTaken}};
  append_numbers({1, 2, 3, 4, 5, 6});
  EXPECT_EQ(first.offered, (Numbers{1, 2, 3, 4, 5, 6}));
  EXPECT_EQ(behind.offered, (Numbers{3, 4, 5, 6}));
  EXPECT_EQ(script().run_sizes, (Sizes{4}));
}

TEST_F(RunnerRunsTest, AppendsThatEndTogetherKeepTheirOrder) {
  start();
  append_numbers({11, 13, 15});
  apply_numbers({11}, 10);
  apply_numbers({15}, 11);
  apply_numbers({13}, 12);
  results.clear();
  append_numbers({1, 2, 3, 4, 5});
  run(options.replica.append_timeout + std::chrono::seconds(1));
  Numbers order;
  for (const auto& [number, result] : results) order.push_back(number);
  EXPECT_EQ(order, (Numbers{1, 2, 3, 4, 5}));
}

TEST_F(RunnerRunsTest, ADecorationSeesEachEntryOnlyIfItWantsTo) {
  const RunJudge& each = judge(true);
  const RunJudge& few = judge(false);
  start();
  append_numbers({1, 2, 3, 4});
  apply_numbers({1, 2, 3, 4}, 10);
  EXPECT_EQ(each.rounds, (Numbers{10, 11, 12, 13}));
  EXPECT_EQ(few.rounds, Numbers{13});
  EXPECT_EQ(few.offered, Numbers{});
}

TEST_F(RunnerRunsTest, ADecorationIsAskedBeforeEachRunWhetherItIgnoresEntries) {
  RunJudge& each = judge(true);
  start();
  each.ignored = EntryStage::kAppended;
  append_numbers({1, 2, 3});
  apply_numbers({1, 2, 3}, 10);
  each.ignored = EntryStage::kApplied;
  append_numbers({4, 5, 6});
  apply_numbers({4, 5, 6}, 13);
  EXPECT_EQ(each.offered, (Numbers{4, 5, 6}));
  EXPECT_EQ(each.rounds, (Numbers{10, 11, 12, 15}));
}

TEST_F(RunnerRunsTest, TheReplicaKnowsWhetherAnObserverListens) {
  start();
  EXPECT_TRUE(script().has_listeners);
  runner->observe_each_entry(false);
  EXPECT_FALSE(script().has_listeners);
  runner->observe_each_entry(true);
  EXPECT_TRUE(script().has_listeners);
}

TEST_F(RunnerRunsTest, TakesNoOutputThatTheReplicaCannotHave) {
  start();
  const std::size_t before = script().outputs_taken;
  for (const bool may_have_output : {false, true}) {
    script().may_have_output = may_have_output;
    communicator.deliver({protocol::Acceptance{}});
    run(std::chrono::milliseconds(1));
    EXPECT_EQ(script().outputs_taken - before, may_have_output ? 1u : 0u);
  }
  EXPECT_EQ(script().count<protocol::Deliver>(), 2u);
}

TEST_F(RunnerRunsTest, AnyDecorationListens) {
  (void)judge(false);
  start();
  runner->observe_each_entry(false);
  EXPECT_TRUE(script().has_listeners);
  EXPECT_FALSE(script().listeners_want_votes);
  runner->observe_each_entry(true);
  EXPECT_TRUE(script().listeners_want_votes);
}

TEST_F(RunnerRunsTest, OneDecorationThatWantsVotesIsEnough) {
  (void)judge(true);
  (void)judge(false);
  start();
  runner->observe_each_entry(false);
  EXPECT_TRUE(script().listeners_want_votes);
}

}  // namespace
}  // namespace synod::testing
