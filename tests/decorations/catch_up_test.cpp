#include <synod/decorations/catch_up.hpp>

#include <gtest/gtest.h>

#include "decorations/fake_context.hpp"

namespace synod::testing {
namespace {

// Node 1 has applied nothing. Node 2 is the nearest of its peers, node 5 the farthest.
class CatchUpTest : public ::testing::Test {
 protected:
  void event(const Event& event) { catch_up.on_event(context, event); }
  void pass(int milliseconds) {
    context.pass(std::chrono::milliseconds(milliseconds), {&catch_up});
  }
  PeerStatus& row(std::uint64_t peer) { return context.table.at(peer - 2); }
  void progress(std::uint64_t peer, std::uint64_t settled_to, std::uint64_t retained_from = 1) {
    row(peer).link = PeerLink::kUp;
    row(peer).round_trip = Duration(peer);
    row(peer).applied = RoundNum(settled_to);
    row(peer).retained_from = RoundNum(retained_from);
    event(PeerProgress{NodeId(peer), RoundNum(settled_to), RoundNum(retained_from)});
  }
  void gaps(std::initializer_list<std::pair<std::uint64_t, std::uint64_t>> ranges) {
    Gaps all;
    for (const auto& [first, last] : ranges) {
      all.gaps.push_back({context.time, RoundNum(first), RoundNum(last)});
    }
    event(all);
  }
  // The fetches since the last call, as "peer:first-last ".
  std::string asked() {
    pass(0);
    std::string text;
    for (const FetchRange& fetch : std::exchange(context.fetches, {})) {
      text += to_string(fetch.peer) + ":" + to_string(fetch.first) + "-" + to_string(fetch.last);
      text += " ";
    }
    return text;
  }

  FakeContext context{1, 5};
  CatchUp catch_up{CatchUp::Options{.range_rounds = 100, .in_flight_max = 3}};
};

TEST_F(CatchUpTest, ALowerLimitHoldsAlthoughMoreFetchesAreInFlight) {
  progress(2, 1000);
  progress(3, 1000);
  ASSERT_EQ(std::ranges::count(asked(), ':'), 2);
  catch_up.set_options({.range_rounds = 100, .in_flight_max = 1});
  progress(4, 1000);
  EXPECT_EQ(asked(), "");
}

TEST_F(CatchUpTest, LeavesTheLowestTwoRangesToTheNode) {
  progress(2, 200);
  EXPECT_EQ(asked(), "");
  EXPECT_EQ(catch_up.deadline(), Timestamp::max());
  progress(2, 230);
  EXPECT_EQ(asked(), "2:201-230 ");
}

TEST_F(CatchUpTest, FetchesDownwardsFromTheNearestPeersAtOnce) {
  for (std::uint64_t peer = 2; peer <= 5; ++peer) progress(peer, 1000);
  row(2).round_trip = Duration(9);
  EXPECT_EQ(asked(), "3:901-1000 4:801-900 5:701-800 ");
}

TEST_F(CatchUpTest, AsksEachPeerOnlyForWhatItHas) {
  progress(2, 550);
  progress(3, 1000, 951);
  progress(4, 1000);
  row(4).link = PeerLink::kIncomingOnly;
  EXPECT_EQ(asked(), "2:451-550 3:951-1000 ");
}

TEST_F(CatchUpTest, LooksOnlySoFarAhead) {
  progress(2, 1'000'000);
  EXPECT_EQ(asked(), "2:2301-2400 ");
}

TEST_F(CatchUpTest, AsksForFewerRoundsIfEntriesAreLarge) {
  Entry entry;
  for (int i = 0; i < 100'000; ++i) event(Committed{{RoundNum(1), {}, entry}});
  entry.payload = Payload::copy_of(std::string(100'000, 'x'));
  for (int i = 0; i < 50; ++i) event(Committed{{RoundNum(1), {}, entry}});
  progress(2, 100);
  EXPECT_EQ(asked(), "2:96-100 ");
}

TEST_F(CatchUpTest, AsksForTheRestOfAnAnswerThatWasCutShort) {
  gaps({{1, 1000}});
  progress(2, 1200);
  EXPECT_EQ(asked(), "2:901-1000 ");
  gaps({{1, 900}, {931, 1000}});
  progress(2, 1200);
  EXPECT_EQ(asked(), "2:931-1000 ");
}

TEST_F(CatchUpTest, AnAnswerToTheNodesOwnQuestionEndsNoRange) {
  progress(2, 1000);
  EXPECT_EQ(asked(), "2:901-1000 ");
  progress(2, 1000);
  EXPECT_EQ(asked(), "");
}

TEST_F(CatchUpTest, GivesTheRangeOfALatePeerToAnotherAndLeavesItOut) {
  progress(2, 300);
  progress(3, 300);
  EXPECT_EQ(asked(), "2:201-300 ");
  pass(500);
  EXPECT_EQ(asked(), "3:201-300 ");
}

TEST_F(CatchUpTest, AsksAPeerAgainAfterALossButNotAfterALateAnswer) {
  progress(2, 400);
  progress(3, 400);
  EXPECT_EQ(asked(), "2:301-400 3:201-300 ");
  pass(600);
  row(2).reached_ago = row(3).reached_ago = Duration::zero();
  progress(2, 400);
  EXPECT_EQ(asked(), "3:301-400 ");
}

TEST_F(CatchUpTest, DoesNotWaitForAPeerThatIsGoneOrHasDroppedTheRange) {
  for (std::uint64_t peer = 2; peer <= 4; ++peer) progress(peer, 300);
  EXPECT_EQ(asked(), "2:201-300 ");
  progress(2, 300, 301);
  EXPECT_EQ(asked(), "3:201-300 ");
  row(3).link = PeerLink::kDown;
  progress(4, 300);
  EXPECT_EQ(asked(), "4:201-300 ");
}

TEST_F(CatchUpTest, AsksTheLeaderOnlyWhileItIsIdle) {
  event(Directive{DirectiveKind::kAccept, NodeId(2), RoundNum(301), coord(1, 2), context.time});
  progress(2, 300);
  EXPECT_EQ(asked(), "");
  pass(500);
  progress(2, 300);
  EXPECT_EQ(asked(), "2:201-300 ");
}

TEST_F(CatchUpTest, WaitsForASnapshotAndGoesOnAboveIt) {
  context.view.snapshots.work = SnapshotWork::kFetching;
  progress(2, 5000);
  EXPECT_EQ(asked(), "");
  context.view.snapshots.work = SnapshotWork::kNone;
  context.view.applied = RoundNum(4750);
  progress(2, 5000);
  EXPECT_EQ(asked(), "2:4951-5000 ");
}

}  // namespace
}  // namespace synod::testing
