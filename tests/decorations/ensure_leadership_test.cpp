#include <synod/decorations/ensure_leadership.hpp>

#include <gtest/gtest.h>

#include "simulation/scripted_cluster.hpp"

namespace synod::simulation {
namespace {

using namespace std::chrono_literals;

// Three nodes, of which node 1 leads. One client appends at whichever node leads.
class EnsureLeadershipTest : public ::testing::Test {
 protected:
  using Priorities = std::map<NodeId, int>;

  void found(const std::function<Priorities(NodeId)>& priorities_at) {
    cluster_.options.decorations = [priorities_at](NodeId node) {
      std::vector<std::unique_ptr<Decoration>> decorations;
      decorations.push_back(std::make_unique<EnsureLeadership>(
          EnsureLeadership::Options{.priorities = priorities_at(node)}));
      return decorations;
    };
    ASSERT_TRUE(cluster_.found());
    ASSERT_TRUE(cluster_.append_now(1));
    ASSERT_EQ(cluster_.leader(), 1u);
    cluster_.world.mandates_won = 0;
  }
  void found(const Priorities& priorities = {}) {
    found([priorities](NodeId) { return priorities; });
  }
  void work_for(Duration length) {
    for (Duration passed = 0ms; passed < length; passed += 50ms) {
      if (const std::uint64_t leader = cluster_.leader(); leader != 0) {
        cluster_.node(leader).append({.entry = {},
                                      .importance = Importance::kMaintainLeadership,
                                      .retry = do_not_retry(),
                                      .done = nullptr});
      }
      cluster_.run(50ms);
    }
  }
  void set_delay(std::uint64_t id, Duration delay) {
    cluster_.node(id).disk_faults().delay_min = delay;
    cluster_.node(id).disk_faults().delay_max = delay;
  }
  [[nodiscard]] std::uint64_t changes() const { return cluster_.world.mandates_won; }
  void TearDown() override { EXPECT_EQ(cluster_.violations(), ""); }

  ScriptedCluster cluster_{SimulationOptions{}};
};

TEST_F(EnsureLeadershipTest, AnIdleClusterKeepsItsLeaderForTenMinutes) {
  found();
  cluster_.run(10min);
  EXPECT_EQ(changes(), 0u);
}

TEST_F(EnsureLeadershipTest, ALeaderWithASlowDiskHandsOverWithinASecond) {
  found();
  work_for(2s);
  set_delay(1, 2s);
  work_for(1s);
  EXPECT_GT(cluster_.leader(), 1u);
  work_for(60s);
  EXPECT_EQ(changes(), 1u);
}

TEST_F(EnsureLeadershipTest, TheLeaderStaysIfAllDisksAreSlow) {
  found();
  work_for(2s);
  for (const std::uint64_t id : {1, 2, 3}) set_delay(id, 300ms);
  Duration slowest = 0ms;  // The time of a write varies with the writes that it waits for.
  for (int second = 0; second < 60; ++second) {
    work_for(1s);
    slowest = std::max(slowest, cluster_.node(1).view().write_time);
  }
  EXPECT_GE(slowest, 500ms);
  EXPECT_EQ(changes(), 0u);
}

// Node 2 is preferred, and its voter keeps it from campaigning.
TEST_F(EnsureLeadershipTest, ASuccessorThatCannotWinIsNamedLessAndLess) {
  struct Modest final : Voter {
    CandidateVote vote_on_candidate(const Candidacy& candidacy) override {
      return {candidacy.coord.proposer != NodeId(2), {}};
    }
  };
  cluster_.options.voter = [](NodeId) { return std::make_unique<Modest>(); };
  found({{NodeId(2), 1}});
  int resignations = 0;
  cluster_.world.watcher = [&](NodeId, const Event& event) {
    resignations += std::holds_alternative<MandateLost>(event) ? 1 : 0;
  };
  work_for(5min);
  EXPECT_GT(resignations, 0);
  EXPECT_LE(resignations, 12);
}

TEST_F(EnsureLeadershipTest, ThePreferredNodeLeadsAfterItsProbation) {
  found({{NodeId(2), 1}, {NodeId(3), 2}});
  work_for(4s);
  EXPECT_EQ(cluster_.leader(), 1u);
  work_for(20s);
  EXPECT_EQ(cluster_.leader(), 3u);
}

TEST_F(EnsureLeadershipTest, APreferredNodeWithASlowDiskDoesNotLead) {
  found({{NodeId(3), 1}});
  set_delay(3, 400ms);
  work_for(60s);
  EXPECT_EQ(changes(), 0u);
}

TEST_F(EnsureLeadershipTest, APreferredNodeThatDiesAsLeaderWaitsLongerEachTime) {
  found({{NodeId(3), 1}});
  int deaths = 0;
  for (int second = 0; second < 300; ++second) {
    work_for(1s);
    if (cluster_.leader() != 3) continue;
    ++deaths;
    cluster_.node(3).kill();
    cluster_.run(1s);
    cluster_.node(3).start();
  }
  EXPECT_EQ(deaths, 5);  // After 5, 10, 20, 40 and 80 seconds.
}

TEST_F(EnsureLeadershipTest, ListsThatContradictEachOtherMoveTheLeadLessAndLess) {
  found([](NodeId node) { return Priorities{{NodeId(node == NodeId(1) ? 2 : 1), 1}}; });
  cluster_.run(30min);
  const std::uint64_t before = changes();
  cluster_.run(30min);
  EXPECT_GT(before, 10u);
  EXPECT_LE(changes() - before, 15u);
}

}  // namespace
}  // namespace synod::simulation
