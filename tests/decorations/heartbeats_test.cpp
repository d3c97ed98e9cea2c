#include <synod/decorations/heartbeats.hpp>

#include <set>
#include <stdexcept>

#include <gtest/gtest.h>

#include "decorations/fake_context.hpp"
#include "decorations/steady_cluster.hpp"

namespace synod::testing {
namespace {

using namespace std::chrono_literals;

class HeartbeatsTest : public ::testing::Test {
 protected:
  void start(std::uint64_t leader) {
    heartbeats = std::make_unique<Heartbeats>(options);
    heartbeats->on_start(context);
    follow(leader);
  }
  // 0: no node.
  void follow(std::uint64_t leader) {
    const LeaderChanged change = leader == 0 ? LeaderChanged{} : led_by(leader, 3, leader != 1);
    context.view.leader = change.leader;
    heartbeats->on_event(context, change);
  }
  void pass(Duration time) { context.pass(time, {heartbeats.get()}); }
  void fail_the_last() { context.appends.back().done(absl::UnavailableError("lost")); }
  void is_asked_at(std::uint64_t applied) {
    Bytes note;
    ByteWriter(note).u64(applied);
    heartbeats->on_message(context, NodeId(2), note);
  }

  FakeContext context{1};
  Heartbeats::Options options{.interval = 1000ms, .leader_interval = 400ms, .jitter_percent = 0};
  std::unique_ptr<Heartbeats> heartbeats;
};

TEST_F(HeartbeatsTest, ANewIntervalHoldsAtOnce) {
  start(1);
  heartbeats->set_options({.leader_interval = 100ms, .jitter_percent = 0});
  pass(100ms);
  EXPECT_EQ(context.appends.size(), 1u);
}

TEST_F(HeartbeatsTest, TheLeaderAppendsANoopExactlyOneIntervalAfterTheLastEntry) {
  start(1);
  for (int i = 0; i < 20; ++i) {
    pass(300ms);
    heartbeats->on_event(context, Applied{{RoundNum(1), {}, {}}, std::nullopt, 1});
  }
  pass(400ms - 1us);
  EXPECT_TRUE(context.appends.empty());
  pass(1us);
  ASSERT_EQ(context.appends.size(), 1u);
  EXPECT_EQ(context.appends[0].entry.kind, EntryKind::kNoop);
  EXPECT_EQ(context.appends[0].importance, Importance::kMaintainLeadership);
  EXPECT_TRUE(context.sent.empty());
}

TEST_F(HeartbeatsTest, AnotherNodeAsksTheLeaderAtItsOwnInterval) {
  start(3);
  pass(1000ms - 1us);
  EXPECT_TRUE(context.sent.empty());
  pass(2000ms + 1us);
  ASSERT_EQ(context.sent.size(), 3u);
  EXPECT_EQ(context.sent[0].to, std::vector{NodeId(3)});
  EXPECT_TRUE(context.appends.empty());
}

TEST_F(HeartbeatsTest, OneIsUnderWayAtMost) {
  start(1);
  pass(60s);
  is_asked_at(0);
  ASSERT_EQ(context.appends.size(), 1u);
  fail_the_last();
  pass(400ms - 1us);
  EXPECT_EQ(context.appends.size(), 1u);
  pass(1us);
  EXPECT_EQ(context.appends.size(), 2u);
}

TEST_F(HeartbeatsTest, JitterOnlyShortensASilence) {
  options.jitter_percent = 25;
  start(1);
  std::set<Duration> silences;
  for (std::size_t i = 1; i <= 200; ++i) {
    const Duration silence = heartbeats->deadline().since(context.time);
    silences.insert(silence);
    pass(silence);
    ASSERT_EQ(context.appends.size(), i);
    fail_the_last();
  }
  EXPECT_GE(*silences.begin(), 300ms);
  EXPECT_LE(*silences.rbegin(), 400ms);
  EXPECT_GT(silences.size(), 100u);
}

TEST_F(HeartbeatsTest, ChangesOfLeaderDoNotProlongASilence) {
  start(2);
  for (std::uint64_t i = 0; i < 10; ++i) {
    follow(2 + i % 2);
    pass(100ms);
  }
  EXPECT_EQ(context.sent.size(), 1u);
}

TEST_F(HeartbeatsTest, WaitsForALeader) {
  start(0);
  pass(60s);
  EXPECT_TRUE(context.sent.empty());
  EXPECT_TRUE(context.appends.empty());
  follow(2);
  pass(0s);
  EXPECT_EQ(context.sent.size(), 1u);
}

TEST_F(HeartbeatsTest, OnlyTheLeaderAnswersAndOnlyANodeThatLacksNothing) {
  context.view.applied = RoundNum(7);
  start(3);
  is_asked_at(7);
  follow(1);
  is_asked_at(6);
  heartbeats->on_message(context, NodeId(2), Bytes(9, std::byte{1}));
  EXPECT_TRUE(context.appends.empty());
  is_asked_at(7);
  EXPECT_EQ(context.appends.size(), 1u);
}

TEST_F(HeartbeatsTest, AFactoryThatThrowsGivesANoop) {
  options.make_entry = []() -> Entry { throw std::runtime_error("no entry"); };
  start(1);
  pass(400ms);
  ASSERT_EQ(context.appends.size(), 1u);
  EXPECT_EQ(context.appends[0].entry.kind, EntryKind::kNoop);
}

class HeartbeatsClusterTest : public ::testing::Test {
 protected:
  // Node 1 leads.
  void start() {
    cluster.decorate<Heartbeats>(options);
    ASSERT_TRUE(cluster.begin());
  }

  Heartbeats::Options options{.jitter_percent = 0};
  simulation::SteadyCluster cluster;
};

TEST_F(HeartbeatsClusterTest, AnIdleNodeFindsThatItsDiskIsBroken) {
  start();
  cluster.run(1s);
  cluster.node(3).disk_faults().sync_errors = kForGood;
  const auto has_stopped = [this] { return !cluster.node(3).stopped().ok(); };
  EXPECT_FALSE(cluster.step_until(has_stopped, options.leader_interval - 2s));
  EXPECT_TRUE(cluster.step_until(has_stopped, 2s));
}

TEST_F(HeartbeatsClusterTest, TheUsersEntriesReachTheStateOnceForAllThatAsk) {
  options.leader_interval = 0s;
  options.interval = 1s;
  options.make_entry = [] { return Entry{.id = {}, .kind = EntryKind::kState, .payload = {}}; };
  start();
  const CoordNum mandate = cluster.node(1).view().mandate;
  cluster.run(500ms);
  const std::size_t before = cluster.items(3).size();
  cluster.run(10s);
  EXPECT_EQ(cluster.items(3).size(), before + 10);
  EXPECT_EQ(cluster.node(1).view().mandate, mandate);
}

// The journal runs on simulated disks, which count their syncs.
TEST(HeartbeatsAtRestTest, EachNodeSyncsAtMostOnceAMinute) {
  simulation::SimulationOptions options;
  options.decorations = [](NodeId) {
    std::vector<std::unique_ptr<Decoration>> decorations;
    decorations.push_back(std::make_unique<Heartbeats>());
    return decorations;
  };
  simulation::ScriptedCluster cluster(options);
  ASSERT_TRUE(cluster.found());
  ASSERT_TRUE(cluster.append_now(1));
  cluster.run(10s);
  const RoundNum applied = cluster.node(1).view().applied;
  std::vector<std::uint64_t> before;
  for (const auto& node : cluster.nodes) before.push_back(node->disk().syncs());
  cluster.run(60min);
  const std::uint64_t heartbeats = cluster.node(1).view().applied.above(applied);
  EXPECT_GE(heartbeats, 12u);
  for (std::size_t i = 0; i < before.size(); ++i) {
    const std::uint64_t syncs = cluster.nodes[i]->disk().syncs() - before[i];
    std::cout << "node " << i + 1 << ": " << syncs << " syncs, " << heartbeats << " heartbeats\n";
    EXPECT_GE(syncs, heartbeats);
    EXPECT_LE(syncs, 60u);
  }
  EXPECT_EQ(cluster.violations(), "");
}

}  // namespace
}  // namespace synod::testing
