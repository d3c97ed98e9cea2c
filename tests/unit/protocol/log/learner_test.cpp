#include "protocol/log/learner.hpp"

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

using Learned = Learner::Learned;

class LearnerTest : public ::testing::Test {
 protected:
  Learned learn(std::uint64_t round, Entry what, std::optional<std::uint64_t> held_by = {}) {
    return learner_.learn(placed(round, c(1), std::move(what)), held_by);
  }
  std::optional<Applied> apply_next() {
    if (learner_.next() == r(0)) return std::nullopt;
    const PlacedEntry next = learner_.settled(learner_.next())->placed(learner_.next());
    Learner::Step step;
    EXPECT_FALSE(apply_next_round(learner_, step).ejected);
    return Applied{next, step.skipped, 0, step.outcome, step.digest};
  }
  int apply_all() {
    int applied = 0;
    while (apply_next().has_value()) ++applied;
    return applied;
  }
  std::vector<RoundNum> marks(const Output& output) {
    std::vector<RoundNum> marks;
    for (const auto& mark : all_of<CommitMarkRecord>(output.lazy_records)) {
      marks.push_back(mark.round);
    }
    return marks;
  }

  Parts parts_;
  Learner& learner_ = parts_.learner;
};

TEST_F(LearnerTest, AppliesInOrderWithoutAHole) {
  EXPECT_EQ(learn(3, entry(3, "c")), Learned::kNew);
  EXPECT_EQ(learn(1, entry(1, "a")), Learned::kNew);
  EXPECT_EQ(apply_all(), 1);
  EXPECT_TRUE(learner_.has_pending());
  EXPECT_EQ(learn(2, entry(2, "b")), Learned::kNew);
  EXPECT_EQ(apply_all(), 2);
  const auto& log = parts_.state.applied;
  ASSERT_EQ(log.size(), 3u);
  EXPECT_EQ(log[1], std::make_pair(r(2), std::string("b")));
  EXPECT_EQ(learner_.applied(), r(3));
  EXPECT_FALSE(learner_.has_pending());
}

TEST_F(LearnerTest, ARoundNeverHasTwoCommittedEntries) {
  EXPECT_EQ(learn(1, entry(1)), Learned::kNew);
  EXPECT_EQ(learn(1, entry(1)), Learned::kKnown);
  EXPECT_EQ(learn(1, entry(2)), Learned::kContradiction);
  apply_all();
  EXPECT_EQ(learn(1, entry(2)), Learned::kContradiction) << "also once it is applied";
}

// What an entry says of its origin belongs to it: two that differ there have different effects.
TEST_F(LearnerTest, EntriesThatDifferOnlyInWhatTheySettleContradict) {
  EXPECT_EQ(learn(1, entry(1)), Learned::kNew);
  Entry other = entry(1);
  other.released_below = 5;
  EXPECT_EQ(learn(1, other), Learned::kContradiction);
}

TEST_F(LearnerTest, WarnsIfAnOrderedSessionIsRefused) {
  learner_.found(2);
  for (const std::uint64_t round : {1, 2}) {
    EXPECT_EQ(learn(round, entry_of(OpenOrdered{{round, std::chrono::minutes(1)}})), Learned::kNew);
  }
  apply_all();
  EXPECT_EQ(all_of<Warning>(parts_.take().events).size(), 1u);
}

// H13: one effect per id, and the state is told of each round.
TEST_F(LearnerTest, AnIdTakesEffectOnce) {
  learner_.found(10);
  learn(1, entry_of(OpenOrigin{77}));
  Entry own = entry(1);
  own.id = {{r(1), 77}, 1};
  learn(2, own);
  learn(3, own);
  Entry strange = own;
  strange.id.origin = {r(2), 0};
  learn(4, strange);
  EXPECT_EQ(apply_next()->skipped, SkipReason::kNoop);
  EXPECT_FALSE(apply_next()->skipped.has_value());
  EXPECT_EQ(apply_next()->skipped, SkipReason::kRepeat);
  EXPECT_EQ(apply_next()->skipped, SkipReason::kNoOrigin);
  EXPECT_EQ(parts_.state.applied.size(), 1u);
  EXPECT_EQ(parts_.state.skipped.size(), 3u);
  EXPECT_EQ(learner_.fate_of(own.id), EntryFate::kHappened);
  EXPECT_EQ(learner_.fate_of({{r(9), 0}, 1}), EntryFate::kOpen)
      << "its row may be in a round to come";
}

TEST_F(LearnerTest, WarnsOnceThatNoSessionCanBeOpened) {
  learner_.found(2);
  for (std::uint64_t client = 1; client <= 3; ++client) {
    learn(client, entry_of(OpenOrigin{client, std::chrono::seconds(8)}));
  }
  apply_all();
  EXPECT_EQ(learner_.origins().sessions().count, 1u);
  Output output;
  parts_.shared.outbox.take(output);
  const std::vector<Warning> warnings = all_of<Warning>(output.events);
  ASSERT_EQ(warnings.size(), 1u);
  EXPECT_NE(warnings[0].text.find("because 1 are open"), std::string::npos) << warnings[0].text;
}

TEST_F(LearnerTest, RoundsTooFarAheadAreNotKept) {
  const std::uint64_t ahead = parts_.shared.options.limits.accepted_ahead_max;
  EXPECT_EQ(learn(ahead, entry(1)), Learned::kNew);
  EXPECT_EQ(learn(ahead + 1, entry(2)), Learned::kTooFar);
  EXPECT_EQ(learn(~0ull, entry(3)), Learned::kTooFar);
}

// H18: an entry that no acceptance of this node holds is a record before the mark passes it.
TEST_F(LearnerTest, WhatNoAcceptanceHoldsIsARecordBeforeTheMark) {
  learn(1, entry(1));
  apply_all();
  learner_.emit_mark();
  const Output& output = parts_.take();
  ASSERT_EQ(output.lazy_records.size(), 2u);
  EXPECT_EQ(output.lazy_records[0], Record(CommittedRecord{placed(1, c(1), entry(1))}));
  EXPECT_EQ(output.lazy_records[1], Record(CommitMarkRecord{r(1)}));
}

// H18: the mark waits for the acceptance that holds the entry.
TEST_F(LearnerTest, TheMarkWaitsUntilTheAcceptanceIsDurable) {
  learn(1, entry(1), 4);
  apply_all();
  learner_.emit_mark();
  EXPECT_TRUE(parts_.take().lazy_records.empty());
  learner_.written(3);
  learner_.emit_mark();
  EXPECT_TRUE(parts_.take().lazy_records.empty());
  learner_.written(4);
  learner_.emit_mark();
  EXPECT_EQ(marks(parts_.take()), (std::vector{r(1)}));
}

TEST_F(LearnerTest, DurablyAppliedFollowsTheMarks) {
  learn(1, entry(1));
  apply_all();
  learner_.emit_mark();
  const std::uint64_t first = parts_.take().sequence;
  learn(2, entry(2));
  apply_all();
  learner_.emit_mark();
  const std::uint64_t second = parts_.take().sequence;
  EXPECT_EQ(learner_.durably_applied(), r(0));
  learner_.written(first);
  EXPECT_EQ(learner_.durably_applied(), r(1));
  learner_.written(second);
  // Nothing else happens: what is durable counts all the same (H20 waits for it).
  learner_.emit_mark();
  EXPECT_EQ(learner_.durably_applied(), r(2));
}

TEST_F(LearnerTest, AGapKeepsItsAgeWhileItShrinks) {
  learn(5, entry(5));
  learner_.refresh_gaps();
  ASSERT_EQ(learner_.gaps(), (std::vector<GapRange>{{Timestamp(), r(1), r(4)}}));
  parts_.pass(std::chrono::seconds(1));
  learn(2, entry(2));
  learn(8, entry(8));
  learner_.refresh_gaps();
  EXPECT_EQ(learner_.gaps(), (std::vector<GapRange>{{Timestamp(), r(1), r(1)},
                                                    {Timestamp(), r(3), r(4)},
                                                    {parts_.shared.now, r(6), r(7)}}));
  EXPECT_EQ(all_of<Gaps>(parts_.take().events).size(), 2u);
}

TEST_F(LearnerTest, KeepsOnlySoManyAppliedEntriesAndNoneAboveTheMarkGoes) {
  parts_.shared.options.limits.retained_entries_max = 10;
  parts_.apply_to(100);
  learner_.forget_old(learner_.applied().next());
  EXPECT_EQ(learner_.retained_from(), r(1)) << "the mark has not passed them";
  learner_.emit_mark();
  learner_.forget_old(learner_.applied().next());
  EXPECT_EQ(learner_.retained_from(), r(91));
  EXPECT_EQ(learner_.settled(r(90)), nullptr);
  EXPECT_NE(learner_.settled(r(91)), nullptr);
}

TEST_F(LearnerTest, ForgetsAPartOfARunByEitherLimit) {
  const PlacedRun run(r(1), c(1), std::vector(20, entry(1, "four")));
  ASSERT_EQ(learner_.admit(run, r(1), r(21), true).end, r(21));
  learner_.keep(run, 0);
  ASSERT_EQ(apply_all(), 20);
  learner_.emit_mark();
  Limits& limits = parts_.shared.options.limits;
  const auto retained_from = [this](RoundNum needed_from) {
    learner_.forget_old(needed_from);
    EXPECT_EQ(learner_.retained_bytes(), 132 * r(21).above(learner_.retained_from()));
    return learner_.retained_from();
  };
  limits.retained_entries_max = 12;
  EXPECT_EQ(retained_from(r(5)), r(5));
  EXPECT_EQ(retained_from(r(21)), r(9));
  limits.retained_bytes_max = 3 * 132;
  EXPECT_EQ(retained_from(r(21)), r(18));
  limits.retained_entries_max = 0;
  EXPECT_EQ(retained_from(r(21)), r(21));
}

TEST_F(LearnerTest, GoesOnFromASnapshotAndWritesWhatIsAboveItAnew) {
  learn(12, entry(12));
  learner_.restart(r(10), 5, {}, Origins(1000));
  EXPECT_EQ(learner_.applied(), r(10));
  EXPECT_EQ(learner_.durably_applied(), r(10));
  EXPECT_NE(learner_.settled(r(12)), nullptr);
  learn(11, entry(11));
  EXPECT_EQ(apply_all(), 2);
  learner_.write_anew(r(10), [](RoundNum) { return false; });
  EXPECT_EQ(parts_.take().records.size(), 2u) << "both entries above the snapshot";
  learner_.emit_mark();
  EXPECT_TRUE(marks(parts_.take()).empty()) << "they are not durable yet";
  learner_.written(parts_.take().sequence);
  learner_.emit_mark();
  EXPECT_EQ(marks(parts_.take()), (std::vector{r(12)}));
}

TEST_F(LearnerTest, ReadingAJournalBackWritesNothing) {
  learner_.begin_replay();
  learn(1, entry(1));
  apply_all();
  learner_.end_replay();
  learner_.emit_mark();
  EXPECT_TRUE(parts_.take().lazy_records.empty());
  EXPECT_EQ(learner_.durably_applied(), r(1));
}

// A journal may hold more rounds above its snapshot than may be learned ahead at once.
TEST_F(LearnerTest, ReadingAJournalBackKnowsNoTooFar) {
  parts_.shared.options.limits.accepted_ahead_max = 2;
  learner_.begin_replay();
  for (std::uint64_t round = 1; round <= 5; ++round) {
    EXPECT_EQ(learn(round, entry(round), 0), Learned::kNew);
  }
  EXPECT_EQ(apply_all(), 5);
  learner_.end_replay();
  EXPECT_EQ(learner_.applied(), r(5));
  EXPECT_EQ(learn(8, entry(8)), Learned::kTooFar);
}

TEST_F(LearnerTest, WithoutAStateNothingIsApplied) {
  learner_.drop_state();
  learn(1, entry(1));
  EXPECT_EQ(apply_all(), 0);
}

// H18, H19: what a journal holds before a checkpoint may go, and the entries below the mark with
// it.
TEST(Outbox, AMarkAboveTheSnapshotDoesNotGoBeforeItsCheckpoint) {
  Parts parts;
  Outbox& outbox = parts.shared.outbox;
  outbox.lazy_record(CommitMarkRecord{r(5)}, Timestamp());
  outbox.lazy_record(CommitMarkRecord{r(7)}, Timestamp());
  outbox.record(PromiseRecord{c(2)});
  outbox.begin_checkpoint(r(5));
  outbox.record(PromiseRecord{c(3)});
  const Output output = parts.take();
  EXPECT_EQ(output.lazy_records,
            (std::vector<Record>{CommitMarkRecord{r(5)}, PromiseRecord{c(2)}}));
  EXPECT_EQ(output.records, std::vector<Record>{PromiseRecord{c(3)}});
}

TEST_F(LearnerTest, WithoutAStateItIsSettledUpToTheFirstGap) {
  for (const std::uint64_t round : {2, 1, 5}) ASSERT_EQ(learn(round, entry(round)), Learned::kNew);
  learner_.drop_state();
  EXPECT_EQ(learner_.settled_to(), r(2));
  ASSERT_EQ(learn(4, entry(4)), Learned::kNew);
  EXPECT_EQ(learner_.settled_to(), r(2));
  ASSERT_EQ(learn(3, entry(3)), Learned::kNew);
  EXPECT_EQ(learner_.settled_to(), r(5));
  learner_.restart(r(9), 0, r(0), Origins(1));
  learner_.drop_state();
  EXPECT_EQ(learner_.settled_to(), r(9));
}

}  // namespace
}  // namespace synod::protocol::testing
