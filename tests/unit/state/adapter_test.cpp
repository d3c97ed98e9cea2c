#include <gtest/gtest.h>

#include "unit/state/ledger.hpp"

namespace synod::test {
namespace {

template <class S>
StateAdapter<S> fresh() {
  return StateAdapter<S>(std::make_unique<S>());
}

TEST(StateAdapter, AppliesEntriesInTheirRounds) {
  StateAdapter<Ledger> adapter(std::make_unique<Ledger>());
  EXPECT_FALSE(adapter.apply(RoundNum(1), payment(1, 5)).ejected);
  adapter.skip(RoundNum(2), Entry{}, SkipReason::kNoop);
  EXPECT_FALSE(adapter.apply(RoundNum(3), payment(2, 3)).ejected);
  ASSERT_NE(adapter.state(), nullptr);
  EXPECT_EQ(adapter.state()->total, 8);
  EXPECT_EQ(adapter.state()->rounds, (std::vector{RoundNum(1), RoundNum(3)}));
  EXPECT_EQ(adapter.state()->skipped, (std::vector{RoundNum(2)}));
}

TEST(StateAdapter, AppliesARunUpToAnEntryThatFails) {
  StateAdapter<Ledger> adapter(std::make_unique<Ledger>());
  adapter.keep_outcomes_of({kOwn, 0});
  std::vector<std::int64_t> totals;
  adapter.watch([&](const Ledger& ledger) { totals.push_back(ledger.total); });
  const std::vector<Entry> run = {payment(1, 5), payment(2, 3), payment(3, 1, "throw"),
                                  payment(4, 1)};
  const RunApplied applied = adapter.apply_run(RoundNum(7), run);
  EXPECT_EQ(applied.count, 2u);
  EXPECT_EQ(applied.result.reason, "apply() threw: no such account");
  EXPECT_EQ(totals, (std::vector<std::int64_t>{0, 5, 8}));
  EXPECT_EQ(adapter.take(RoundNum(8)), "8");
}

TEST(StateAdapter, WhatAStateDoesNotSayHasADefault) {
  StateAdapter<Sum> adapter(std::make_unique<Sum>());
  adapter.skip(RoundNum(1), Entry{}, SkipReason::kRepeat);
  EXPECT_EQ(adapter.concurrency(), 1024u);
  EXPECT_EQ(adapter.cluster(), nullptr);
  EXPECT_EQ(adapter.digest(), std::nullopt);
}

TEST(StateAdapter, WhatAStateSaysIsPassedOn) {
  StateAdapter<Ledger> adapter(std::make_unique<Ledger>());
  (void)adapter.apply(RoundNum(1), payment(1, 5));
  EXPECT_EQ(adapter.concurrency(), 7u);
  EXPECT_EQ(adapter.digest(), 6u);
}

TEST(StateAdapter, KeepsTheOutcomesOfThisNodesEntriesInTheirOrder) {
  StateAdapter<Ledger> adapter(std::make_unique<Ledger>());
  (void)adapter.apply(RoundNum(1), payment(1, 1));
  adapter.keep_outcomes_of({kOwn, 0});
  (void)adapter.apply(RoundNum(2), payment(2, 1));
  Entry strange = payment(3, 1);
  strange.id.origin = {RoundNum(9), 0};
  (void)adapter.apply(RoundNum(3), strange);
  (void)adapter.apply(RoundNum(4), payment(4, 1));
  (void)adapter.apply(RoundNum(5), payment(5, 1));
  EXPECT_EQ(adapter.take(RoundNum(0)), std::nullopt);
  EXPECT_EQ(adapter.take(RoundNum(2)), "2");
  EXPECT_EQ(adapter.take(RoundNum(5)), "5") << "no append waited for the second";
  EXPECT_EQ(adapter.take(RoundNum(6)), std::nullopt);
}

// The table of origins keeps it, for a client that asks again.
TEST(StateAdapter, SavesTheOutcomeOfAnotherOriginsEntry) {
  StateAdapter<Sum> adapter(std::make_unique<Sum>());
  Bytes bytes;
  EXPECT_FALSE(adapter.save_outcome(bytes));
  (void)adapter.apply(RoundNum(1), payment(1, 5));
  ASSERT_TRUE(adapter.save_outcome(bytes));
  std::int64_t outcome = 0;
  EXPECT_EQ(decode_value(bytes, outcome), "");
  EXPECT_EQ(outcome, 5);
}

TEST(StateAdapter, TellsObserversWhatWasApplied) {
  StateAdapter<Sum> adapter(std::make_unique<Sum>());
  std::vector<std::int64_t> seen;
  adapter.on_applied([](const AppliedEffect<Sum>&) { throw std::runtime_error("an observer's"); });
  adapter.on_applied([&](const AppliedEffect<Sum>& effect) {
    EXPECT_EQ(effect.context.round, RoundNum(4));
    EXPECT_EQ(effect.entry.amount, 5);
    EXPECT_EQ(effect.state.total, 5);
    seen.push_back(effect.outcome);
  });
  EXPECT_FALSE(adapter.apply(RoundNum(4), payment(1, 5)).ejected);
  EXPECT_EQ(seen, std::vector<std::int64_t>{5});
}

struct Misdeed {
  const char* note;
  const char* reason;
};
class Ejection : public ::testing::TestWithParam<Misdeed> {};

TEST_P(Ejection, EndsInASentenceAndNotInAnException) {
  StateAdapter<Ledger> adapter(std::make_unique<Ledger>());
  adapter.keep_outcomes_of({kOwn, 0});
  const ApplyResult result = adapter.apply(RoundNum(1), payment(1, 5, GetParam().note));
  EXPECT_TRUE(result.ejected);
  EXPECT_EQ(result.reason, GetParam().reason);
  EXPECT_EQ(adapter.state(), nullptr);
  EXPECT_EQ(adapter.state(), nullptr);
  EXPECT_EQ(adapter.take(RoundNum(1)), std::nullopt);
  Bytes bytes;
  EXPECT_FALSE(adapter.save(bytes));
}

INSTANTIATE_TEST_SUITE_P(Misdeeds, Ejection,
                         ::testing::Values(Misdeed{"throw", "apply() threw: no such account"},
                                           Misdeed{"throw a number", "apply() threw"},
                                           Misdeed{"eject", "too new for me"}));

TEST(StateAdapter, AnUndecodableEntryEjects) {
  StateAdapter<Sum> adapter(std::make_unique<Sum>());
  Entry entry = payment(1, 5);
  const auto bytes = entry.payload.bytes();
  entry.payload = Payload::copy_of(bytes.first(bytes.size() - 1));
  EXPECT_TRUE(adapter.apply(RoundNum(1), entry).ejected);
}

TEST(StateAdapter, ALongerEntryThanItShouldBeEjects) {
  StateAdapter<Sum> adapter(std::make_unique<Sum>());
  Entry entry = payment(1, 5);
  Bytes bytes(entry.payload.bytes().begin(), entry.payload.bytes().end());
  bytes.push_back(std::byte{0});
  entry.payload = Payload::copy_of(bytes);
  EXPECT_TRUE(adapter.apply(RoundNum(1), entry).ejected);
}

TEST(StateAdapter, WithoutAStateEveryEntryEjects) {
  StateAdapter<Sum> adapter(std::make_unique<Sum>());
  adapter.drop();
  EXPECT_EQ(adapter.state(), nullptr);
  EXPECT_TRUE(adapter.apply(RoundNum(1), payment(1, 5)).ejected);
}

class Poison : public ::testing::TestWithParam<const char*> {};

// A function that threw may have stopped half-way: the state is not used, saved or served any more.
TEST_P(Poison, IsEjectedWithTheNextEntry) {
  StateAdapter<Ledger> adapter(std::make_unique<Ledger>());
  ASSERT_FALSE(
      adapter.apply(RoundNum(1), payment(1, 5, std::string("poison ") + GetParam())).ejected);
  adapter.skip(RoundNum(2), Entry{}, SkipReason::kNoop);
  (void)adapter.cluster();
  EXPECT_GE(adapter.concurrency(), 1u);
  EXPECT_EQ(adapter.state(), nullptr);
  EXPECT_EQ(adapter.fault(), std::string(GetParam()) + "() threw: " + GetParam());
  Bytes bytes;
  EXPECT_FALSE(adapter.save(bytes));
  const ApplyResult result = adapter.apply(RoundNum(3), payment(2, 3));
  EXPECT_TRUE(result.ejected);
  EXPECT_EQ(result.reason, std::string(GetParam()) + "() threw: " + GetParam());
}

INSTANTIATE_TEST_SUITE_P(Functions, Poison, ::testing::Values("skip", "cluster", "concurrency"));

TEST(StateAdapter, ADigestThatThrowsIsNoneAndLeavesTheState) {
  StateAdapter<Ledger> adapter(std::make_unique<Ledger>());
  (void)adapter.apply(RoundNum(1), payment(1, 5, "poison digest"));
  EXPECT_EQ(adapter.digest(), std::nullopt);
  EXPECT_NE(adapter.state(), nullptr);
}

TEST(StateAdapter, AStateThatCannotBeSavedSaysSo) {
  StateAdapter<Ledger> adapter(std::make_unique<Ledger>());
  (void)adapter.apply(RoundNum(1), payment(1, 5, "poison save"));
  Bytes bytes;
  EXPECT_FALSE(adapter.save(bytes));
  EXPECT_NE(adapter.state(), nullptr) << "Saving changes nothing.";
}

TEST(StateAdapter, ASnapshotBringsTheWholeStateBack) {
  StateAdapter<Ledger> before(std::make_unique<Ledger>());
  (void)before.apply(RoundNum(1), payment(1, 5));
  (void)before.apply(RoundNum(2), component_entry(3, "abc"));
  (void)before.apply(RoundNum(3), component_entry(9, "abcde"));
  Bytes bytes = {std::byte{0x77}};  // save() appends.
  ASSERT_TRUE(before.save(bytes));

  StateAdapter<Ledger> after(std::make_unique<Ledger>());
  (void)after.apply(RoundNum(1), payment(1, 0, "throw"));
  ASSERT_TRUE(after.load(std::span(bytes).subspan(1)));
  ASSERT_NE(after.state(), nullptr) << "Loading heals an ejected state.";
  EXPECT_EQ(after.state()->total, 5);
  EXPECT_EQ(after.state()->first.count, 3u);
  EXPECT_EQ(after.state()->second.count, 5u);
}

TEST(StateAdapter, NoPartOfASnapshotIsASnapshot) {
  StateAdapter<Ledger> adapter(std::make_unique<Ledger>());
  (void)adapter.apply(RoundNum(1), payment(1, 5));
  Bytes bytes;
  ASSERT_TRUE(adapter.save(bytes));
  for (std::size_t size = 0; size < bytes.size(); ++size) {
    EXPECT_FALSE(adapter.load(std::span(bytes).first(size))) << size;
    EXPECT_EQ(adapter.state(), nullptr);
  }
  EXPECT_TRUE(adapter.load(bytes));
  bytes.push_back(std::byte{0});
  EXPECT_FALSE(adapter.load(bytes));
}

}  // namespace
}  // namespace synod::test
