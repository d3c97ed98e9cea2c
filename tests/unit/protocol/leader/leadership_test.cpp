#include "protocol/leader/leadership.hpp"

#include <gtest/gtest.h>

#include "protocol/leader/canvass.hpp"
#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

using namespace std::chrono_literals;

// Node 1 of five.
class LeadershipTest : public ::testing::Test {
 protected:
  LeadershipTest() {
    electorates_.found(genesis_of({1, 2, 3, 4, 5}));
    electorates_.extend(r(10), nullptr);
    parts_.pass(5s);
  }
  const Leader& leader() {
    leadership_.update({});
    return leadership_.view();
  }
  void echo(std::uint64_t from, const PeerReport& report, Duration round_trip = 0s) {
    const auto sent_at = parts_.shared.now.after(-round_trip).microseconds();
    const Echo message{static_cast<std::uint64_t>(sent_at), report};
    peers_.hear(n(from), memory_of(from), message);
    peers_.on(n(from), message);
    leadership_.on(n(from), memory_of(from), report);
  }
  static PeerReport route(std::uint64_t via, std::uint32_t hops) {
    return {r(0), c(5, 2), c(5, 2), hops == 1 ? 500ms : 0ms, n(via), hops};
  }
  static PeerReport none(std::uint64_t applied = 0, CoordNum promised = {}) {
    return {r(applied), promised, {}, 0ms, {}, 0};
  }
  bool campaigns_after(Duration time) {
    leader();
    (void)canvass_.take_turn(electorates_.newest().get(), r(0));
    parts_.pass(time);
    return canvass_.take_turn(electorates_.newest().get(), r(0));
  }

  Parts parts_;
  Electorates electorates_;
  Peers peers_{parts_.shared, electorates_};
  Leadership leadership_{parts_.shared, peers_};
  Canvass canvass_{parts_.shared, peers_, leadership_};
};

TEST_F(LeadershipTest, ALeaderIsTrustedForAsLongAsItAsks) {
  EXPECT_FALSE(leader().is_known());
  leadership_.shown(c(5, 2), 400ms);
  leadership_.shown(c(5, 2), 100ms);  // It was overtaken.
  EXPECT_EQ(leader().since, parts_.shared.now);
  parts_.pass(399ms);
  EXPECT_EQ(leader().id(), n(2));
  parts_.pass(1ms);
  EXPECT_FALSE(leader().is_known());
}

TEST_F(LeadershipTest, TrustHasALimit) {
  leadership_.shown(c(5, 2), Duration::max());
  EXPECT_EQ(leadership_.trust(), 10s);
}

TEST_F(LeadershipTest, WhatAnEarlierLeaderSaidMayComeLate) {
  leadership_.shown(c(5, 2), 1s);
  leadership_.shown(c(4, 3), 1s);
  EXPECT_EQ(leader().id(), n(2));
}

TEST_F(LeadershipTest, ALeaderIsBelievedThatItResignedUnlessTheReportIsFromBeforeItsCampaign) {
  leadership_.shown(c(5, 2), 1s);
  echo(2, none(0, c(4, 3)));
  EXPECT_TRUE(leader().is_known());
  echo(2, none(0, c(5, 2)));
  EXPECT_FALSE(leader().is_known());
}

TEST_F(LeadershipTest, TakesTheShortestRouteThatDoesNotLeadBack) {
  echo(3, route(1, 2));
  echo(4, route(3, 3));
  EXPECT_FALSE(leader().is_known());
  echo(5, route(4, 2));
  EXPECT_EQ(leader().hops, 3u);
  parts_.pass(1ms);
  echo(4, route(2, 1));
  EXPECT_EQ(leader().via, n(4));
  parts_.pass(1s);
  EXPECT_FALSE(leader().is_known()) << "the echoes have stopped";
}

TEST_F(LeadershipTest, ReportsFromBeforeItLostTouchGiveNeitherARouteNorAQuorum) {
  leadership_.shown(c(5, 2), 100ms);
  leader();
  echo(3, route(2, 1));
  echo(4, none());
  echo(5, none());
  parts_.pass(100ms);
  EXPECT_FALSE(leader().is_known());
  EXPECT_FALSE(campaigns_after(400ms));
}

TEST_F(LeadershipTest, CampaignsOnlyIfAQuorumTrustsNoLeader) {
  echo(3, route(2, 1));
  echo(4, none());
  EXPECT_FALSE(campaigns_after(200ms));
  echo(5, route(3, 2));
  EXPECT_TRUE(campaigns_after(10ms));
}

TEST_F(LeadershipTest, NodesThatMayNotVoteMakeNoQuorum) {
  PeerReport full_disk = none();
  full_disk.may_vote = false;
  echo(3, none());
  echo(4, full_disk);
  EXPECT_FALSE(campaigns_after(400ms));
}

// RT-27: other nodes that look for a leader must not postpone this node's campaign.
TEST_F(LeadershipTest, TheCanvassOfAnotherNodeDoesNotRestartTheWait) {
  echo(3, none(7));
  echo(4, none(7));
  EXPECT_FALSE(campaigns_after(100ms));
  echo(3, none(7));
  echo(5, none());
  EXPECT_TRUE(campaigns_after(10ms));
}

TEST_F(LeadershipTest, NodesThatAreFurtherGoFirst) {
  echo(3, none(7));
  echo(4, none(7));
  EXPECT_FALSE(campaigns_after(100ms));
  EXPECT_TRUE(campaigns_after(10ms));
}

TEST_F(LeadershipTest, EveryMessageThatSaysHowFarAPeerIsFeedsItsRow) {
  const auto row_after = [this](const Message& message) {
    peers_.hear(n(2), memory_of(2), message);
    return peers_.status(parts_.shared.now).front();
  };
  EXPECT_EQ(row_after(ReadQuery{}).applied, std::nullopt);
  EXPECT_EQ(row_after(Beat{0, none(7), {}}).applied, r(7));
  EXPECT_EQ(row_after(ReadAnswer{0, r(10), r(8)}).applied, r(8));
  const PeerStatus row = row_after(Entries{0, r(1), {}, r(9), r(4), r(9)});
  EXPECT_EQ(row.applied, r(9));
  EXPECT_EQ(row.retained_from, r(4));
}

TEST_F(LeadershipTest, TheStatusShowsWhichWayEachLinkWorks) {
  echo(2, none(7), 3ms);
  echo(3, none(), -1s);  // Of a beat that this process cannot have sent.
  const std::vector<PeerStatus> peers = peers_.status(parts_.shared.now.after(20ms));
  ASSERT_EQ(peers.size(), 4u);
  EXPECT_EQ(peers[0].link, PeerLink::kUp);
  EXPECT_EQ(peers[0].applied, r(7));
  EXPECT_EQ(peers[0].round_trip, 3ms);
  EXPECT_EQ(peers[0].heard_ago, 20ms);
  EXPECT_EQ(peers[1].link, PeerLink::kIncomingOnly);
  EXPECT_EQ(peers[2].heard_ago, std::nullopt);
  EXPECT_EQ(peers_.status(parts_.shared.now.after(3s))[0].link, PeerLink::kDown);
}

// Found by a seed, in which the leader's own old echo counted against it.
TEST_F(LeadershipTest, AReportFromBeforeAnElectionDoesNotCountAgainstItsWinner) {
  leader();
  echo(2, none());
  echo(3, none());
  parts_.pass(10ms);
  echo(4, route(2, 1));
  EXPECT_FALSE(campaigns_after(200ms));
  echo(2, none());
  echo(3, none());
  EXPECT_TRUE(campaigns_after(200ms));
}

}  // namespace
}  // namespace synod::protocol::testing
