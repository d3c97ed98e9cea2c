#include "protocol/doubt/growth_check.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

using ::testing::HasSubstr;

// Node 1 is the only member, has applied five rounds, and has drawn a successor.
class GrowthCheckTest : public ::testing::Test {
 protected:
  static constexpr Incarnation kFirst = Incarnation(std::uint64_t{7} << 32);

  void found(const GenesisMap& genesis = {.members = {{{.id = n(1)}, kFirst}}, .policy = {}}) {
    options_.incarnation = Incarnation(kFirst.value() + 1);
    electorates_.found(genesis);
    electorates_.extend(r(10), parts_.state.wanted);
    parts_.apply_to(5);
    parts_.pass(std::chrono::seconds(100));
  }
  // The cluster of nodes 1, 2 and 3 was restored at node 1.
  void restore() {
    GenesisMap genesis = genesis_of({1, 2, 3});
    genesis.survivor = GenesisMember{{.id = n(1)}, kFirst};
    options_.founders = cluster_of({1, 2, 3});
    found(genesis);
  }
  void vote() { (void)acceptor_.prepare({r(6), c(1)}); }
  // Why the node does not vote after a long time in which no node has answered.
  [[nodiscard]] std::string after_silence() {
    (void)check_.review();
    parts_.pass(std::chrono::hours(1));
    return check_.review();
  }
  void claim(std::uint64_t node, std::uint64_t applied, bool votes) {
    PeerReport report;
    report.applied = r(applied);
    check_.on(n(node), report, votes);
  }
  // Answers the last question, which must have gone to `node`.
  void answer(std::uint64_t node, std::uint64_t settled_to, bool votes,
              std::vector<PlacedEntry> entries = {}) {
    const std::vector<Outgoing> sent = parts_.take().messages;
    ASSERT_FALSE(sent.empty());
    ASSERT_EQ(sent.back().to, std::vector{n(node)});
    const auto& fetch = std::get<Fetch>(sent.back().message);
    check_.on(n(node), Entries{fetch.nonce, fetch.first, std::move(entries), r(settled_to), {}, {}},
              votes);
  }

  Parts parts_{{1}};
  ReplicaOptions& options_ = parts_.shared.options;
  IndiscriminateVoter voter_;
  Electorates electorates_;
  Peers peers_{parts_.shared, electorates_};
  AcceptorRole acceptor_{parts_.shared, parts_.learner, peers_, voter_};
  Sources sources_{parts_.shared, parts_.state, electorates_};
  Violations violations_{parts_.shared};
  GrowthCheck check_{parts_.shared, parts_.state, electorates_, parts_.learner,
                     acceptor_,     sources_,     violations_};
};

TEST_F(GrowthCheckTest, OnlyAnAnswerToItsOwnQuestionEndsTheWait) {
  options_.peers = {n(2)};
  found();
  EXPECT_THAT(after_silence(), HasSubstr("until node 2 has answered"));
  check_.on(n(2), Entries{1, r(5), {}, r(5), {}, {}}, false);
  EXPECT_NE(check_.review(), "");
  answer(2, 5, false);
  EXPECT_EQ(check_.review(), "");
}

TEST_F(GrowthCheckTest, TheNodeFirstCatchesUpWithEachAnswer) {
  options_.peers = {n(2)};
  found();
  (void)check_.review();
  answer(2, 7, false);
  EXPECT_THAT(after_silence(), HasSubstr("Node 2 has later entries"));
  parts_.apply_to(7);
  EXPECT_EQ(check_.review(), "");
}

TEST_F(GrowthCheckTest, AClusterThatCannotGrowDoesNotAsk) {
  options_.peers = {n(2)};
  parts_.state.changes_members = false;
  found();
  EXPECT_EQ(check_.review(), "");
}

TEST_F(GrowthCheckTest, ThePatienceOfTheOptionsEndsTheWaitWithAWarning) {
  options_.peers = {n(2)};
  options_.doubt_patience = std::chrono::minutes(1);
  found();
  EXPECT_NE(check_.review(), "");
  EXPECT_EQ(after_silence(), "");
  EXPECT_EQ(all_of<Warning>(parts_.take().events).size(), 1u);
}

TEST_F(GrowthCheckTest, TheFirstStartAfterARestoreWaitsOnlyBriefly) {
  restore();
  EXPECT_THAT(check_.review(), HasSubstr("for a few seconds"));
  EXPECT_EQ(after_silence(), "");
}

TEST_F(GrowthCheckTest, ALaterStartWaitsForTheNodesThatWereNotGivenUp) {
  parts_.state.wanted = std::make_shared<const Cluster>(cluster_of({1, 2}));
  restore();
  vote();
  EXPECT_THAT(after_silence(), HasSubstr("until node 2 has answered"));
}

TEST_F(GrowthCheckTest, ANodeWithCurrentPeersWaitsForThemEvenAtItsFirstStart) {
  options_.has_current_peers = true;
  restore();
  EXPECT_THAT(after_silence(), HasSubstr("until node 2 and node 3 have answered"));
}

TEST_F(GrowthCheckTest, AListedMemberThatTheLogLacksStopsANodeThatVotes) {
  options_.peers = {n(2)};
  found();
  claim(2, 9, false);
  EXPECT_FALSE(violations_.any()) << "a node that does not vote can catch up";
  claim(2, 9, true);
  EXPECT_THAT(violations_.first(), HasSubstr("node 2 is a member of this cluster"));
}

TEST_F(GrowthCheckTest, ANodeThatHoldsAllItsRoundsMayOnlyLag) {
  options_.peers = {n(2)};
  found();
  const std::vector<Entry> window = {entry(6), entry(7), entry(8), entry(9), entry(10)};
  (void)acceptor_.accept(c(1), r(6), EntryRun(window));
  claim(2, 50, true);
  EXPECT_FALSE(violations_.any());
}

TEST_F(GrowthCheckTest, AMemberThatIsNoFurtherProvesAnotherLog) {
  options_.peers = {n(2)};
  found();
  claim(2, 5, false);
  EXPECT_TRUE(violations_.any());
}

TEST_F(GrowthCheckTest, ARemovedNodeProvesAnotherLogOnlyIfItIsAMemberAfterItsRemoval) {
  options_.peers = {n(2)};
  parts_.state.wanted = std::make_shared<const Cluster>(cluster_of({1}));
  found({.members = {{{.id = n(1)}, kFirst}, {{.id = n(2)}, memory_of(2)}}, .policy = {}});
  MembersChange removal = change_to(cluster_of({1}), {});
  removal.wish = electorates_.wishes();
  ASSERT_TRUE(electorates_.change(removal, r(5)));  // It takes effect in round 11.
  electorates_.extend(r(20), parts_.state.wanted);
  parts_.apply_to(15);
  EXPECT_EQ(after_silence(), "") << "a list may name a node that is gone";
  claim(2, 9, true);
  EXPECT_FALSE(violations_.any());
  claim(2, 10, true);
  EXPECT_TRUE(violations_.any());
}

TEST_F(GrowthCheckTest, AnUnlistedCallerMustAnswerBeforeItStopsTheNode) {
  found();
  claim(9, 9, true);
  EXPECT_FALSE(violations_.any());
  EXPECT_TRUE(check_.has_open_claim(n(9)));
  answer(9, 9, true);
  EXPECT_THAT(violations_.first(), HasSubstr("node 9 is a member of this cluster"));
}

TEST_F(GrowthCheckTest, AClaimThatIsNeitherRepeatedNorProvenEnds) {
  found();
  claim(9, 9, true);
  parts_.pass(4 * options_.idle_interval);
  EXPECT_TRUE(check_.has_open_claim(n(9)));
  parts_.pass(Duration(1));
  EXPECT_FALSE(check_.has_open_claim(n(9))) << "a later member of that id could never fetch";
}

TEST_F(GrowthCheckTest, AClaimLastsWhileItsNodeBeatsEvenWithoutAState) {
  found();
  claim(9, 9, true);
  parts_.pass(3 * options_.idle_interval);
  PeerReport report;
  report.may_campaign = false;
  check_.on(n(9), report, true);
  parts_.pass(3 * options_.idle_interval);
  EXPECT_TRUE(check_.has_open_claim(n(9)));
}

TEST_F(GrowthCheckTest, NoEntriesAreFetchedOnTopOfAnotherHistory) {
  options_.peers = {n(2)};
  found();
  (void)check_.review();
  answer(2, 9, false, {placed(5, c(1), entry(77))});
  EXPECT_THAT(violations_.first(), HasSubstr("another entry in round 5"));
}

}  // namespace
}  // namespace synod::protocol::testing
