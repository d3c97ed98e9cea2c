// Whole nodes: replica, runner and decorations in the simulator.
#include <gtest/gtest.h>
#include <synod/decorations/catch_up.hpp>
#include <synod/decorations/delegation.hpp>
#include <synod/decorations/heartbeats.hpp>
#include <synod/decorations/track_leadership.hpp>

#include "decorations/steady_cluster.hpp"

namespace synod::testing {
namespace {

using simulation::SteadyCluster;
using std::chrono::milliseconds;
using std::chrono::seconds;

class DecoratedClusterTest : public ::testing::Test {
 protected:
  // All run and vote, and node 1 leads.
  void start() {
    cluster.decorate<TrackLeadership>();
    cluster.decorate<Heartbeats>();
    cluster.decorate<CatchUp>(catch_up_options);
    cluster.decorate<Delegation>();
    ASSERT_TRUE(cluster.begin());
    cluster.run(milliseconds(10));
  }
  std::ptrdiff_t times_applied(std::uint64_t id, EntryId entry) const {
    return std::ranges::count(cluster.items(id), entry, &simulation::ListState::Item::id);
  }

  CatchUp::Options catch_up_options;
  SteadyCluster cluster;
};

TEST_F(DecoratedClusterTest, AppendsAtEveryNodeAndTheLeaderStays) {
  start();
  const CoordNum mandate = cluster.node(1).view().mandate;
  std::vector<std::shared_ptr<SteadyCluster::Asked>> results;
  for (int round = 0; round < 100; ++round) {
    for (std::uint64_t id = 1; id <= 3; ++id) {
      results.push_back(cluster.ask(id));
    }
    cluster.run(milliseconds(2));
  }
  for (const auto& result : results) {
    ASSERT_TRUE(cluster.settle(*result));
  }
  EXPECT_TRUE(cluster.leads_alone(1));
  EXPECT_EQ(cluster.node(1).view().mandate, mandate);
  EXPECT_EQ(cluster.decoration<TrackLeadership>(2).leader(), NodeId(1));
  EXPECT_TRUE(cluster.agree());
  EXPECT_EQ(cluster.items(1).size(), 301u);
}

TEST_F(DecoratedClusterTest, ADelegatedAppendIsAppliedWhereItWasAskedWhenItEnds) {
  start();
  const auto result = cluster.ask(3);
  ASSERT_TRUE(cluster.settle(*result));
  EXPECT_EQ(cluster.items(3).back().id, result->id);
  // Once for its row, which it opens first.
  EXPECT_EQ(cluster.decoration<Delegation>(3).stats().forwarded, 2u);
  EXPECT_EQ(cluster.decoration<Delegation>(1).stats().served, 2u);
}

TEST_F(DecoratedClusterTest, TheLeaderFallsAndTheOthersGoOnWithinTwoSeconds) {
  start();
  cluster.node(1).crash();
  const Timestamp before = cluster.now();
  const auto second = cluster.ask(2);
  const auto third = cluster.ask(3);
  EXPECT_TRUE(cluster.settle(*second));
  EXPECT_TRUE(cluster.settle(*third));
  EXPECT_LT(cluster.now().since(before), seconds(2));
  cluster.node(1).start();
  EXPECT_TRUE(cluster.step_until([this] { return cluster.items(1) == cluster.items(2); }));
}

TEST_F(DecoratedClusterTest, AllFallDuringLoadAndNothingAcknowledgedIsLost) {
  start();
  std::vector<std::shared_ptr<SteadyCluster::Asked>> results;
  for (int i = 0; i < 50; ++i) {
    results.push_back(cluster.ask(1 + i % 3));
    cluster.run(Duration(100));
  }
  for (std::uint64_t id = 1; id <= 3; ++id) {
    cluster.node(id).crash();
  }
  cluster.run(milliseconds(50));
  ASSERT_TRUE(cluster.found(seconds(5)));
  ASSERT_TRUE(cluster.settle(*cluster.ask(2)));
  cluster.run(seconds(3));
  EXPECT_TRUE(cluster.agree());
  for (const auto& result : results) {
    if (result->outcome.has_value() && result->outcome->ok()) {
      EXPECT_EQ(times_applied(2, result->id), 1);
    }
  }
}

TEST_F(DecoratedClusterTest, UnderLossRepetitionAndReorderingEachEntryHappensOnceOrNotAtAll) {
  start();
  Prng prng(17);
  const simulation::NetworkConditions steady = cluster.world.network.conditions();
  simulation::NetworkConditions faulty = steady;
  faulty.loss = faulty.replays = 0.1;
  faulty.replay_delay = milliseconds(40);
  cluster.world.network.set_conditions(faulty);
  std::vector<std::shared_ptr<SteadyCluster::Asked>> results;
  for (int i = 0; i < 300; ++i) {
    const std::uint64_t id = 1 + prng.below(3);
    AppendRequest request;
    if (prng.chance(0.2)) {
      request.deadline = cluster.node(id).local_now().after(milliseconds(prng.below(20)));
    }
    results.push_back(cluster.ask(id, std::move(request)));
    cluster.run(milliseconds(prng.below(10)));
  }
  ASSERT_TRUE(cluster.step_until(
      [&results] {
        return std::all_of(results.begin(), results.end(),
                           [](const auto& result) { return result->outcome.has_value(); });
      },
      seconds(30)));
  cluster.world.network.set_conditions(steady);
  ASSERT_TRUE(cluster.settle(*cluster.ask(1)));
  cluster.run(seconds(3));
  EXPECT_TRUE(cluster.agree());
  std::size_t settled = 0;
  for (const auto& result : results) {
    for (std::uint64_t id = 1; id <= 3; ++id) {
      const auto times = times_applied(id, result->id);
      if (result->outcome->ok()) {
        ++settled;
        ASSERT_EQ(times, 1);
      } else if (append_error(result->outcome->status())->fate == Fate::kDidNotHappen) {
        ASSERT_EQ(times, 0);
      }
    }
  }
  EXPECT_GT(settled, 3 * 200u);
}

// H15: a node that reaches a majority but not the leader does not unseat it.
TEST_F(DecoratedClusterTest, ALeaderThatOneFollowerDoesNotReachStays) {
  start();
  cluster.world.network.cut(NodeId(3), NodeId(1));
  const CoordNum mandate = cluster.node(1).view().mandate;
  for (int i = 0; i < 20; ++i) {
    ASSERT_TRUE(cluster.settle(*cluster.ask(3)));
    cluster.run(milliseconds(100));
  }
  EXPECT_EQ(cluster.node(1).view().mandate, mandate);
}

TEST_F(DecoratedClusterTest, AMemberThatMayNotVoteStillAppends) {
  start();
  cluster.lose([](NodeId, NodeId, const Message& message) {
    return std::holds_alternative<protocol::Announcement>(message);
  });
  cluster.node(3).crash();
  cluster.node(3).expect_memory_loss();
  cluster.node(3).replace_disk({}, NodeId(3));
  cluster.node(3).start();
  EXPECT_TRUE(cluster.settle(*cluster.ask(3)));
  EXPECT_EQ(cluster.node(3).view().participation, Participation::kPassive);
}

TEST_F(DecoratedClusterTest, WithoutAQuorumAnAppendFailsForCertainAndSaysWhy) {
  start();
  cluster.node(1).crash();
  cluster.node(2).crash();
  cluster.run(seconds(2));
  const auto result = cluster.ask(3);
  ASSERT_FALSE(cluster.settle(*result, seconds(11)));
  const AppendError error = append_error(result->outcome.value().status()).value();
  EXPECT_EQ(error.fate, Fate::kDidNotHappen);
  EXPECT_NE(error.detail.find("reaches no leader"), std::string::npos) << error.detail;
}

TEST_F(DecoratedClusterTest, ALongQuorumTimeoutMakesNoMemberSeemSilent) {
  cluster.options.replica.quorum_timeout = seconds(10);
  start();
  cluster.lose([](NodeId, NodeId, const Message& message) {
    return std::holds_alternative<protocol::Fetch>(message);
  });
  EXPECT_FALSE(
      cluster.step_until([this] { return !cluster.node(2).view().silent.empty(); }, seconds(30)));
}

TEST_F(DecoratedClusterTest, AQuietLeaderKeepsItsMandate) {
  start();
  const CoordNum mandate = cluster.node(1).view().mandate;
  cluster.run(std::chrono::minutes(11));
  EXPECT_EQ(cluster.node(1).view().mandate, mandate);
  for (std::uint64_t id = 1; id <= 3; ++id) {
    EXPECT_EQ(cluster.decoration<TrackLeadership>(id).leader(), NodeId(1));
  }
  EXPECT_EQ(cluster.decoration<Heartbeats>(1).appended(), 2u);
}

TEST_F(DecoratedClusterTest, ANodeThatMissedMuchCatchesUpInRanges) {
  catch_up_options.range_rounds = 100;
  start();
  cluster.node(3).crash();
  for (int i = 0; i < 1000; ++i) {
    cluster.ask(1);
    if (i % 20 == 0) {
      cluster.run(milliseconds(2));
    }
  }
  ASSERT_TRUE(cluster.settle(*cluster.ask(1)));
  cluster.node(3).start();
  EXPECT_TRUE(
      cluster.step_until([this] { return cluster.items(3).size() >= 1002; }, milliseconds(2000)));
  EXPECT_TRUE(cluster.agree());
}

TEST_F(DecoratedClusterTest, ANodeWhoseRangeIsGoneGetsASnapshotByItself) {
  for (auto& node : cluster.nodes) node->set_limits({.retained_entries_max = 50});
  start();
  cluster.node(3).crash();
  for (int i = 0; i < 1000; ++i) {
    cluster.ask(1);
    if (i % 20 == 0) {
      cluster.run(milliseconds(2));
    }
  }
  ASSERT_TRUE(cluster.settle(*cluster.ask(1)));
  cluster.node(3).start();
  EXPECT_TRUE(
      cluster.step_until([this] { return cluster.items(3).size() >= 1002; }, milliseconds(5000)));
  EXPECT_TRUE(cluster.agree());
  cluster.run(milliseconds(10));
  // Alone, it has only what is on its disk.
  cluster.isolate(3);
  cluster.node(3).crash();
  cluster.node(3).start();
  ASSERT_TRUE(cluster.step_until([this] { return cluster.node(3).ready(); }));
  EXPECT_GE(cluster.node(3).view().snapshots.saved.value().round, RoundNum(900));
}

TEST_F(DecoratedClusterTest, ShutsDownWithWorkUnderWay) {
  start();
  std::vector<std::shared_ptr<SteadyCluster::Asked>> results;
  for (std::uint64_t id = 1; id <= 3; ++id) {
    for (int i = 0; i < 10; ++i) {
      results.push_back(cluster.ask(id));
    }
  }
  std::size_t down = 0;
  for (std::uint64_t id = 1; id <= 3; ++id) {
    cluster.node(id).shut_down([&down] { ++down; });
  }
  ASSERT_TRUE(cluster.step_until([&down] { return down == 3; }));
  for (const auto& result : results) {
    ASSERT_TRUE(result->outcome.has_value());
  }
}

// The one rule, with the real replica: a storage that never ends keeps votes in and lets proposals
// out.
TEST(OneRuleTest, WithoutDurabilityNothingIsVotedAndNothingCommits) {
  SteadyCluster cluster;
  ASSERT_TRUE(cluster.begin());
  cluster.run(seconds(1));
  const RoundNum applied = cluster.node(1).view().applied;
  for (std::uint64_t id = 1; id <= 3; ++id) {
    cluster.node(id).disk_faults().hung = true;
  }
  std::size_t proposals = 0;
  cluster.lose([&proposals](NodeId, NodeId, const Message& message) {
    EXPECT_FALSE(std::holds_alternative<protocol::Acceptance>(message));
    EXPECT_FALSE(std::holds_alternative<protocol::Promise>(message));
    proposals += std::holds_alternative<protocol::Propose>(message) ? 1 : 0;
    return false;
  });
  const auto result = cluster.ask(1);
  cluster.run(seconds(5));
  EXPECT_GT(proposals, 0u);
  for (std::uint64_t id = 1; id <= 3; ++id) {
    EXPECT_EQ(cluster.node(id).view().applied, applied);
  }
  EXPECT_FALSE(result->outcome.has_value());
}

// H11 (a): the leader's own vote, not durable, and one follower's are no majority.
TEST(OneRuleTest, TheLeadersOwnVoteCountsOnlyOnceItIsDurable) {
  SteadyCluster cluster;
  ASSERT_TRUE(cluster.begin());
  cluster.node(1).disk_faults().hung = true;
  cluster.node(2).disk_faults().hung = true;
  const auto result = cluster.ask(1);
  cluster.run(milliseconds(500));
  EXPECT_FALSE(result->outcome.has_value());
  EXPECT_EQ(cluster.items(3).size(), 1u);
  ASSERT_FALSE(cluster.node(1).disk().is_idle());
  cluster.node(1).disk().wake();
  EXPECT_TRUE(cluster.settle(*result, milliseconds(300)));
}

}  // namespace
}  // namespace synod::testing
