// H15 among nodes that rest: links fail while lone appends keep waking the leader.
#include <gtest/gtest.h>

#include "simulation/link_graph.hpp"
#include "simulation/resting_cluster.hpp"

namespace synod::simulation {
namespace {

// Node 1 gets an append after each `pause`, for good.
void trickle(RestingCluster& cluster, Duration pause) {
  cluster.count_later(1, [](bool /*ok*/) {});
  cluster.world.scheduler.at(cluster.now().after(pause),
                             [&cluster, pause] { trickle(cluster, pause); });
}

// The hosts hear each other only where both directions work.
void set_links(RestingCluster& cluster, const LinkGraph& graph) {
  for (unsigned from = 0; from < graph.size(); ++from) {
    for (unsigned to = 0; to < graph.size(); ++to) {
      if (from == to) continue;
      cluster.world.network.cut(NodeId(from + 1), NodeId(to + 1), !graph.works(from, to));
      const bool talks = graph.works(from, to) && graph.works(to, from);
      cluster.node(from + 1).see(NodeId(to + 1), talks ? Presence::kHeard : Presence::kUnheard);
    }
  }
}

constexpr unsigned kAllLinks = 0b111111;
constexpr unsigned kLinkFrom2To1 = 0b000100;

// The parameter is the pause between the appends, in milliseconds.
class RestingLinks : public ::testing::TestWithParam<int> {
 protected:
  [[nodiscard]] static Duration pause() { return GetParam() * 1ms; }
};

TEST_P(RestingLinks, EveryConnectedNodeIsServed) {
  for (unsigned links = 0; links <= kAllLinks; ++links) {
    const LinkGraph graph(3, true, links);
    for (unsigned node = 0; node < graph.size(); ++node) {
      if ((graph.connected() >> node & 1) == 0) continue;
      SCOPED_TRACE("links " + std::to_string(links) + ", node " + std::to_string(node + 1));
      RestingCluster cluster;
      trickle(cluster, pause());
      set_links(cluster, graph);
      EXPECT_LT(cluster.time_of_append(node + 1), 3s);
      EXPECT_LT(cluster.time_of_read(node + 1), 3s);
    }
  }
}

TEST_P(RestingLinks, ADetourLastsAsLongAsTheCutAndKeepsTheLeader) {
  RestingCluster cluster;
  const CoordNum mandate = cluster.node(1).view().mandate;
  const auto is_direct = [&] { return cluster.node(2).view().leader.hops == 1; };
  trickle(cluster, pause());
  set_links(cluster, LinkGraph(3, true, kAllLinks & ~kLinkFrom2To1));
  ASSERT_TRUE(cluster.count_at(2));
  EXPECT_FALSE(cluster.run_until(5s, is_direct));
  set_links(cluster, LinkGraph(3, true, kAllLinks));
  EXPECT_TRUE(cluster.run_until(300ms, is_direct));
  EXPECT_TRUE(cluster.run_until(2s, [&] { return cluster.rests(2); }));
  EXPECT_EQ(cluster.node(1).view().mandate, mandate);
}

TEST_P(RestingLinks, AWrongReportOfTheHostCausesNoDetour) {
  RestingCluster cluster;
  trickle(cluster, pause());
  cluster.node(2).see(NodeId(1), Presence::kUnheard);
  EXPECT_FALSE(cluster.run_until(5s, [&] { return cluster.node(2).view().leader.hops != 1; }));
  EXPECT_LT(cluster.time_of_append(2), 30ms);
}

TEST(RestingIsolation, TimeOutsShrinkAgainWhileTheHostHearsNoMember) {
  RestingCluster cluster;
  cluster.stretch_time_outs();
  for (const std::uint64_t other : {2, 3}) cluster.cut(1, other);
  cluster.count_later(1, [](bool /*ok*/) {});
  cluster.run(30s);
  cluster.node(2).crash();
  cluster.node(3).crash();
  cluster.count_kinds();
  cluster.run(10s);
  EXPECT_EQ(cluster.kinds["beat"], 2 * 10s / 250ms);
}

INSTANTIATE_TEST_SUITE_P(Pauses, RestingLinks, ::testing::Values(50, 300, 900, 1500));

}  // namespace
}  // namespace synod::simulation
