#include <synod/decorations/autofill.hpp>

#include <gtest/gtest.h>

#include "decorations/fake_context.hpp"
#include "decorations/steady_cluster.hpp"

namespace synod::testing {
namespace {

using namespace std::chrono_literals;

class AutofillTest : public ::testing::Test {
 protected:
  using Ranges = std::vector<std::pair<std::uint64_t, std::uint64_t>>;

  AutofillTest() {
    for (PeerStatus& peer : context.table) {
      peer.link = PeerLink::kUp;
      peer.applied = RoundNum(100);
    }
  }
  // They have been missing since the test began.
  void miss(const Ranges& ranges) {
    Gaps gaps;
    for (const auto& [first, last] : ranges) {
      gaps.gaps.push_back({began, RoundNum(first), RoundNum(last)});
    }
    autofill.on_event(context, gaps);
  }
  void pass(Duration time) { context.pass(time, {&autofill}); }
  void lead() { context.view.leader = led_by(1, 3, 0).leader; }
  // Since the last call.
  Ranges fetched() {
    Ranges ranges;
    for (const FetchRange& range : std::exchange(context.fetches, {})) {
      ranges.emplace_back(range.first.value(), range.last.value());
    }
    return ranges;
  }

  FakeContext context{1};
  const Timestamp began = context.time;
  Autofill autofill{{.delay = 50ms, .batch_rounds = 4, .retry_after = 200ms}};
};

TEST_F(AutofillTest, NewOptionsHoldForAGapThatIsOpen) {
  miss({{3, 9}});
  autofill.set_options({.delay = 10ms, .batch_rounds = 2});
  pass(10ms);
  EXPECT_EQ(fetched(), (Ranges{{3, 4}}));
}

TEST_F(AutofillTest, FetchesExactlyTheRoundsThatAreMissingForTheDelay) {
  autofill.on_event(context, Gaps{{{began, RoundNum(3), RoundNum(4)},
                                   {began.after(10ms), RoundNum(9), RoundNum(9)}}});
  pass(50ms - 1us);
  EXPECT_EQ(fetched(), Ranges{});
  pass(1us);
  EXPECT_EQ(fetched(), (Ranges{{3, 4}}));
}

TEST_F(AutofillTest, BeginsTheNextBatchWhenTheLastOneIsClosed) {
  miss({{1, 1}, {3, 8}, {10, 10}});
  pass(50ms);
  EXPECT_EQ(fetched(), (Ranges{{1, 1}, {3, 5}}));
  miss({{5, 8}, {10, 10}});
  pass(0s);
  EXPECT_EQ(fetched(), Ranges{});
  miss({{6, 8}, {10, 10}});
  pass(0s);
  EXPECT_EQ(fetched(), (Ranges{{6, 8}, {10, 10}}));
  miss({});
  EXPECT_EQ(autofill.deadline(), Timestamp::max());
}

TEST_F(AutofillTest, AsksThePeersInTurnForEverWithPausesThatGrowToABound) {
  miss({{3, 3}});
  pass(50ms);
  ASSERT_EQ(context.fetches.size(), 1u);
  for (const Duration pause : {200ms, 400ms, 800ms, 1600ms, 3200ms, 6400ms, 6400ms, 6400ms}) {
    const NodeId last = context.fetches.back().peer;
    context.fetches.clear();
    pass(pause - 1us);
    EXPECT_TRUE(context.fetches.empty());
    pass(1us);
    ASSERT_EQ(context.fetches.size(), 1u);
    EXPECT_NE(context.fetches[0].peer, last);
  }
}

TEST_F(AutofillTest, AsksNoPeerThatIsDownOrHasDroppedTheRound) {
  context.table[0].link = PeerLink::kDown;
  context.table[1].retained_from = RoundNum(4);
  miss({{3, 3}});
  pass(60s);
  EXPECT_EQ(fetched(), Ranges{});
}

TEST_F(AutofillTest, WaitsWhileASnapshotIsFetched) {
  context.view.snapshots.work = SnapshotWork::kFetching;
  miss({{3, 3}});
  pass(50ms);
  EXPECT_EQ(fetched(), Ranges{});
  context.view.snapshots.work = SnapshotWork::kNone;
  pass(200ms);
  EXPECT_EQ(fetched(), (Ranges{{3, 3}}));
}

TEST_F(AutofillTest, TheLeaderLearnsWhatIsSettledAndFillsTheRest) {
  lead();
  context.table[0].applied = RoundNum(0);
  miss({{100, 100}, {102, 103}});
  pass(50ms);
  EXPECT_EQ(context.fetches.at(0).peer, NodeId(3));
  EXPECT_EQ(fetched(), (Ranges{{100, 100}}));
  ASSERT_EQ(context.appends.size(), 2u);
  for (std::uint64_t i = 0; i < 2; ++i) {
    const AppendRequest& noop = context.appends[i];
    EXPECT_EQ(noop.entry.kind, EntryKind::kNoop);
    EXPECT_EQ(noop.importance, Importance::kMaintainLeadership);
    EXPECT_EQ(noop.rounds, (RoundRange{RoundNum(102 + i), RoundNum(102 + i)}));
    EXPECT_EQ(noop.deadline, autofill.deadline());
  }
}

TEST_F(AutofillTest, AnotherNodeNeverAppends) {
  miss({{102, 103}});
  pass(50ms);
  EXPECT_EQ(fetched(), (Ranges{{102, 103}}));
  EXPECT_TRUE(context.appends.empty());
}

// Three nodes, of which node 1 leads.
struct GappedCluster {
  GappedCluster(bool has_autofill, Duration delay) {
    if (has_autofill) cluster.decorate<Autofill>();
    cluster.options.concurrency = 1024;
    EXPECT_TRUE(cluster.begin());
    cluster.set_delay(delay);
    cluster.run(5s);
    EXPECT_TRUE(cluster.leads_alone(1));
  }

  // Appends 200 entries. Node 3 misses the proposal of every twentieth one. Returns how much later
  // than the leader it has applied them all.
  Duration lag_after_losses(std::size_t entry_bytes) {
    const RoundNum before = cluster.node(1).view().applied;
    cluster.lose([before](NodeId, NodeId to, const Message& message) {
      const auto* const propose = std::get_if<protocol::Propose>(&message);
      return to == NodeId(3) && propose != nullptr && propose->first.above(before) % 20 == 10;
    });
    const Payload payload = Payload::copy_of(std::string(entry_bytes, 'x'));
    for (int i = 0; i < 200; ++i) {
      AppendRequest request;
      request.entry.payload = payload;
      cluster.ask(1, std::move(request));
      cluster.run(100us);
    }
    EXPECT_TRUE(cluster.step_until([this] { return cluster.items(1).size() == 201; }));
    const Timestamp settled = cluster.now();
    EXPECT_TRUE(cluster.step_until([this] { return cluster.items(3).size() == 201; }));
    EXPECT_TRUE(cluster.agree());
    return cluster.now().since(settled);
  }

  simulation::SteadyCluster cluster;
};

// Prints the results as a table.
TEST(AutofillClusterTest, HelpsOnlyWithLargeEntriesOnADistantLink) {
  for (const Duration delay : {200us, 40'000us}) {
    for (const std::size_t bytes : {100u, 64u << 10}) {
      const Duration without = GappedCluster(false, delay).lag_after_losses(bytes);
      const Duration with = GappedCluster(true, delay).lag_after_losses(bytes);
      std::cout << "| " << 2 * delay / 1.0ms << " ms | " << bytes << " | " << without / 1ms
                << " ms | " << with / 1ms << " ms |\n";
      EXPECT_LE(with, delay > 1ms && bytes > 100 ? without / 2 : without);
    }
  }
}

// The round is missing at the leader, too, but it has proposed an entry there.
TEST(AutofillClusterTest, ASlowRoundKeepsItsEntryAndItsLeader) {
  GappedCluster gapped(true, 200us);
  simulation::SteadyCluster& cluster = gapped.cluster;
  const CoordNum mandate = cluster.node(1).view().mandate;
  const RoundNum slow = cluster.node(1).view().applied.next();
  cluster.lose([slow](NodeId, NodeId, const Message& message) {
    const auto* const propose = std::get_if<protocol::Propose>(&message);
    return propose != nullptr && propose->first == slow;
  });
  const auto first = cluster.ask(1);
  cluster.run(1ms);
  const auto second = cluster.ask(1);
  cluster.run(500ms);
  ASSERT_FALSE(first->outcome.has_value());
  cluster.lose(nullptr);
  ASSERT_TRUE(cluster.settle(*first));
  ASSERT_TRUE(cluster.settle(*second));
  cluster.run(10s);
  EXPECT_EQ((*first->outcome)->round, slow);
  EXPECT_EQ(cluster.node(3).view().applied, slow.next());
  EXPECT_EQ(cluster.node(1).view().mandate, mandate);
}

}  // namespace
}  // namespace synod::testing
