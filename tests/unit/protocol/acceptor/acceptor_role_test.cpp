#include "protocol/acceptor/acceptor_role.hpp"

#include <stdexcept>

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

std::size_t count_acceptances(const AcceptorRole& acceptor) {
  std::size_t count = 0;
  for (RoundNum round = r(1); round < acceptor.accepted_end(); round = round.next())
    count += acceptor.accepted(round) != nullptr;
  return count;
}

class ScriptedVoter final : public Voter {
 public:
  CandidateVote vote_on_candidate(const Candidacy&) override {
    if (throws) throw std::runtime_error("broken voter");
    return {candidate, {}};
  }
  ProposalVote vote_on_proposal(const Proposal&) override {
    if (throws) throw std::runtime_error("broken voter");
    return {proposal, {}};
  }
  bool candidate = true;
  bool proposal = true;
  bool throws = false;
};

class AcceptorTest : public ::testing::Test {
 protected:
  [[nodiscard]] bool promises(std::uint64_t round, CoordNum coord) {
    return std::holds_alternative<AcceptorRole::Promising>(acceptor_.prepare({r(round), coord}));
  }
  std::vector<Record> records() { return parts_.take().records; }

  Parts parts_;
  ScriptedVoter voter_;
  Electorates electorates_;
  Peers peers_{parts_.shared, electorates_};
  AcceptorRole acceptor_{parts_.shared, parts_.learner, peers_, voter_};
};

TEST_F(AcceptorTest, BallotsDoNotWrapAroundEvenIfACounterMayJumpByAnyAmount) {
  constexpr std::uint64_t kHighest = ~std::uint64_t{0};
  parts_.shared.options.limits.counter_jump_max = kHighest;
  acceptor_.note_counter(c(kHighest, 2));
  EXPECT_FALSE(promises(1, c(kHighest, 2)));
  EXPECT_EQ(acceptor_.next_ballot().counter, 1u);
}

TEST_F(AcceptorTest, ARestartDoesNotRenewTheBudgetForEntriesThatCannotBeApplied) {
  parts_.shared.options.limits.ahead_bytes_max = 1000;
  const std::string large(2000, 'x');
  acceptor_.restore(AcceptedRecord{placed(5, c(1, 2), entry(5, large))});
  acceptor_.end_replay();
  EXPECT_TRUE(acceptor_.accept(c(1, 2), r(6), {entry(6, large)}).too_far);
  EXPECT_FALSE(acceptor_.accept(c(1, 2), r(1), {entry(1, large)}).too_far) << "the next round";
}

TEST_F(AcceptorTest, ARunUsesTheBudgetAsItsEntriesWould) {
  const auto count_accepted = [](std::size_t run_size) {
    Parts parts;
    ScriptedVoter voter;
    const Electorates electorates;
    Peers peers(parts.shared, electorates);
    AcceptorRole acceptor(parts.shared, parts.learner, peers, voter);
    parts.shared.options.limits.ahead_bytes_max = 64 * 1000;
    const std::vector run(run_size, entry(1, "x"));
    for (std::uint64_t round = 2; round < 1000; round += run_size) {
      (void)acceptor.accept(c(5, 2), r(round), run);
    }
    return count_acceptances(acceptor);
  };
  // A step is full with 8 entries of 129 bytes, and 63 steps exceed the budget.
  for (const std::size_t size : {1, 2, 3, 7, 8, 20})
    EXPECT_EQ(count_accepted(size), 63u * 8) << size;
}

TEST_F(AcceptorTest, ANodeThatCannotApplyHoldsBoundedBytes) {
  parts_.shared.options.limits.ahead_bytes_max = 2500;
  const Entry large = entry(1, std::string(1000, 'x'));
  EXPECT_TRUE(acceptor_.accept(c(5, 2), r(2), std::vector(10, large)).too_far);
  EXPECT_EQ(count_acceptances(acceptor_), 3u);
  EXPECT_FALSE(acceptor_.accept(c(5, 2), r(1), {large}).too_far);
  for (std::uint64_t round = 20; round < 30; ++round) {
    (void)parts_.learner.learn(placed(round, c(5, 2), large), std::nullopt);
  }
  EXPECT_EQ(parts_.learner.end(), r(23));
  for (std::uint64_t round = 1; round < 5; ++round) {
    EXPECT_EQ(parts_.learner.learn(placed(round, c(5, 2), large), std::nullopt),
              Learner::Learned::kNew);
  }
  (void)apply_next_round(parts_.learner);
  EXPECT_TRUE(acceptor_.accept(c(5, 2), r(9), {large}).too_far) << "it still holds the others";
}

TEST_F(AcceptorTest, EveryPromiseIsARecord) {
  EXPECT_TRUE(promises(1, c(5, 2)));
  EXPECT_EQ(records(), (std::vector<Record>{PromiseRecord{c(5, 2)}}));
  EXPECT_TRUE(promises(1, c(5, 2))) << "the same campaign asks again";
  EXPECT_TRUE(records().empty());
  EXPECT_TRUE(promises(1, c(5, 3))) << "the proposer breaks the tie";
}

TEST_F(AcceptorTest, ThePromiseNeverFalls) {
  ASSERT_TRUE(promises(1, c(5)));
  const auto answer = acceptor_.prepare({r(3), c(4, 3)});
  const auto* conflict = std::get_if<Conflict>(&answer);
  ASSERT_NE(conflict, nullptr);
  EXPECT_EQ(conflict->promised, c(5));
  EXPECT_EQ(conflict->coord, c(4, 3));
  EXPECT_EQ(acceptor_.promised(), c(5));
}

TEST_F(AcceptorTest, AcceptsFromItsPromiseOnAndRecordsIt) {
  ASSERT_TRUE(promises(1, c(5)));
  (void)records();
  EXPECT_TRUE(acceptor_.accept(c(4), r(1), {entry(1)}).conflict.has_value());
  EXPECT_TRUE(records().empty());
  const auto answer = acceptor_.accept(c(5), r(1), {entry(1), entry(2)});
  ASSERT_EQ(answer.accepted.size(), 1u);
  EXPECT_EQ(answer.accepted[0], (Acceptance{c(5), r(1), 2, {}}));
  EXPECT_EQ(records(), (std::vector<Record>{AcceptedRecord{{r(1), c(5), {entry(1), entry(2)}}}}));
}

// Decision 2: otherwise an older candidate could still win the very rounds that were accepted.
TEST_F(AcceptorTest, AcceptingRaisesThePromise) {
  ASSERT_EQ(acceptor_.accept(c(5), r(1), {entry(1)}).accepted.size(), 1u);
  EXPECT_EQ(acceptor_.promised(), c(5));
  EXPECT_FALSE(promises(1, c(4)));
}

// H7: one entry per round and number, ever.
TEST_F(AcceptorTest, AnotherEntryAtTheSameNumberIsNeverAccepted) {
  (void)acceptor_.accept(c(5), r(1), {entry(1)});
  (void)records();
  EXPECT_EQ(acceptor_.accept(c(5), r(1), {entry(1)}).accepted.size(), 1u) << "a repeat";
  EXPECT_TRUE(records().empty());
  const auto answer = acceptor_.accept(c(5), r(1), {entry(2)});
  EXPECT_FALSE(answer.violation.empty());
  EXPECT_TRUE(answer.accepted.empty());
}

TEST_F(AcceptorTest, ALaterNumberReplacesWhatWasAccepted) {
  (void)acceptor_.accept(c(5), r(1), {entry(1)});
  EXPECT_EQ(acceptor_.accept(c(6), r(1), {entry(2)}).accepted.size(), 1u);
  EXPECT_EQ(acceptor_.accepted(r(1))->at(r(1)), entry(2));
}

// H17: acceptances of applied rounds are gone, so the promise says from where on it speaks.
TEST_F(AcceptorTest, APromiseSpeaksOnlyForRoundsThatAreNotGone) {
  (void)acceptor_.accept(c(5), r(1), {entry(1), entry(2), entry(3)});
  parts_.apply_to(2);
  acceptor_.drop_applied(r(2));
  ASSERT_TRUE(promises(1, c(6)));
  const std::vector<Promise> pages = acceptor_.pages({r(1), c(6)}, {});
  ASSERT_EQ(pages.size(), 1u);
  EXPECT_EQ(pages[0].speaks_from, r(3));
  ASSERT_EQ(pages[0].accepted.size(), 1u);
  EXPECT_EQ(pages[0].accepted[0].round, r(3));
}

// H17: a checkpoint has kept these rounds as committed, and the state failed at the next start.
TEST_F(AcceptorTest, WithoutAStateAPromiseBeginsAboveTheCommittedRounds) {
  parts_.learner.drop_state();
  for (const std::uint64_t round : {1u, 2u}) {
    (void)parts_.learner.learn(placed(round, c(5), entry(round)), std::nullopt);
  }
  ASSERT_TRUE(promises(1, c(6)));
  const std::vector<Promise> pages = acceptor_.pages({r(1), c(6)}, {});
  ASSERT_EQ(pages.size(), 1u);
  EXPECT_EQ(pages[0].speaks_from, r(3));
  EXPECT_TRUE(pages[0].accepted.empty());
  EXPECT_EQ(acceptor_.votes_end(), r(3));
  EXPECT_EQ(acceptor_.accept(c(6), r(1), {entry(9)}).conflict.value().settled_to, r(2));
}

// H17: the entry was committed under the number c2. Another node may report a rival at c4, which
// the dropped acceptance would have outranked.
TEST_F(AcceptorTest, ACommittedRoundAboveAGapOutranksEveryAcceptance) {
  (void)acceptor_.accept(c(1), r(3), {entry(7)});
  for (const std::uint64_t round : {2u, 3u}) {
    (void)parts_.learner.learn(placed(round, c(2), entry(round)), std::nullopt);
  }
  ASSERT_TRUE(promises(1, c(6)));
  const std::vector<Promise> pages = acceptor_.pages({r(1), c(6)}, {});
  ASSERT_EQ(pages.size(), 1u);
  EXPECT_EQ(pages[0].speaks_from, r(1));
  ASSERT_EQ(pages[0].accepted.size(), 2u);
  for (const PlacedEntry& report : pages[0].accepted) {
    EXPECT_EQ(report.entry, entry(report.round.value()));
    EXPECT_GT(report.coord, c(6));
    EXPECT_EQ(report.coord.proposer, NodeId(0)) << "a real number could have another entry";
  }
}

TEST_F(AcceptorTest, SettledRoundsAreAnsweredWithTheirEntry) {
  parts_.apply_to(3);
  const auto answer = acceptor_.accept(c(5), r(2), {entry(1), entry(2), entry(3)});
  ASSERT_TRUE(answer.conflict.has_value());
  EXPECT_EQ(answer.conflict->settled_to, r(3));
  ASSERT_TRUE(answer.conflict->settled.has_value());
  EXPECT_EQ(answer.conflict->settled->round, r(2));
  ASSERT_EQ(answer.accepted.size(), 1u) << "the rounds above are free";
  EXPECT_EQ(answer.accepted[0].first, r(4));
}

TEST_F(AcceptorTest, PagesHoldEverythingInOrder) {
  parts_.shared.options.limits.promise_page_entries_max = 4;
  std::vector<Entry> entries;
  for (std::uint64_t id = 1; id <= 10; ++id) entries.push_back(entry(id));
  (void)acceptor_.accept(c(5), r(1), entries);
  ASSERT_TRUE(promises(3, c(6)));
  const std::vector<Promise> pages = acceptor_.pages({r(3), c(6)}, {});
  ASSERT_EQ(pages.size(), 2u);
  std::uint64_t round = 3;
  for (std::uint32_t page = 0; page < 2; ++page) {
    EXPECT_EQ(pages[page].page, page);
    EXPECT_EQ(pages[page].pages, 2u);
    for (const PlacedEntry& each : pages[page].accepted) EXPECT_EQ(each.round, r(round++));
  }
  EXPECT_EQ(round, 11u);
}

TEST_F(AcceptorTest, AVoterCanRefuseAndCannotCrashTheNode) {
  voter_.candidate = voter_.proposal = false;
  for (const bool throws : {false, true}) {
    voter_.throws = throws;
    EXPECT_TRUE(std::holds_alternative<Abstention>(acceptor_.prepare({r(1), c(5)})));
    const auto answer = acceptor_.accept(c(5), r(1), {entry(1)});
    EXPECT_EQ(answer.rejected.size(), 1u);
    EXPECT_TRUE(answer.accepted.empty());
    EXPECT_EQ(acceptor_.promised(), CoordNum{});
    EXPECT_TRUE(records().empty());
  }
}

// RT-30: one bogus number near the maximum must not end all campaigns.
TEST_F(AcceptorTest, NumbersOutOfAllReasonAreIgnored) {
  const CoordNum bogus = c(~0ull, 3);
  EXPECT_TRUE(std::holds_alternative<std::monostate>(acceptor_.prepare({r(1), bogus})));
  EXPECT_TRUE(acceptor_.accept(bogus, r(1), {entry(1)}).accepted.empty());
  acceptor_.note_counter(bogus);
  EXPECT_EQ(acceptor_.next_ballot(), c(1));
  EXPECT_TRUE(promises(1, c(5)));
}

TEST_F(AcceptorTest, RoundsTooFarAheadArePassedOver) {
  parts_.shared.options.limits.accepted_ahead_max = 10;
  const auto answer = acceptor_.accept(c(5), r(10), {entry(1), entry(2)});
  EXPECT_EQ(answer.accepted.size(), 1u);
  EXPECT_TRUE(answer.too_far);
  const auto far = acceptor_.accept(c(5), RoundNum::max(), {entry(1), entry(2)});
  EXPECT_TRUE(far.accepted.empty());
  EXPECT_TRUE(far.too_far);
}

TEST_F(AcceptorTest, RemembersWhatItsRecordsSay) {
  ASSERT_TRUE(promises(1, c(3)));
  (void)acceptor_.accept(c(5), r(1), {entry(1), entry(2)});
  (void)acceptor_.accept(c(6), r(2), {entry(3)});
  AcceptorRole again(parts_.shared, parts_.learner, peers_, voter_);
  for (const Record& record : records()) {
    if (const auto* promise = std::get_if<PromiseRecord>(&record)) again.restore(*promise);
    if (const auto* accepted = std::get_if<AcceptedRecord>(&record)) again.restore(*accepted);
  }
  EXPECT_EQ(again.promised(), c(6));
  EXPECT_EQ(again.next_ballot(), c(7));
  EXPECT_EQ(again.accepted(r(1))->at(r(1)), entry(1));
  EXPECT_EQ(again.accepted(r(2))->at(r(2)), entry(3));
  EXPECT_EQ(again.accepted(r(2))->coord, c(6));
}

// H19: what is left of the promise and of the acceptances is written again.
TEST_F(AcceptorTest, ACheckpointHoldsThePromiseAndWhatIsLeft) {
  (void)acceptor_.accept(c(5), r(1), {entry(1), entry(2)});
  ASSERT_TRUE(promises(1, c(7)));
  parts_.apply_to(1);
  acceptor_.drop_applied(r(1));
  (void)records();
  acceptor_.write_anew();
  EXPECT_EQ(records(),
            (std::vector<Record>{PromiseRecord{c(7)}, AcceptedRecord{placed(2, c(5), entry(2))}}));
}

TEST_F(AcceptorTest, FillsTheNextRoundsInAnyOrderAlthoughLaterOnesUsedUpTheBudget) {
  parts_.shared.options.limits.ahead_bytes_max = 5 * Learner::cost(entry(1)) - 1;
  const auto accepted_from = [this](std::uint64_t first) {
    const auto answer = acceptor_.accept(c(5, 2), r(first), std::vector(20, entry(1)));
    return answer.accepted.empty() ? 0u : answer.accepted.front().count;
  };
  EXPECT_EQ(accepted_from(100), 5u);
  EXPECT_EQ(accepted_from(50), 0u);
  EXPECT_EQ(accepted_from(3), 2u);
  EXPECT_EQ(accepted_from(1), 4u);
}

TEST_F(AcceptorTest, KeepsNoRefusedEntryOfARunInMemory) {
  voter_.proposal = false;  // It cannot refuse the no-op.
  const auto owner = std::make_shared<Bytes>(1);
  Entry refused{.id = {}, .kind = EntryKind::kState, .payload = {owner, *owner}};
  EXPECT_EQ(acceptor_.accept(c(5), r(1), {Entry(), refused}).accepted.size(), 1u);
  refused = {};
  EXPECT_EQ(owner.use_count(), 1);
}

TEST_F(AcceptorTest, APartOfARunDoesNotKeepItsFrameInMemory) {
  voter_.proposal = false;  // It cannot refuse the first entry, which is bound.
  const auto frame = std::make_shared<Bytes>(1);
  Entry shares{.id = {}, .kind = EntryKind::kState, .payload = {frame, *frame}};
  EXPECT_EQ(acceptor_.accept(c(5), r(1), {shares, shares}, 1).accepted.size(), 1u);
  shares = {};
  EXPECT_EQ(frame.use_count(), 1);
}

}  // namespace
}  // namespace synod::protocol::testing
