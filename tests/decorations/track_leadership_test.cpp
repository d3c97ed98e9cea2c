#include <synod/decorations/track_leadership.hpp>

#include <gtest/gtest.h>

#include "decorations/fake_context.hpp"
#include "decorations/steady_cluster.hpp"

namespace synod::testing {
namespace {

class TrackLeadershipTest : public ::testing::Test {
 protected:
  TrackLeadershipTest() { leadership.on_start(context); }
  void see(const Event& event) { leadership.on_event(context, event); }

  FakeContext context{1};
  TrackLeadership leadership;
};

TEST_F(TrackLeadershipTest, ACandidateIsALeaderOnlyInTheLaxSense) {
  see(led_by(2, 5));
  see(Directive{DirectiveKind::kPrepare, NodeId(3), RoundNum(1), coord(6, 3), context.time});
  EXPECT_EQ(leadership.leader(), NodeId(2));
  EXPECT_EQ(leadership.lax_leader(), NodeId(3));
  see(led_by(3, 6));
  see(LeaderChanged{});
  EXPECT_EQ(leadership.lax_leader(), std::nullopt);
}

TEST_F(TrackLeadershipTest, KnowsWhetherThisNodeLeads) {
  EXPECT_FALSE(leadership.leading());
  see(led_by(1, 7, 0));
  EXPECT_TRUE(leadership.leading());
  see(led_by(2, 8));
  EXPECT_FALSE(leadership.leading());
}

TEST_F(TrackLeadershipTest, TellsOfAnotherLeaderButNotOfAnotherRouteOrNumber) {
  std::vector<std::uint64_t> told;
  leadership.subscribe([&told](std::optional<NodeId> leader) {
    told.push_back(leader.value_or(NodeId(0)).value());
  });
  see(led_by(2, 5));
  see(led_by(2, 6, 2, 3));
  see(led_by(3, 7));
  see(LeaderChanged{});
  EXPECT_EQ(told, (std::vector<std::uint64_t>{2, 3, 0}));
}

TEST_F(TrackLeadershipTest, EachViewHasItsOwnRoundsAndTimes) {
  EXPECT_FALSE(leadership.lax().has_value());
  context.table[0].heard_ago = Duration(20);
  context.table[1].heard_ago = Duration(30);
  see(LeaderChanged{{coord(5, 2), Timestamp(100), NodeId(3), 2}});
  EXPECT_FALSE(leadership.strict().value().rounds.has_value());
  see(Committed{{RoundNum(3), coord(4, 1), Entry()}});
  see(Committed{{RoundNum(7), coord(5, 2), Entry()}});
  see(Committed{{RoundNum(4), coord(5, 2), Entry()}});
  see(Directive{DirectiveKind::kPrepare, NodeId(3), RoundNum(8), coord(6, 3), Timestamp(200)});
  const TrackLeadership::View strict = leadership.strict().value();
  EXPECT_EQ(strict.rounds, (RoundRange{RoundNum(4), RoundNum(7)}));
  EXPECT_EQ(strict.since, Timestamp(100));
  EXPECT_EQ(strict.heard_ago, Duration(20));
  const TrackLeadership::View lax = leadership.lax().value();
  EXPECT_EQ(lax.rounds, (RoundRange{RoundNum(8), RoundNum(8)}));
  EXPECT_EQ(lax.since, Timestamp(200));
  EXPECT_EQ(lax.heard_ago, Duration(30));
  see(led_by(3, 6));
  EXPECT_EQ(leadership.strict().value().rounds, lax.rounds);
}

TEST(TrackLeadershipClusterTest, ShowsAnIdleLeaderThenItsSilenceThenItsSuccessor) {
  using std::chrono::milliseconds;
  simulation::SteadyCluster cluster;
  cluster.decorate<TrackLeadership>();
  ASSERT_TRUE(cluster.begin());
  const TrackLeadership& third = cluster.decoration<TrackLeadership>(3);
  cluster.run(milliseconds(10'000));
  const RoundNum last = cluster.node(1).view().applied;
  const TrackLeadership::View idle = third.strict().value();
  EXPECT_EQ(idle.coord, cluster.node(1).view().mandate);
  EXPECT_EQ(idle.rounds, (RoundRange{cluster.node(1).view().mandate_from, last}));
  EXPECT_LE(idle.heard_ago.value(), milliseconds(250));
  EXPECT_EQ(cluster.decoration<TrackLeadership>(1).strict().value().heard_ago, Duration::zero());

  cluster.isolate(1);
  const Timestamp cut_at = cluster.node(3).local_now();
  cluster.run(milliseconds(400));
  EXPECT_EQ(third.strict().value().heard_ago, *idle.heard_ago + milliseconds(400));
  ASSERT_TRUE(cluster.step_until([&] { return third.leader() > NodeId(1); }));
  EXPECT_GT(third.strict().value().since, cut_at);
  EXPECT_EQ(third.strict().value().rounds.value().first, last.next());
}

}  // namespace
}  // namespace synod::testing
