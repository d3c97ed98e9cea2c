// The start of a node that may rest.
#include <array>

#include "simulation/resting_cluster.hpp"

namespace synod::simulation {
namespace {

TEST(RestingStart, AFollowerNeedsTwoMessagesOnEachLinkAndWakesNoNode) {
  for (const std::uint64_t size : {3, 5}) {
    RestingCluster cluster(size);
    const CoordNum mandate = cluster.node(1).view().mandate;
    cluster.stop(3);
    cluster.count_kinds();
    cluster.restart(3);
    EXPECT_FALSE(cluster.wakes(1, 10s));
    EXPECT_TRUE(cluster.falls_silent());
    EXPECT_EQ(cluster.kinds, (Counts{{"beat", size - 1}, {"echo", size - 1}}));
    EXPECT_EQ(cluster.node(3).view().leader.coord, mandate);
    const std::string members = cluster.command<MemberControl>(1, "members");
    EXPECT_NE(members.find("3=,voter,up"), std::string::npos) << members;
    EXPECT_LT(cluster.time_of_append(3), 30ms);
  }
}

TEST(RestingStart, TheHostMayNoticeTheReturnLater) {
  RestingCluster cluster;
  cluster.stop(3);
  cluster.count_kinds();
  cluster.node(3).start();
  cluster.run(5s);
  cluster.report(3, Presence::kAnew);
  EXPECT_TRUE(cluster.falls_silent());
  EXPECT_EQ(cluster.kinds, (Counts{{"beat", 2}, {"echo", 2}}));
}

TEST(RestingStart, ASummaryDoesNotSpeakForALaterProcess) {
  RestingCluster cluster;
  cluster.stop(3);
  cluster.node(3).start();
  cluster.run(1s);
  cluster.node(3).kill();
  cluster.world.network.close_connections(NodeId(3), NodeId(3));
  cluster.run(1s);
  cluster.report(3, Presence::kAnew);
  EXPECT_TRUE(cluster.wakes(1, 5s));
}

TEST(RestingStart, TheLeaderTakesANewNumberWithoutABeat) {
  RestingCluster cluster;
  const CoordNum mandate = cluster.node(1).view().mandate;
  cluster.stop(1);
  cluster.count_kinds();
  cluster.restart(1);
  EXPECT_TRUE(cluster.run_until(200ms, [&] { return cluster.node(1).view().mandate > mandate; }));
  EXPECT_TRUE(cluster.falls_silent());
  const Counts expected = {{"beat", 2},      {"echo", 2},       {"prepare", 2},
                           {"promise", 2},   {"vote-query", 2}, {"vote-reminder", 2},
                           {"propose", 4},   {"acceptance", 2}, {"vote-report", 2},
                           {"membership", 4}};
  EXPECT_EQ(cluster.kinds, expected);
  EXPECT_EQ(cluster.node(2).view().leader.coord, cluster.node(1).view().mandate);
}

TEST(RestingStart, ALeaderThatWasReplacedFollows) {
  RestingCluster cluster;
  cluster.miss_an_append(1);
  const std::uint64_t leader = cluster.leader();
  const CoordNum mandate = cluster.node(leader).view().mandate;
  cluster.restart(1);
  EXPECT_FALSE(cluster.wakes(leader, 10s)) << "The node catches up by itself.";
  EXPECT_TRUE(cluster.falls_silent());
  EXPECT_EQ(cluster.node(1).view().leader.coord, mandate);
  EXPECT_EQ(cluster.node(1).applied(), cluster.node(2).applied());
}

TEST(RestingStart, ANodeThatIsALittleBehindAnswersAReadAfterOneRoundTrip) {
  RestingCluster cluster;
  cluster.miss_an_append(3);
  cluster.world.network.set_conditions({.delay_min = 20ms, .delay_mean = 0ms});
  cluster.world.network.gather_for(1ms);  // As in a bundle.
  cluster.restart(3);
  cluster.count_kinds();
  ASSERT_TRUE(cluster.run_until(1s, [&] { return cluster.node(3).ready(); }));
  EXPECT_EQ(cluster.kinds, Counts()) << "The summary waits for the read.";
  EXPECT_LT(cluster.time_of_read(3), 60ms);
  EXPECT_FALSE(cluster.wakes(1, 10s));
  EXPECT_TRUE(cluster.falls_silent());
  const Counts expected = {
      {"beat", 4}, {"echo", 2}, {"entries", 2}, {"read-query", 2}, {"read-answer", 2}};
  EXPECT_EQ(cluster.kinds, expected);
}

// Meanwhile its machine starts the other groups.
TEST(RestingStart, ANodeThatHasCaughtUpWritesAndTellsThatLater) {
  for (const std::uint64_t id : {1, 3}) {
    RestingCluster cluster;
    cluster.miss_an_append(id);
    cluster.count_kinds();
    ASSERT_TRUE(cluster.restart_and_catch_up(id));
    const std::uint64_t syncs = cluster.node(id).syncs();
    cluster.run(1500ms);
    EXPECT_EQ(cluster.node(id).syncs(), syncs) << id;
    EXPECT_EQ(cluster.kinds["beat"], 2u) << id;
    EXPECT_FALSE(cluster.wakes(2, 10s));
    EXPECT_EQ(cluster.kinds["beat"], 4u) << id;
    EXPECT_EQ(cluster.node(id).view().durably_applied, cluster.node(2).applied());
    EXPECT_TRUE(cluster.falls_silent());
  }
}

TEST(RestingStart, ANodeThatWakesSendsItsLastSummaryAtOnce) {
  RestingCluster cluster;
  cluster.miss_an_append(3);
  ASSERT_TRUE(cluster.restart_and_catch_up(3));
  cluster.count_kinds();
  EXPECT_LT(cluster.time_of_read(3), 30ms);
  EXPECT_EQ(cluster.kinds["beat"], 2u);
  ASSERT_TRUE(cluster.falls_silent());
  const std::uint64_t beats = std::exchange(cluster.kinds["beat"], 0);
  EXPECT_LT(cluster.time_of_read(3), 30ms);
  ASSERT_TRUE(cluster.falls_silent());
  EXPECT_EQ(beats, cluster.kinds["beat"] + 2)
      << "Only the summary comes on top of any read's beats.";
}

// Only the node that starts sees a slow echo, and stretches its time-outs.
TEST(RestingStart, TheLastSummaryIsInTimeOnSlowLinks) {
  RestingCluster cluster;
  cluster.miss_an_append(3);
  cluster.world.network.set_conditions({.delay_min = 100ms, .delay_mean = 0ms});
  cluster.world.network.gather_for(1ms);
  ASSERT_TRUE(cluster.restart_and_catch_up(3));
  EXPECT_FALSE(cluster.wakes(1, 20s));
}

TEST(RestingStart, ANodeThatDiesBeforeItWritesWhatItMissedCatchesUpAgain) {
  RestingCluster cluster;
  cluster.miss_an_append(3);
  ASSERT_TRUE(cluster.restart_and_catch_up(3));
  cluster.run(2500ms);
  cluster.stop(3);
  // The links keep the order. After an echo that overtakes the entries, the node would fetch them.
  cluster.world.network.set_conditions({.delay_mean = 0ms});
  cluster.count_kinds();
  ASSERT_TRUE(cluster.restart_and_catch_up(3));
  EXPECT_EQ(cluster.kinds["entries"], 2u);
  EXPECT_TRUE(cluster.falls_silent());
}

TEST(RestingStart, ANodeThatIsFurtherBehindGetsEachEntryOnce) {
  RestingCluster cluster;
  cluster.stop(3);
  for (int append = 0; append < 100; ++append) ASSERT_TRUE(cluster.count_at(1));
  ASSERT_TRUE(cluster.falls_silent());
  cluster.count_kinds();
  cluster.restart(3);
  EXPECT_TRUE(cluster.falls_silent());
  EXPECT_EQ(cluster.kinds, (Counts{{"beat", 4}, {"echo", 2}, {"fetch", 1}, {"entries", 1}}));
}

// Only the leader has seen the vote, and the later summary no longer shows the loss.
TEST(RestingStart, ARollbackIsFoundAlsoIfTheLeaderMissesTheFirstSummary) {
  for (const bool misses : {false, true}) {
    RestingCluster cluster;
    const SimulatedNode::OwnVolume volume = cluster.node(3).volume();
    const Incarnation before = cluster.node(3).memory();
    ASSERT_TRUE(cluster.count_at(1));
    ASSERT_TRUE(cluster.falls_silent());
    cluster.stop(3);
    cluster.node(3).need_doubt(true);
    cluster.node(3).need_doubt(false);  // The operator does not know of the rollback.
    cluster.world.checker.on_rolled_back(NodeId(3));
    cluster.node(3).roll_back(volume);
    bool is_lost = misses;
    cluster.lose([&is_lost](NodeId from, NodeId to, const Message& /*message*/) {
      return from == NodeId(3) && to == NodeId(1) && std::exchange(is_lost, false);
    });
    cluster.restart(3);
    EXPECT_TRUE(cluster.falls_silent());
    EXPECT_NE(cluster.node(3).memory(), before) << misses;
  }
}

TEST(RestingStart, AMemberThatDoesNotCatchUpIsCalled) {
  RestingCluster cluster;
  cluster.miss_an_append(3);
  cluster.lose([](NodeId from, NodeId /*to*/, const Message& message) {
    if (std::holds_alternative<protocol::Entries>(message)) return true;
    const auto* const beat = std::get_if<protocol::Beat>(&message);
    return from == NodeId(3) && (beat == nullptr || beat->unheard.empty());
  });
  cluster.restart(3);
  EXPECT_TRUE(cluster.wakes(1, 5s));
  cluster.lose(nullptr);
  EXPECT_TRUE(cluster.falls_silent());
  EXPECT_EQ(cluster.node(3).applied(), cluster.node(1).applied());
}

TEST(RestingStart, AllMembersMayStartInAnyOrder) {
  for (const auto& order :
       {std::array{1u, 2u, 3u}, std::array{3u, 1u, 2u}, std::array{2u, 3u, 1u}}) {
    RestingCluster cluster;
    for (const std::uint64_t id : order) cluster.node(id).kill();
    cluster.count_kinds();
    for (const std::uint64_t id : order) {
      cluster.node(id).start();
      cluster.run(700ms);
    }
    EXPECT_EQ(cluster.leader(), 1u);
    EXPECT_TRUE(cluster.falls_silent());
    EXPECT_LE(cluster.kinds["beat"], 6u) << "the summaries";
  }
}

TEST(RestingStart, ASingleMemberLeadsAtOnce) {
  RestingCluster cluster(1);
  cluster.node(1).kill();
  cluster.node(1).start();
  EXPECT_TRUE(cluster.run_until(200ms, [&] { return cluster.leader() == 1; }));
}

// The trust of node 2 has run out during its rest.
TEST(RestingStart, TheEchoOfASummaryIsNoPreVote) {
  RestingCluster cluster;
  const CoordNum mandate = cluster.node(1).view().mandate;
  cluster.stop(2);
  cluster.world.network.cut(NodeId(1), NodeId(2));
  cluster.world.network.cut(NodeId(2), NodeId(1));
  cluster.restart(2);
  EXPECT_FALSE(cluster.run_until(10s, [&] { return cluster.node(3).view().promised > mandate; }));
}

TEST(RestingStart, ADeadLeaderIsReplacedAsSoonAsEver) {
  RestingCluster cluster;
  cluster.stop(1);
  cluster.stop(3);
  cluster.restart(3);
  EXPECT_TRUE(cluster.run_until(600ms, [&] { return cluster.leader() != 0; }));
}

TEST(RestingStart, AnAppendDoesNotWaitForALeaderThatStaysDown) {
  RestingCluster cluster;
  for (const std::uint64_t id : {1, 2, 3}) cluster.node(id).kill();
  for (const std::uint64_t id : {2, 3}) cluster.node(id).start();
  cluster.run(500ms);
  EXPECT_LT(cluster.time_of_append(3), 200ms);
}

}  // namespace
}  // namespace synod::simulation
