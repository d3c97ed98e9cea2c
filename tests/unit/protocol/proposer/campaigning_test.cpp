#include "protocol/proposer/campaigning.hpp"

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

using Verdict = Campaigning::Verdict;

class CampaigningTest : public ::testing::Test {
 protected:
  CampaigningTest() { start(coord_); }

  void start(const Ballot& ballot, Campaigning::Stage stage = Campaigning::Stage::kAsking) {
    campaign_.emplace(parts_.shared, history_, ballot, r(1), electorate_of({1, 2, 3, 4, 5}));
    campaign_->begin(stage);
  }
  paxos::Phase1 win() { return std::move(*campaign_).win().first; }
  [[nodiscard]] bool pauses() const { return history_.pauses_until() > parts_.shared.now; }
  Verdict promise(std::uint64_t from, std::uint64_t speaks_from = 1) {
    return promise(from, memory_of(from), speaks_from);
  }
  Verdict promise(std::uint64_t from, Incarnation incarnation, std::uint64_t speaks_from) {
    Promise promise;
    promise.coord = coord_;
    promise.round = r(1);
    promise.speaks_from = r(speaks_from);
    return campaign_->on(n(from), incarnation, promise);
  }
  Verdict conflict(std::uint64_t from) {
    return campaign_->on(n(from), memory_of(from), Conflict{coord_, r(1), c(20, 5), r(0), {}});
  }
  Verdict abstain(std::uint64_t from) {
    return campaign_->on(n(from), memory_of(from), Abstention{coord_, r(1), {}});
  }
  std::vector<Outgoing> asked() { return parts_.take().after_records; }

  const CoordNum coord_ = c(9);
  Parts parts_;
  CampaignHistory history_{parts_.shared};
  std::optional<Campaigning> campaign_;
};

// The one rule: the campaign's own promise is durable before its Prepare leaves.
TEST_F(CampaigningTest, ThePrepareLeavesAfterTheRecords) {
  const Output& output = parts_.take();
  EXPECT_TRUE(output.messages.empty());
  ASSERT_EQ(output.after_records.size(), 1u);
  EXPECT_EQ(output.after_records[0].to, (std::vector{n(2), n(3), n(4), n(5)}));
  EXPECT_EQ(std::get<Prepare>(output.after_records[0].message), (Prepare{r(1), coord_}));
}

TEST_F(CampaigningTest, AQuorumOfPromisesWins) {
  EXPECT_EQ(promise(1), Verdict::kOpen);
  EXPECT_EQ(promise(2), Verdict::kOpen);
  EXPECT_EQ(promise(3), Verdict::kWon);
  EXPECT_EQ(win().ballot(), coord_);
}

// RT-31: tallies are sets of nodes, never counts of replies.
TEST_F(CampaigningTest, ARepeatedPromiseCountsOnce) {
  for (int i = 0; i < 5; ++i) EXPECT_EQ(promise(2), Verdict::kOpen);
  EXPECT_EQ(promise(6), Verdict::kOpen) << "no member";
  EXPECT_EQ(promise(3, Incarnation(1), 1), Verdict::kOpen) << "another memory";
  EXPECT_EQ(promise(4), Verdict::kOpen);
  EXPECT_EQ(promise(5), Verdict::kWon);
}

TEST_F(CampaigningTest, AnOldPromiseNeverCountsForANewCampaign) {
  (void)promise(1);
  (void)promise(2);
  Promise old;
  old.coord = c(8);
  EXPECT_EQ(campaign_->on(n(3), memory_of(3), old), Verdict::kOpen);
}

TEST_F(CampaigningTest, OneConflictIsNoVeto) {
  EXPECT_EQ(conflict(2), Verdict::kOpen);
  EXPECT_EQ(abstain(3), Verdict::kOpen);
  EXPECT_EQ(promise(1), Verdict::kOpen);
  EXPECT_EQ(promise(4), Verdict::kOpen);
  EXPECT_EQ(promise(5), Verdict::kWon);
}

// D-10: however the last answers look, the bid ends, and says why.
TEST_F(CampaigningTest, IsLostWhenNoQuorumCanComeTogether) {
  EXPECT_EQ(abstain(2), Verdict::kOpen);
  EXPECT_EQ(abstain(2), Verdict::kOpen);
  EXPECT_EQ(abstain(3), Verdict::kOpen);
  EXPECT_EQ(abstain(4), Verdict::kLost);
  EXPECT_EQ(history_.error().kind, AppendErrorKind::kNoQuorum);
  EXPECT_EQ(history_.error().abstentions.size(), 3u);
  EXPECT_EQ(history_.error().fate, Fate::kDidNotHappen);
}

TEST_F(CampaigningTest, AConflictSaysThatAnotherNodeLeads) {
  (void)conflict(2);
  (void)conflict(3);
  EXPECT_EQ(conflict(4), Verdict::kLost);
  EXPECT_EQ(history_.error().kind, AppendErrorKind::kLost);
}

TEST_F(CampaigningTest, ARefusalMayBeTakenBack) {
  (void)abstain(2);
  (void)abstain(3);
  EXPECT_EQ(promise(3), Verdict::kOpen);
  EXPECT_EQ(abstain(3), Verdict::kOpen) << "a late refusal after the promise";
  EXPECT_EQ(abstain(4), Verdict::kOpen);
  EXPECT_EQ(promise(1), Verdict::kOpen);
  EXPECT_EQ(promise(5), Verdict::kWon);
}

// A small page arrives at once and says nothing about the time that the next one needs.
TEST_F(CampaigningTest, WaitsAsLongForAPageAsALeaderForABatch) {
  Promise page;
  page.coord = coord_;
  page.round = page.speaks_from = r(1);
  page.pages = 2;
  ASSERT_EQ(campaign_->on(n(2), memory_of(2), page), Verdict::kOpen);
  const Timestamp end = parts_.shared.now.after(parts_.shared.options.quorum_timeout);
  parts_.shared.now = end.after(Duration(-1));
  EXPECT_EQ(campaign_->tick(), Verdict::kOpen);
  parts_.shared.now = end;
  EXPECT_EQ(campaign_->tick(), Verdict::kLost);
}

TEST_F(CampaigningTest, WaitsTwiceAsLongForAPageAfterALostCampaign) {
  history_.lose();
  start(c(10));
  Promise page;
  page.coord = c(10);
  page.round = page.speaks_from = r(1);
  page.pages = 2;
  ASSERT_EQ(campaign_->on(n(2), memory_of(2), page), Verdict::kOpen);
  const Timestamp end = parts_.shared.now.after(2 * parts_.shared.options.quorum_timeout);
  parts_.shared.now = end.after(Duration(-1));
  EXPECT_EQ(campaign_->tick(), Verdict::kOpen);
  parts_.shared.now = end;
  EXPECT_EQ(campaign_->tick(), Verdict::kLost);
}

TEST_F(CampaigningTest, AsksAgainOnlyThoseWhoWereSilent) {
  (void)asked();
  (void)promise(2);
  ASSERT_LE(campaign_->deadline(), parts_.shared.now.after(std::chrono::milliseconds(200)));
  parts_.shared.now = campaign_->deadline();
  EXPECT_EQ(campaign_->tick(), Verdict::kOpen);
  const auto again = asked();
  ASSERT_EQ(again.size(), 1u);
  EXPECT_EQ(again[0].to, (std::vector{n(3), n(4), n(5)}));
}

TEST_F(CampaigningTest, GivesUpInTimeAndPausesBeforeTheNextBid) {
  for (int i = 0; i < 20 && campaign_->tick() == Verdict::kOpen; ++i) {
    ASSERT_GT(campaign_->deadline(), parts_.shared.now);
    parts_.shared.now = campaign_->deadline();
  }
  EXPECT_EQ(campaign_->tick(), Verdict::kLost);
  EXPECT_EQ(parts_.shared.now, Timestamp().after(parts_.shared.options.campaign_timeout));
  history_.lose();
  EXPECT_TRUE(pauses());
  EXPECT_LE(history_.pauses_until(), parts_.shared.now.after(parts_.shared.options.back_off));
  parts_.shared.now = history_.pauses_until();
  EXPECT_FALSE(pauses());
}

TEST_F(CampaigningTest, TheMandateBeginsWhereAllPromisesSpeak) {
  (void)promise(1);
  (void)promise(2, 6);
  EXPECT_EQ(promise(3), Verdict::kWon);
  EXPECT_EQ(win().first(), r(6));
}

// A node that is far behind hears of rounds that it has no room for: they are settled, to be
// fetched.
TEST_F(CampaigningTest, APromiseFromFarAheadCostsNoMemory) {
  Promise far;
  far.coord = coord_;
  far.round = r(1);
  for (const std::uint64_t round : {1ull << 40, ~0ull - 1}) {
    far.speaks_from = r(round);
    far.accepted = {placed(round, c(3), entry(1))};
    EXPECT_EQ(campaign_->on(n(2), memory_of(2), far), Verdict::kOpen);
  }
}

TEST_F(CampaigningTest, AForgedRoundCostsNoMemory) {
  Promise forged;
  forged.coord = coord_;
  forged.round = r(1);
  forged.speaks_from = r(1);
  forged.accepted = {placed(~0ull - 1, c(3), entry(1))};
  EXPECT_EQ(campaign_->on(n(2), memory_of(2), forged), Verdict::kOpen);
}

// Otherwise two nodes that win at once and settle slowly take the lead from each other for ever.
TEST_F(CampaigningTest, AMandateThatSettledNothingCountsAsALostBid) {
  for (const bool works : {false, true}) {
    for (std::uint64_t id = 1; id <= 3; ++id) (void)promise(id);
    (void)win();
    if (works) history_.forgive();
    history_.lose_lead();
    EXPECT_EQ(pauses(), !works);
    parts_.shared.now = history_.pauses_until();
    start(coord_);
  }
}

using CampaigningDeathTest = CampaigningTest;

TEST_F(CampaigningDeathTest, AHeldPrepareLeavesOnlyAfterTheOwnPromise) {
  (void)asked();
  start(coord_, Campaigning::Stage::kAwaitsOwnPromise);
  EXPECT_TRUE(asked().empty());
  EXPECT_DEATH(campaign_->release(), "after the own promise is durable");
  (void)promise(1);
  campaign_->release();
  EXPECT_EQ(all_of<Prepare>(parts_.take().messages), (std::vector{Prepare{r(1), coord_}}));
}

}  // namespace
}  // namespace synod::protocol::testing
