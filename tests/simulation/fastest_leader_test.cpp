// With ensure_leadership, the rate of appends returns after a leader has become slow, and the lead
// stays where a move would gain nothing (ADR 90).
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <synod/decorations/ensure_leadership.hpp>

#include "simulation/gray_cluster.hpp"

namespace synod::simulation {
namespace {

using namespace std::chrono_literals;
using ::testing::HasSubstr;
using ::testing::Not;

// It has a client at each node but the first, and has measured its healthy links.
class Watched : public GrayCluster {
 public:
  explicit Watched(SimulationOptions given = {}, const EnsureLeadership::Options& wishes = {})
      : Watched(std::move(given),
                [wishes](NodeId /*id*/) { return std::make_unique<EnsureLeadership>(wishes); }) {}
  Watched(SimulationOptions given, Factory factory)
      : GrayCluster(std::move(given), std::move(factory)) {
    for (std::uint64_t id = 2; id <= nodes.size(); ++id) add_client(id, 50ms);
    healthy = appends_in(10s);
  }

  std::uint64_t healthy = 0;  // Appends in ten seconds.
};

SimulationOptions cluster_of(std::uint64_t nodes, std::uint64_t seed = 1) {
  SimulationOptions options;
  options.nodes = nodes;
  options.seed = seed;
  return options;
}

void expect_the_rate_to_return(const std::function<void(GrayCluster&)>& slow_down_node_1) {
  for (const std::uint64_t nodes : {3, 5}) {
    SCOPED_TRACE(nodes);
    Watched cluster(cluster_of(nodes, nodes));
    slow_down_node_1(cluster);
    cluster.run(15s);
    EXPECT_GE(cluster.appends_in(10s), cluster.healthy * 9 / 10);
    EXPECT_EQ(cluster.elections(), 1U);
    EXPECT_THAT(cluster.warnings, HasSubstr("this node hands the lead to node "));
  }
}

TEST(FastestLeader, TheRateReturnsAfterTheLeadersLinksHaveBecomeSlow) {
  for (const Duration round_trip : {20ms, 200ms, 600ms}) {
    SCOPED_TRACE(round_trip.count());
    expect_the_rate_to_return([&](GrayCluster& cluster) { cluster.set_links_of(1, round_trip); });
  }
}

TEST(FastestLeader, TheRateReturnsIfTheLeadersLinksBlink) {
  expect_the_rate_to_return([](GrayCluster& cluster) { cluster.blink(1, 400ms, 1s); });
}

TEST(FastestLeader, TheRateReturnsIfTheLeadersLinksLoseMessages) {
  expect_the_rate_to_return([](GrayCluster& cluster) { cluster.set_links_of(1, 0ms, 0.2); });
}

TEST(FastestLeader, TheRateReturnsIfTheLeaderIsStarved) {
  for (const Duration period : {100ms, 600ms}) {
    SCOPED_TRACE(period.count());
    expect_the_rate_to_return(
        [&](GrayCluster& cluster) { cluster.starve(1, period * 95 / 100, period); });
  }
}

TEST(FastestLeader, TheRateReturnsAfterADelayOfAFewMilliseconds) {
  expect_the_rate_to_return([](GrayCluster& cluster) { cluster.set_links_of(1, 9ms); });
}

TEST(FastestLeader, AHeavyLoadDoesNotHideAStarvedLeader) {
  Watched cluster;
  for (int client = 0; client < 8; ++client) cluster.add_client(2, 0ms);
  cluster.run(2s);
  const std::uint64_t healthy = cluster.appends_in(1s);
  cluster.starve(1, 60ms, 100ms);
  cluster.run(13s);
  EXPECT_GE(cluster.appends_in(1s), healthy * 9 / 10);
  EXPECT_EQ(cluster.elections(), 1U);
}

// Below slow_write the leader stays, and the followers' votes must keep the rate up.
TEST(FastestLeader, TheRateHoldsWhateverTheLeadersDiskTakes) {
  for (const Duration delay : {20ms, 100ms, 200ms, 400ms}) {
    Watched cluster;
    cluster.set_disk(1, delay);
    cluster.run(15s);
    EXPECT_GE(cluster.appends_in(10s), cluster.healthy * 9 / 10) << delay.count();
  }
}

TEST(FastestLeader, TheLeadLeavesAFarRegionForTheMemberNearestToAQuorum) {
  Watched cluster;
  cluster.set_regions(/*far=*/1);
  cluster.run(15s);
  EXPECT_NE(cluster.leader(), 1U);
  cluster.run(2min);
  EXPECT_EQ(cluster.elections(), 1U);
  EXPECT_THAT(cluster.warnings, Not(HasSubstr("is slow")));
}

TEST(FastestLeader, APreferredLeaderStaysFarAwayButNotWhileItIsStarved) {
  GrayCluster cluster({}, [](NodeId /*id*/) {
    return std::make_unique<EnsureLeadership>(
        EnsureLeadership::Options{.priorities = {{NodeId(1), 1}}});
  });
  cluster.set_regions(/*far=*/1);
  cluster.add_client(2, 50ms);
  cluster.run(1min);
  EXPECT_EQ(cluster.elections(), 0U);
  cluster.starve(1, 570ms, 600ms);
  cluster.run(2min);
  EXPECT_NE(cluster.leader(), 1U);
  EXPECT_EQ(cluster.elections(), 1U);
  cluster.end_stalls();
  cluster.run(30s);
  EXPECT_EQ(cluster.leader(), 1U);
  EXPECT_THAT(cluster.warnings, HasSubstr("hands the lead to a preferred member, node 1"));
}

TEST(FastestLeader, TheLeadStaysAmongEqualMembers) {
  for (const Duration round_trip : {0ms, 80ms}) {
    Watched cluster(with_short_trust());
    for (const std::uint64_t id : {1, 2}) cluster.set_links_of(id, round_trip, 0.01);
    cluster.run(2min);
    EXPECT_EQ(cluster.elections(), 0U) << round_trip.count();
    EXPECT_EQ(cluster.warnings, "");
  }
}

TEST(FastestLeader, TheLeadStaysAfterSinglePauses) {
  for (const Duration pause : {200ms, 600ms}) {
    Watched cluster;
    cluster.starve(1, pause, 10s);
    cluster.run(1min);
    EXPECT_EQ(cluster.elections(), 0U) << pause.count();
    EXPECT_EQ(cluster.warnings, "");
  }
}

// The leader applies each entry first, so only its pauses fall between the followers' pauses.
TEST(FastestLeader, TheLeadStaysIfApplyIsSlowEverywhere) {
  for (const Duration between_appends : {10ms, 300ms, 1000ms, 2000ms}) {
    GrayCluster cluster(with_short_trust(),
                        [](NodeId /*id*/) { return std::make_unique<EnsureLeadership>(); });
    for (const auto& node : cluster.nodes) node->slow_apply(200ms);
    cluster.add_client(1, between_appends);
    cluster.run(10min);
    EXPECT_EQ(cluster.elections(), 0U) << between_appends.count() << cluster.warnings;
  }
}

TEST(FastestLeader, ADelayThatFollowsTheLeadMovesItOnlyOnce) {
  Watched cluster;
  cluster.repeat(80ms, 100ms, [&cluster](bool stalls) {
    for (const auto& node : cluster.nodes) node->resume();
    if (stalls && cluster.leader() != 0) cluster.node(cluster.leader()).pause();
  });
  cluster.run(5min);
  EXPECT_EQ(cluster.elections(), 1U);
}

TEST(FastestLeader, ASecondSlowLeaderIsReplacedToo) {
  Watched cluster(cluster_of(5));
  cluster.set_links_of(1, 200ms);
  cluster.run(20s);
  const std::uint64_t second = cluster.leader();
  cluster.set_links_of(second, 100ms);
  cluster.run(15s);
  EXPECT_NE(cluster.leader(), second);
  EXPECT_EQ(cluster.elections(), 2U);
}

TEST(FastestLeader, ASlowFollowerIsNamedUntilItIsFastAgain) {
  Watched cluster;
  cluster.set_links_of(3, 200ms);
  cluster.run(20s);
  EXPECT_THAT(cluster.warnings, HasSubstr("node 3 is slow: its answers take 20"));
  for (const auto& node : cluster.nodes) EXPECT_EQ(node->view().slow, std::vector{NodeId(3)});
  cluster.set_links_of(3, 0ms);
  cluster.run(20s);
  EXPECT_THAT(cluster.warnings, HasSubstr("a slow member is fast again: node 3"));
  EXPECT_EQ(cluster.node(1).view().slow, std::vector<NodeId>());
  cluster.set_disk(2, 300ms);
  cluster.run(20s);
  EXPECT_THAT(cluster.warnings, HasSubstr("node 2 is slow: its writes take "));
  EXPECT_THAT(cluster.warnings, Not(HasSubstr("node 1 is slow")));
  EXPECT_EQ(cluster.elections(), 0U);
}

// A node of release 0.3 has the decoration, but ignores its notes.
TEST(FastestLeader, AMemberThatAnswersNoProbeIsNeitherSlowNorFast) {
  struct Deaf final : Decoration {
    [[nodiscard]] std::string_view name() const override { return "ensure_leadership"; }
  };
  Watched cluster({}, [](NodeId id) -> std::unique_ptr<Decoration> {
    if (id == NodeId(3)) return std::make_unique<Deaf>();
    return std::make_unique<EnsureLeadership>();
  });
  cluster.set_link(1, 2, 200ms);
  cluster.run(1min);
  EXPECT_EQ(cluster.elections(), 0U);
  EXPECT_THAT(cluster.warnings, Not(HasSubstr("node 3")));
}

TEST(FastestLeader, NoProbeIsSentInAnIdleClusterOrWithoutAMargin) {
  const auto notes_in_a_minute = [](Duration margin, Duration idle_before) {
    GrayCluster cluster({}, [margin](NodeId /*id*/) {
      return std::make_unique<EnsureLeadership>(EnsureLeadership::Options{.margin = margin});
    });
    cluster.run(idle_before);
    int notes = 0;
    cluster.lose([&notes](NodeId /*from*/, NodeId /*to*/, const Message& message) {
      notes += std::holds_alternative<protocol::Note>(message) ? 1 : 0;
      return false;
    });
    cluster.run(1min);
    cluster.lose(nullptr);
    return notes;
  };
  EXPECT_GT(notes_in_a_minute(10ms, 0s), 0);
  EXPECT_EQ(notes_in_a_minute(10ms, 31s), 0);
  EXPECT_EQ(notes_in_a_minute(0ms, 0s), 0);
}

}  // namespace
}  // namespace synod::simulation
