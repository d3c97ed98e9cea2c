#include "protocol/proposer/leading.hpp"

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

class LeadingTest : public ::testing::Test {
 protected:
  explicit LeadingTest(const GenesisMap& genesis = genesis_of({1, 2, 3})) {
    parts_.state.window = 8;
    electorates_.found(genesis);
    extend();
  }

  void extend() {
    electorates_.extend(parts_.learner.applied().plus(parts_.state.window), parts_.state.cluster());
  }
  // Leads from `first` on, with the promises of nodes 1 and 2, which reported `accepted`.
  void lead(std::uint64_t first, std::vector<PlacedEntry> accepted = {}) {
    paxos::Phase1 phase1(c(9), r(first));
    PromiseJoiner joiner;
    const Promise promise{c(9), r(first), r(first), 0, 1, std::move(accepted), {}};
    for (const std::uint64_t id : {1, 2}) joiner.add(phase1, n(id), memory_of(id), promise);
    phase1.win(*electorates_.at(r(first)), {});
    leading_.emplace(parts_.shared, electorates_, parts_.learner, peers_, waiting_,
                     std::move(phase1), std::move(joiner), 0);
    leading_->begin();
  }
  void append(std::uint64_t id, RoundRange rounds = {}) {
    Append append;
    append.entry = entry(id);
    append.rounds = rounds;
    append.deadline = parts_.shared.now.after(std::chrono::seconds(10));
    ASSERT_TRUE(enqueue(waiting_, std::move(append)));
  }
  // Proposes everything that it can; the ids of the entries by round.
  std::map<RoundNum, EntryId> propose() {
    std::map<RoundNum, EntryId> ids;
    while (auto batch = leading_->next_batch(electorates_.known_to())) {
      RoundNum round = batch->first;
      for (const Entry& each : batch->entries) {
        ids[round] = each.id;
        round = round.next();
      }
      leading_->propose(*batch);
      leading_->send(std::move(*batch));
    }
    return ids;
  }
  std::vector<PlacedEntry> accept(std::uint64_t from, std::uint64_t first,
                                  std::uint32_t count = 1) {
    return accept(from, memory_of(from), first, count);
  }
  std::vector<PlacedEntry> accept(std::uint64_t from, Incarnation incarnation, std::uint64_t first,
                                  std::uint32_t count) {
    std::vector<PlacedEntry> chosen;
    for (const auto& run :
         leading_->on(n(from), incarnation, Acceptance{c(9), r(first), count, {}})) {
      std::ranges::move(entries_of(run), std::back_inserter(chosen));
    }
    return chosen;
  }
  std::vector<AppendFailed> failures() { return all_of<AppendFailed>(parts_.take().events); }

  Parts parts_;
  Electorates electorates_;
  Peers peers_{parts_.shared, electorates_};
  Waiting waiting_{parts_.shared};
  std::optional<Leading> leading_;
};

TEST_F(LeadingTest, ProposesARunWithinTheWindow) {
  lead(1);
  for (std::uint64_t id = 1; id <= 20; ++id) append(id);
  const auto ids = propose();
  ASSERT_EQ(ids.size(), 8u);
  EXPECT_EQ(ids.at(r(8)), entry(8).id);
  const auto proposals = all_of<Propose>(parts_.take().messages);
  ASSERT_EQ(proposals.size(), 1u);
  EXPECT_EQ(proposals[0].entries.size(), 8u);
  EXPECT_EQ(waiting_.appends().size(), 12u);
}

// An entry that phase 1 forces is never replaced, and H14: holes are closed at once, with no-ops.
TEST_F(LeadingTest, ANewLeaderSettlesWhatWasReportedAndTheHolesBelow) {
  lead(1, {placed(2, c(3), entry(50)), placed(5, c(4), entry(60))});
  append(1);
  const auto ids = propose();
  ASSERT_EQ(ids.size(), 6u);
  EXPECT_EQ(ids.at(r(2)), entry(50).id);
  EXPECT_EQ(ids.at(r(5)), entry(60).id);
  EXPECT_EQ(ids.at(r(6)), entry(1).id);
  const auto proposals = all_of<Propose>(parts_.take().messages);
  ASSERT_EQ(proposals.size(), 1u);
  for (const std::size_t hole : {0, 2, 3}) {
    EXPECT_EQ(proposals[0].entries[hole].kind, EntryKind::kNoop);
    EXPECT_FALSE(proposals[0].entries[hole].id.is_nil());
  }
}

// H28: an earlier leader may hold an entry there that no other node knows.
TEST_F(LeadingTest, ANewLeaderSettlesOneRoundAndThenWaits) {
  lead(1);
  EXPECT_EQ(propose().size(), 1u);
  EXPECT_TRUE(propose().empty());
  waiting_.settle_up_to(r(3));
  EXPECT_EQ(propose().size(), 2u);
}

// Where clients fill the queue, a member was never readmitted: its entry waited behind them until
// it was too late.
TEST_F(LeadingTest, AnEntryOfTheProtocolGoesFirst) {
  lead(1);
  parts_.shared.options.limits.queue_entries_max = 2;
  for (std::uint64_t id = 1; id <= 2; ++id) append(id);
  waiting_.enqueue_built_in(EntryKind::kReadmit, {});
  EXPECT_EQ(waiting_.appends().size(), 3u);
  (void)propose();
  const Propose first = all_of<Propose>(parts_.take().messages).at(0);
  EXPECT_EQ(first.first, r(1));
  EXPECT_EQ(first.entries[0].kind, EntryKind::kReadmit);
}

// H2: the promises of {1, 2} are no quorum of {3, 4, 5}: those are asked first, at the same number.
TEST_F(LeadingTest, ARoundOfAnotherElectorateNeedsItsOwnPromises) {
  electorates_ = Electorates();
  electorates_.found(genesis_of({1, 2, 3}));
  parts_.state.wanted = std::make_shared<const Cluster>(cluster_of({3, 4, 5}));
  electorates_.extend(r(2), parts_.state.wanted);
  ASSERT_TRUE(electorates_.change(change_to(*parts_.state.wanted, {4, 5}), r(1)));
  extend();
  lead(1);
  for (std::uint64_t id = 1; id <= 4; ++id) append(id);
  EXPECT_EQ(propose().size(), 2u);
  const auto asked = parts_.take().after_records;
  ASSERT_EQ(asked.size(), 1u);
  EXPECT_EQ(asked[0].to, (std::vector{n(3), n(4), n(5)}));
  EXPECT_EQ(std::get<Prepare>(asked[0].message), (Prepare{r(3), c(9)}));
  EXPECT_LE(leading_->deadline(), parts_.shared.now.after(std::chrono::milliseconds(200)));

  Promise late{c(9), r(3), r(3), 0, 1, {placed(3, c(5, 4), entry(70))}, {}};
  EXPECT_TRUE(leading_->take(n(4), memory_of(4), late));
  EXPECT_TRUE(propose().empty()) << "one of three is no quorum";
  late.accepted.clear();
  EXPECT_TRUE(leading_->take(n(5), memory_of(5), late));
  const auto ids = propose();
  ASSERT_EQ(ids.size(), 3u);
  EXPECT_EQ(ids.at(r(3)), entry(70).id) << "what they report is honoured";
  EXPECT_EQ(ids.at(r(4)), entry(3).id);
}

// H1, RT-31: a set of ids, each with the memory that is in force.
TEST_F(LeadingTest, ChoosesOnceAQuorumOfNodesAccepted) {
  lead(1);
  append(1);
  (void)propose();
  EXPECT_TRUE(accept(2, 1).empty());
  EXPECT_TRUE(accept(2, 1).empty()) << "a repeat";
  EXPECT_TRUE(accept(4, 1).empty()) << "no member";
  EXPECT_TRUE(accept(3, Incarnation(9), 1, 1).empty()) << "another memory";
  const auto chosen = accept(3, 1);
  ASSERT_EQ(chosen.size(), 1u);
  EXPECT_EQ(chosen[0], placed(1, c(9), entry(1)));
  EXPECT_TRUE(accept(1, 1).empty()) << "once";
}

// RT-11: acceptances at another number never add up with these.
TEST_F(LeadingTest, AcceptancesAtAnotherNumberDoNotCount) {
  lead(1);
  append(1);
  (void)propose();
  for (std::uint64_t id = 1; id <= 3; ++id) {
    EXPECT_TRUE(leading_->on(n(id), memory_of(id), Acceptance{c(8), r(1), 1, {}}).empty());
  }
}

TEST_F(LeadingTest, AnAcceptanceOfAnyLengthCostsOnlyWhatIsInFlight) {
  lead(1);
  append(1);
  (void)propose();
  (void)accept(2, 0, ~0u);
  (void)accept(3, ~0ull, ~0u);
  EXPECT_EQ(accept(3, 1, ~0u).size(), 1u);
}

TEST_F(LeadingTest, CommitsRideOnTheNextProposeOrLeaveByThemselves) {
  lead(1);
  append(1);
  (void)propose();
  (void)accept(2, 1);
  (void)accept(3, 1);
  (void)parts_.take();
  append(2);
  (void)propose();
  const auto proposals = all_of<Propose>(parts_.take().messages);
  ASSERT_EQ(proposals.size(), 1u);
  EXPECT_EQ(proposals[0].commits, (std::vector<CommitRun>{{r(1), c(9), {entry(1).id}}}));
  (void)accept(2, 2);
  (void)accept(3, 2);
  parts_.pass(parts_.shared.options.commit_delay);
  EXPECT_LE(leading_->deadline(), parts_.shared.now);
  EXPECT_TRUE(leading_->tick().has_quorum);
  const auto commits = all_of<Commit>(parts_.take().messages);
  ASSERT_EQ(commits.size(), 1u);
  EXPECT_EQ(commits[0].by_id, (std::vector<CommitRun>{{r(2), c(9), {entry(2).id}}}));
}

TEST_F(LeadingTest, SendsAgainToThoseWhoDidNotAnswer) {
  lead(1);
  append(1);
  (void)propose();
  (void)accept(2, 1);
  (void)parts_.take();
  parts_.shared.now = leading_->deadline();
  parts_.pass(std::chrono::milliseconds(100));
  EXPECT_TRUE(leading_->tick().has_quorum);
  const Output& output = parts_.take();
  ASSERT_EQ(output.messages.size(), 1u);
  EXPECT_EQ(output.messages[0].to, (std::vector{n(3)}));
  EXPECT_EQ(std::get<Propose>(output.messages[0].message).entries[0], entry(1));
}

TEST_F(LeadingTest, SendsALargeProposalAgainOnlyAfterALaterBeatWasEchoed) {
  lead(1);
  ASSERT_TRUE(
      enqueue(waiting_, {entry(1, std::string(100'000, 'x')), {}, {}, Timestamp::max(), {}}));
  parts_.pass(kMoment);
  (void)propose();
  (void)parts_.take();
  bool wants_echoes = false;
  const auto resent_within = [&](int moments) {
    for (int i = 0; i < moments; ++i) {
      parts_.pass(kMoment);
      wants_echoes = leading_->tick().wants_echoes || wants_echoes;
    }
    return parts_.take().messages;
  };
  for (const std::uint64_t id : {2, 3}) peers_.hear(n(id), memory_of(id), ReadQuery{});
  EXPECT_TRUE(resent_within(8).empty());
  EXPECT_TRUE(wants_echoes);
  const auto now = static_cast<std::uint64_t>(parts_.shared.now.microseconds());
  ASSERT_TRUE(peers_.on(n(3), Echo{now, {}}));
  leading_->on(n(3), memory_of(3), Echo{now, {}});
  const std::vector<Outgoing> resent = resent_within(1);
  EXPECT_TRUE(resent_within(20).empty());
  ASSERT_EQ(resent.size(), 1u);
  EXPECT_EQ(resent[0].to, std::vector{n(3)});
}

// A round whose Propose was lost must not starve while later ones are chosen.
TEST_F(LeadingTest, ALostProposeIsSentAgainAlsoWhileOthersAreChosen) {
  lead(1);
  append(1);
  (void)propose();
  (void)parts_.take();
  bool sent_again = false;
  for (std::uint64_t round = 2; round <= 8; ++round) {
    parts_.pass(std::chrono::milliseconds(60));
    append(round);
    (void)propose();
    (void)accept(2, round);
    (void)accept(3, round);
    EXPECT_TRUE(leading_->tick().has_quorum);
    for (const Propose& propose : all_of<Propose>(parts_.take().messages)) {
      sent_again |= propose.first == r(1);
    }
  }
  EXPECT_TRUE(sent_again);
}

// H15: a leader that no quorum answers is none.
TEST_F(LeadingTest, GivesUpWhereNoQuorumAnswers) {
  lead(1);
  append(1);
  (void)propose();
  parts_.pass(parts_.shared.options.quorum_timeout - Duration(1));
  EXPECT_TRUE(leading_->tick().has_quorum);
  parts_.pass(Duration(1));
  EXPECT_LE(leading_->deadline(), parts_.shared.now);
  EXPECT_FALSE(leading_->tick().has_quorum);
}

// Syncs of two seconds: the answers of a quorum cannot come in one.
TEST_F(LeadingTest, IsPatientWhereSyncsAreSlow) {
  for (std::uint64_t i = 1; i < 20; ++i) {
    parts_.shared.pace.handed_over(i, parts_.shared.now);
    parts_.pass(std::chrono::seconds(2));
    parts_.shared.pace.written(i, parts_.shared.now);
  }
  lead(1);
  append(1);
  (void)propose();
  parts_.pass(5 * parts_.shared.options.quorum_timeout);
  EXPECT_TRUE(leading_->tick().has_quorum);
  parts_.pass(5 * parts_.shared.options.quorum_timeout);
  EXPECT_FALSE(leading_->tick().has_quorum) << "not for ever";
}

TEST_F(LeadingTest, ARoundThatSettledOtherwiseFailsItsAppend) {
  lead(1);
  append(1);
  append(2);
  (void)propose();
  (void)parts_.take();
  leading_->settled(placed(1, c(12, 3), entry(99)));
  leading_->settled(placed(2, c(12, 3), entry(2)));
  const auto failed = failures();
  ASSERT_EQ(failed.size(), 1u);
  EXPECT_EQ(failed[0].id, entry(1).id);
  EXPECT_EQ(failed[0].error.kind, AppendErrorKind::kRoundTaken);
}

TEST_F(LeadingTest, RefusalsEndARoundOnlyWhenItCannotBeWon) {
  lead(1);
  append(1);
  (void)propose();
  const Rejection rejection{c(9), r(1), {}};
  EXPECT_TRUE(leading_->survives(n(2), memory_of(2), rejection));
  EXPECT_TRUE(leading_->survives(n(2), memory_of(2), rejection)) << "once per node";
  EXPECT_FALSE(leading_->survives(n(3), memory_of(3), rejection));
}

TEST_F(LeadingTest, AConflictWithAHigherPromiseCountsAgainstEveryOpenRound) {
  lead(1);
  append(1);
  (void)propose();
  const Conflict settled{c(9), r(1), c(9), r(0), {}};
  EXPECT_TRUE(leading_->survives(n(2), memory_of(2), settled));
  const Conflict outranked{c(9), r(1), c(10, 2), r(0), {}};
  EXPECT_TRUE(leading_->survives(n(2), memory_of(2), outranked));
  EXPECT_FALSE(leading_->survives(n(3), memory_of(3), outranked));
}

TEST_F(LeadingTest, AReservationFillsTheRoundsBelowAndMissesItsOwnOnlyOnce) {
  lead(1);
  append(1, {r(3), r(3)});
  const auto ids = propose();
  ASSERT_EQ(ids.size(), 3u);
  EXPECT_EQ(ids.at(r(3)), entry(1).id);
  (void)failures();
  append(2, {r(2), r(3)});
  (void)propose();
  const auto failed = failures();
  ASSERT_EQ(failed.size(), 1u);
  EXPECT_EQ(failed[0].error.kind, AppendErrorKind::kRangeFull);
}

TEST_F(LeadingTest, VotesForPartsOfABatchChooseOnlyWhereTheyOverlap) {
  lead(1);
  for (std::uint64_t id = 1; id <= 5; ++id) append(id);
  ASSERT_EQ(propose().size(), 5u);
  EXPECT_TRUE(accept(1, 1, 3).empty());
  EXPECT_EQ(accept(2, 3, 3), std::vector{placed(3, c(9), entry(3))});
  EXPECT_EQ(accept(3, 2, 3), (std::vector{placed(2, c(9), entry(2)), placed(4, c(9), entry(4))}));
  EXPECT_EQ(leading_->proposals().rounds(), 5u);
}

class LeadingWithLearnerTest : public LeadingTest {
 protected:
  LeadingWithLearnerTest() : LeadingTest(genesis()) {}
  static GenesisMap genesis() {
    GenesisMap map = genesis_of({1, 2, 3});
    map.members.back().member.roles = {.propose = false, .accept = false};
    return map;
  }
};

TEST_F(LeadingWithLearnerTest, ACommitCarriesNoMoreEntriesThanAProposal) {
  parts_.shared.options.limits.batch_bytes_max = static_cast<std::uint32_t>(2 * room_of(entry(1)));
  lead(1);
  for (std::uint64_t id = 1; id <= 6; ++id) append(id);
  ASSERT_EQ(propose().size(), 6u);
  (void)accept(1, 1, 6);
  ASSERT_EQ(accept(2, 1, 6).size(), 6u);
  leading_->end({});
  std::vector<std::size_t> sizes;
  for (const Outgoing& each : parts_.take().messages) {
    if (each.to == std::vector{n(3)})
      sizes.push_back(std::get<Commit>(each.message).entries.size());
  }
  EXPECT_EQ(sizes, (std::vector<std::size_t>{2, 2, 2}));
}

}  // namespace
}  // namespace synod::protocol::testing
