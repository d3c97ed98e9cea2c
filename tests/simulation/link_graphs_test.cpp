// H15: every graph of links. If any node reaches a quorum, all clients that are connected to it by
// some path are served, and leadership comes to rest.
#include <gtest/gtest.h>

#include <cstdio>

#include <synod/decorations/delegation.hpp>

#include "simulation/link_graph.hpp"
#include "simulation/scripted_cluster.hpp"

namespace synod::simulation {
namespace {

using namespace std::chrono_literals;

// Cuts the links under load, and returns the longest time that a connected client had to wait.
Duration longest_wait(const LinkGraph& graph, std::uint64_t seed) {
  SimulationOptions options;
  options.seed = seed;
  options.nodes = graph.size();
  options.decorations = [](NodeId) {
    std::vector<std::unique_ptr<Decoration>> decorations;
    decorations.push_back(std::make_unique<Delegation>());
    return decorations;
  };
  ScriptedCluster cluster(options);
  EXPECT_TRUE(cluster.found() && cluster.append_now(1));
  cluster.run(1ms * (seed % 250));
  std::vector<Timestamp> served_at(graph.size(), cluster.world.scheduler.now());
  std::vector<bool> waits(graph.size());
  for (unsigned from = 0; from < graph.size(); ++from) {
    for (unsigned to = 0; to < graph.size(); ++to) {
      cluster.world.network.cut(NodeId(from + 1), NodeId(to + 1), !graph.works(from, to));
    }
  }
  Duration longest = 0s;
  std::uint64_t mandates = 0;
  for (Duration passed = 0s; passed < 7s; passed += 100ms) {
    for (unsigned node = 0; node < graph.size(); ++node) {
      const Duration waited = cluster.world.scheduler.now().since(served_at[node]);
      if ((graph.connected() >> node & 1) != 0) longest = std::max(longest, waited);
      if (waits[node]) continue;
      waits[node] = true;
      cluster.append(cluster.node(node + 1), "x", 10s, [&, node](bool ok) {
        waits[node] = false;
        if (ok) served_at[node] = cluster.world.scheduler.now();
      });
    }
    if (passed == 3s) mandates = cluster.world.mandates_won;
    cluster.run(100ms);
  }
  EXPECT_EQ(cluster.world.mandates_won, mandates) << "leadership does not rest";
  EXPECT_EQ(cluster.violations(), "");
  return longest;
}

int play_graphs(unsigned size, bool directed, Duration wait_max) {
  const unsigned links = size * (size - 1) / (directed ? 1 : 2);
  int played = 0;
  Duration longest = 0s;
  for (unsigned bits = 0; bits < 1u << links; ++bits) {
    const LinkGraph graph(size, directed, bits);
    if (graph.connected() == 0) continue;
    SCOPED_TRACE("graph " + std::to_string(bits));
    const Duration wait = longest_wait(graph, bits + 1);
    EXPECT_LE(wait.count(), wait_max.count());
    longest = std::max(longest, wait);
    ++played;
  }
  std::printf("%d graphs; the longest wait was %d ms\n", played, static_cast<int>(longest / 1ms));
  return played;
}

TEST(LinkGraphs, ThreeNodesWithOneWayLinks) { EXPECT_EQ(play_graphs(3, true, 2s), 37); }
TEST(LinkGraphs, FiveNodes) { EXPECT_EQ(play_graphs(5, false, 3s), 998); }

}  // namespace
}  // namespace synod::simulation
