// ADR 33: a node that needs a snapshot arrives while the others work.
#include <algorithm>

#include <gtest/gtest.h>

#include "simulation/scripted_cluster.hpp"

namespace synod::simulation {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

// Node 1 leads under full load. Node 3 is far behind, and has a slow link.
class SnapshotTransferTest : public testing::Test {
 protected:
  void fall_behind(std::uint64_t backlog_bytes_max, std::uint64_t link_bytes_a_second) {
    SimulationOptions options;
    Limits& limits = options.replica.limits;
    limits.retained_entries_max = 64;
    limits.retained_bytes_max = 16'000;
    limits.snapshot_chunk_bytes = 1024;
    limits.snapshot_part_bytes = limits.fetch_bytes_max = 4096;
    limits.backlog_bytes_max = backlog_bytes_max;
    limits.slowed_bytes_min = 2000;
    cluster_.emplace(options);
    cluster_->world.watcher = [this](NodeId, const Event& event) {
      if (std::holds_alternative<Installed>(event)) ++installations_;
      if (const auto* warning = std::get_if<Warning>(&event)) warnings_ += warning->text + "\n";
    };
    ASSERT_TRUE(cluster_->found());
    cluster_->isolate(3);
    for (int i = 0; i < 300; ++i) ASSERT_TRUE(cluster_->append_now(1, std::string(1000, 'x')));
    cluster_->isolate(3, false);
    for (const std::uint64_t from : {1, 2}) {
      cluster_->world.network.set_conditions(
          NodeId(from), NodeId(3), NetworkConditions{.bytes_per_second = link_bytes_a_second});
    }
  }
  void keep_appending() {
    const Timestamp began = cluster_->world.scheduler.now();
    cluster_->append(cluster_->node(1), "load", seconds(10), [this, began](bool ok) {
      EXPECT_TRUE(ok);
      longest_append_ = std::max(longest_append_, cluster_->world.scheduler.now().since(began));
      keep_appending();
    });
  }
  bool arrives() {
    return cluster_->run_until(seconds(40), [this] {
      return cluster_->node(3).applied().plus(4) > cluster_->node(1).applied();
    });
  }
  bool becomes_slowed(bool slowed, Duration within) {
    return cluster_->run_until(
        within, [&] { return (cluster_->node(1).view().snapshots.rate_max > 0) == slowed; });
  }
  void count_chunks() {
    cluster_->world.network.on_delivery(
        [this](NodeId from, NodeId, const Received& received, std::span<const std::byte>) {
          const auto* const chunk = std::get_if<protocol::SnapshotChunk>(&received.message);
          if (chunk == nullptr || chunk->bytes.size() == 0) return;
          chunk_bytes_ += chunk->bytes.size();
          sender_ = from;
        });
  }
  bool warned(const char* words) const { return warnings_.find(words) != std::string::npos; }
  void TearDown() override { EXPECT_EQ(cluster_->violations(), ""); }

  std::uint64_t chunk_bytes_ = 0;
  NodeId sender_;  // Of the last chunk.
  int installations_ = 0;
  std::string warnings_;
  Duration longest_append_ = Duration::zero();
  std::optional<ScriptedCluster> cluster_;
};

// With the default limits, an answer takes several time-outs on this link. Node 2 is down, so node
// 1 needs node 3. The parameter says whether the entries that node 3 lacks are still retained.
class SlowLinkTest : public testing::TestWithParam<bool> {};

TEST_P(SlowLinkTest, ANodeCatchesUpAtAboutTheSpeedOfTheLink) {
  SimulationOptions options;
  options.replica.limits = Limits();
  if (!GetParam()) options.replica.limits.retained_entries_max = 8;
  ScriptedCluster cluster(options);
  ASSERT_TRUE(cluster.found());
  cluster.node(3).crash();
  for (int i = 0; i < 80; ++i) ASSERT_TRUE(cluster.append_now(1, std::string(100'000, 'x')));
  cluster.run(seconds(1));
  cluster.node(2).crash();
  // The link keeps the order, as TCP does. An answer that a later one overtakes looks lost.
  cluster.world.network.set_conditions(
      NodeId(1), NodeId(3),
      NetworkConditions{.delay_mean = Duration::zero(), .bytes_per_second = 400'000});
  const RoundNum goal = cluster.node(1).applied();
  SimulatedNode& node = cluster.node(3);
  node.start();
  EXPECT_TRUE(cluster.run_until(seconds(22), [&] {
    return node.ready() && node.applied() >= goal;
  })) << "8 MB take 20 s";
  EXPECT_TRUE(cluster.append_now(1, "x", seconds(2)));
  EXPECT_EQ(cluster.violations(), "");
}

INSTANTIATE_TEST_SUITE_P(ByEntriesOrSnapshot, SlowLinkTest, testing::Bool());

SimulationOptions with_real_limits(std::uint64_t nodes) {
  SimulationOptions options;
  options.nodes = nodes;
  options.buggify = false;
  options.replica.limits = Limits();
  options.concurrency = 1024;
  options.snapshot_every_bytes = 64u << 20;
  return options;
}

// Node 2 goes down, so node 1 needs node 3 and reaches it only over `link`.
void depend_on_link(ScriptedCluster& cluster, const NetworkConditions& link) {
  cluster.node(2).crash();
  cluster.world.network.set_conditions(NodeId(1), NodeId(3), link);
  cluster.world.network.set_conditions(NodeId(3), NodeId(1), link);
}

// The link just carries one batch within a quorum_timeout.
TEST(SlowLink, ABurstIsNotMultipliedByRepeats) {
  SimulationOptions options;
  options.buggify = false;
  options.replica.limits = Limits();
  options.concurrency = 1024;
  ScriptedCluster cluster(options);
  ASSERT_TRUE(cluster.found());
  ASSERT_TRUE(cluster.append_now(1));
  depend_on_link(cluster, {.delay_min = milliseconds(100), .bytes_per_second = 450'000});
  int succeeded = 0;
  for (int i = 0; i < 40; ++i) {
    cluster.append(cluster.node(1), std::string(50'000, 'x'), seconds(100),
                   [&succeeded](bool ok) { succeeded += ok ? 1 : 0; });
  }
  EXPECT_TRUE(cluster.run_until(seconds(6), [&] { return succeeded == 40; })) << "2 MB take 4.5 s";
  EXPECT_EQ(cluster.violations(), "");
}

// The acceptor must not campaign right behind the last pages of its promise: the candidate would
// win and lose in one moment, and then the two would swap roles for ever.
TEST(SlowLink, AnElectionEndsAlthoughThePromiseTakesManySeconds) {
  for (std::uint64_t seed = 1; seed <= 3; ++seed) {
    SimulationOptions options = with_real_limits(3);
    options.seed = seed;
    ScriptedCluster cluster(options);
    ASSERT_TRUE(cluster.found());
    ASSERT_TRUE(cluster.append_now(1));
    depend_on_link(cluster, {.delay_min = milliseconds(1), .bytes_per_second = 1'000'000});
    for (int i = 0; i < 300; ++i) {
      cluster.append(cluster.node(1), std::string(50'000, 'x'), seconds(10), [](bool) {});
    }
    cluster.run(milliseconds(300));
    cluster.isolate(3);
    cluster.run(milliseconds(1500));
    cluster.isolate(3, false);
    EXPECT_TRUE(cluster.append_now(1, "x", seconds(150))) << "seed " << seed;
    EXPECT_EQ(cluster.violations(), "");
  }
}

// Two small entries, and a large one behind them: the first page of a promise says nothing about
// the second.
void append_small_and_large(ScriptedCluster& cluster) {
  for (const std::size_t size : {1u, 1u, 1'000'000u}) {
    cluster.append(cluster.node(1), std::string(size, 'x'), milliseconds(500), [](bool) {});
  }
}

TEST(SlowLink, AnElectionEndsAlthoughOnePageTakesSeconds) {
  ScriptedCluster cluster(with_real_limits(3));
  ASSERT_TRUE(cluster.found());
  ASSERT_TRUE(cluster.append_now(1));
  depend_on_link(cluster, {.delay_min = milliseconds(1), .bytes_per_second = 450'000});
  cluster.run(seconds(5));
  const RoundNum large = cluster.node(1).applied().plus(3);
  append_small_and_large(cluster);
  EXPECT_TRUE(cluster.run_until(seconds(60), [&] { return cluster.node(3).applied() >= large; }));
  EXPECT_EQ(cluster.violations(), "");
}

// Nodes 2 and 3 campaign in turns, and can never receive the promises. The others do not need them.
TEST(SlowLink, CandidatesThatNoQuorumNeedsDoNotSilenceTheOthers) {
  ScriptedCluster cluster(with_real_limits(7));
  ASSERT_TRUE(cluster.found());
  ASSERT_TRUE(cluster.append_now(1));
  cluster.world.network.set_conditions({.delay_min = milliseconds(20)});
  const NetworkConditions slow{.delay_min = milliseconds(20), .bytes_per_second = 100'000};
  for (const std::uint64_t from : {1u, 4u, 5u, 6u, 7u}) {
    for (const std::uint64_t to : {2u, 3u}) {
      cluster.world.network.set_conditions(NodeId(from), NodeId(to), slow);
    }
  }
  cluster.run(seconds(5));
  append_small_and_large(cluster);
  cluster.run(milliseconds(35));
  cluster.node(1).crash();
  for (const std::uint64_t id : {2u, 3u}) {
    cluster.append(cluster.node(id), "x", seconds(100), [](bool) {});
  }
  cluster.run(seconds(2));
  EXPECT_TRUE(cluster.append_now(4, "x", seconds(15)));
  EXPECT_EQ(cluster.violations(), "");
}

// Another program fills the disks, and an operator frees them in steps that are too small for a
// snapshot. The entries must not take that space.
TEST(FullDiskTest, SpaceThatIsFreedStepByStepGoesToTheSnapshot) {
  SimulationOptions options;
  options.nodes = 1;
  options.snapshot_every_bytes = 200'000;
  ScriptedCluster cluster(options);
  ASSERT_TRUE(cluster.found());
  SimulatedNode& node = cluster.node(1);
  const auto append = [&] { return cluster.append_now(1, std::string(1000, 'x'), seconds(1)); };
  for (int i = 0; i < 300; ++i) ASSERT_TRUE(append());
  const RoundNum saved = node.view().snapshots.saved.value().round;
  node.disk_faults().capacity = node.disk().used();
  for (int step = 0; step < 12; ++step) {
    while (append()) {
    }
    *node.disk_faults().capacity += 50'000;
    cluster.run(seconds(40));
  }
  EXPECT_GT(node.view().snapshots.saved->round, saved);
  EXPECT_EQ(cluster.violations(), "");
}

// A state of 200 kB, whatever it applies.
class FixedState final : public StateMachine {
 public:
  ApplyResult apply(RoundNum, const Entry&) override { return {}; }
  void skip(RoundNum, const Entry&, SkipReason) override {}
  std::shared_ptr<const Cluster> cluster() const override { return nullptr; }
  std::uint64_t concurrency() const override { return 1024; }
  bool save(Bytes& out) const override {
    out.resize(out.size() + 200'000);
    return true;
  }
  bool load(std::span<const std::byte>) override { return true; }
  void drop() override {}
};

// The entries that node 3 learned meanwhile are larger than its disk, and its snapshot contains
// them.
TEST(FullDiskTest, ANodeDoesNotFillItsFreedDiskWithWhatItsSnapshotReplaces) {
  SimulationOptions options = with_real_limits(3);
  options.state = [] { return std::make_unique<FixedState>(); };
  ScriptedCluster cluster(options);
  ASSERT_TRUE(cluster.found());
  SimulatedNode& node = cluster.node(3);
  const auto append = [&] { return cluster.append_now(1, std::string(100'000, 'x')); };
  ASSERT_TRUE(append());
  node.disk_faults().capacity = node.disk().used();
  for (int i = 0; i < 200; ++i) ASSERT_TRUE(append());
  ASSERT_FALSE(ScriptedCluster::votes(node));
  *node.disk_faults().capacity += 2'000'000;
  EXPECT_TRUE(cluster.run_until(seconds(60), [&] { return ScriptedCluster::votes(node); }));
  cluster.node(2).crash();
  EXPECT_TRUE(cluster.append_now(1));
  node.crash();
  node.start();
  EXPECT_TRUE(cluster.append_now(1));
  EXPECT_EQ(cluster.violations(), "");
}

// Disks of three times the state. The default limits are scaled down by about a thousand.
TEST(FullDiskTest, OnTightDisksEveryNodeVotesAgainAfterTheLoad) {
  for (std::uint64_t seed = 1; seed <= 12; ++seed) {
    SimulationOptions options;
    options.seed = seed;
    options.buggify = false;
    options.snapshot_every_bytes = 64'000;
    options.state = [] { return std::make_unique<FixedState>(); };
    Limits& limits = options.replica.limits;
    limits.snapshot_part_bytes = 16'000;
    limits.snapshot_chunk_bytes = 8000;
    limits.retained_bytes_max = limits.unwritten_bytes_max = 64'000;
    limits.window_bytes_max = 16'000;
    limits.ahead_bytes_max = 128'000;
    limits.lazy_bytes_max = limits.batch_bytes_max = 1000;
    limits.fetch_bytes_max = 4000;
    ScriptedCluster cluster(options);
    for (const auto& node : cluster.nodes) node->disk_faults().capacity = 600'000;
    ASSERT_TRUE(cluster.found());
    for (int burst = 0; burst < 200; ++burst) {
      for (int i = 0; i < 16; ++i) {
        const std::string text(1 + cluster.prng.below(1000), 'x');
        cluster.append(cluster.node(1), text, seconds(2), [](bool) {});
      }
      cluster.run(milliseconds(50));
    }
    cluster.run(seconds(60));
    for (const auto& node : cluster.nodes) EXPECT_TRUE(cluster.votes(*node)) << "seed " << seed;
    EXPECT_EQ(cluster.violations(), "");
  }
}

// Only a checkpoint lets the journal remove anything, and the failed attempt has used the last one.
TEST(FullDiskTest, ASnapshotAfterAFailedOneFreesAllBeforeIt) {
  SimulationOptions options;
  options.nodes = 1;
  options.snapshot_every_bytes = 0;
  options.replica.limits = Limits();
  ScriptedCluster cluster(options);
  ASSERT_TRUE(cluster.found());
  SimulatedNode& node = cluster.node(1);
  for (const bool is_full : {false, true, false}) {
    for (int i = 0; i < 100; ++i) ASSERT_TRUE(cluster.append_now(1, std::string(1000, 'x')));
    if (is_full) node.disk_faults().capacity = node.disk().used() + 50'000;
    node.take_snapshot();
    cluster.run(seconds(2));
    node.disk_faults().capacity.reset();
  }
  std::uint64_t needed = 0;  // The spare segments give way when space is short.
  for (const std::string& name : node.disk().names()) {
    if (!name.ends_with(".new")) needed += node.disk().content(name)->size();
  }
  EXPECT_LT(needed, node.view().snapshots.saved.value().size + 50'000);
}

TEST_F(SnapshotTransferTest, OneSnapshotIsEnoughUnderLoad) {
  fall_behind(10'000'000, 200'000);
  keep_appending();
  EXPECT_TRUE(arrives());
  EXPECT_EQ(installations_, 1);
  EXPECT_FALSE(warned("slows")) << warnings_;
}

TEST_F(SnapshotTransferTest, AppendsAreSlowedButGoOnUntilTheNodeHasArrived) {
  fall_behind(100'000, 50'000);
  keep_appending();
  EXPECT_TRUE(becomes_slowed(true, seconds(5)));
  EXPECT_TRUE(arrives());
  EXPECT_EQ(installations_, 1);
  EXPECT_FALSE(warned("too slow")) << warnings_;
  EXPECT_LT(longest_append_, milliseconds(200));
  EXPECT_TRUE(becomes_slowed(false, seconds(1)));
}

TEST_F(SnapshotTransferTest, AFollowerThatSendsSlowsTheLeader) {
  fall_behind(100'000, 50'000);
  cluster_->world.network.cut(NodeId(1), NodeId(3));
  keep_appending();
  EXPECT_TRUE(becomes_slowed(true, seconds(5)));
  EXPECT_TRUE(arrives());
  EXPECT_FALSE(warned("too slow")) << warnings_;
}

TEST_F(SnapshotTransferTest, AReceiverWhoseDiskHangsDoesNotSlowTheCluster) {
  fall_behind(100'000, 50'000);
  keep_appending();
  ASSERT_TRUE(becomes_slowed(true, seconds(5)));
  cluster_->node(3).disk_faults().hung = true;
  EXPECT_TRUE(becomes_slowed(false, seconds(7)));
}

TEST_F(SnapshotTransferTest, AHopelessReceiverIsNamedAndNoLongerWaitedFor) {
  fall_behind(40'000, 8'000);
  cluster_->world.network.cut(NodeId(1), NodeId(3));
  keep_appending();
  ASSERT_TRUE(cluster_->run_until(seconds(30), [this] { return warned("node 3 is too slow"); }));
  EXPECT_TRUE(becomes_slowed(false, seconds(1)));
  EXPECT_FALSE(becomes_slowed(true, seconds(5)));
}

TEST_F(SnapshotTransferTest, ASenderReplacesItsRottenSnapshot) {
  fall_behind(100'000, 0);
  cluster_->isolate(3);
  cluster_->run(seconds(1));
  for (const std::uint64_t id : {1, 2}) {
    SimulatedNode& node = cluster_->node(id);
    node.take_snapshot();
    cluster_->run(seconds(1));
    ASSERT_TRUE(node.disk().rot(node.disk().names().back(), 200'000));
  }
  cluster_->isolate(3, false);
  EXPECT_TRUE(arrives());
  EXPECT_TRUE(warned("cannot read its snapshot")) << warnings_;
}

TEST_F(SnapshotTransferTest, ANodeWithoutSpaceForASnapshotWaitsForIt) {
  fall_behind(100'000, 0);
  cluster_->isolate(3);
  cluster_->run(seconds(1));
  SimulatedNode& node = cluster_->node(2);
  node.disk_faults().capacity = node.disk().used() + 100'000;
  node.take_snapshot();
  cluster_->run(seconds(600));
  EXPECT_TRUE(warned("no space for a snapshot"));
  EXPECT_EQ(node.disk().content("snapshot.new"), nullptr);
  const std::uint64_t used = node.disk().used();
  while (cluster_->append_now(1, std::string(1000, 'x'), seconds(1))) {
  }
  EXPECT_EQ(node.view().passive_reason, PassiveReason::kStorage);
  EXPECT_LE(node.disk().used(), used) << "the records leave the rest to the snapshot";
  node.disk_faults().capacity.reset();
  cluster_->run(seconds(40));
  EXPECT_GT(node.view().snapshots.saved.value().round, RoundNum(300));
  EXPECT_TRUE(cluster_->append_now(1)) << "node 1 needs the vote of node 2";
}

TEST_F(SnapshotTransferTest, ATransferThatIsGivenUpLeavesNoFile) {
  fall_behind(100'000, 50'000);
  const auto has_file = [this] {
    return cluster_->node(3).disk().content("snapshot.new") != nullptr;
  };
  ASSERT_TRUE(cluster_->run_until(seconds(5), has_file));
  cluster_->isolate(3);
  cluster_->run(seconds(55));
  EXPECT_TRUE(has_file());
  cluster_->run(seconds(10));
  EXPECT_FALSE(has_file());
  EXPECT_TRUE(warned("has stopped sending its snapshot")) << warnings_;
}

TEST_F(SnapshotTransferTest, ATransferResumesAfterEachBreakOfHalfAMinute) {
  fall_behind(100'000, 50'000);
  count_chunks();
  for (const std::uint64_t bytes : {50'000, 150'000, 250'000}) {
    ASSERT_TRUE(cluster_->run_until(seconds(10), [&] { return chunk_bytes_ >= bytes; }));
    ASSERT_EQ(installations_, 0);
    cluster_->isolate(3);
    cluster_->run(seconds(30));
    cluster_->isolate(3, false);
  }
  ASSERT_TRUE(arrives());
  EXPECT_EQ(installations_, 1);
  EXPECT_LT(chunk_bytes_, cluster_->node(3).view().snapshots.saved.value().size * 12 / 10);
}

TEST_F(SnapshotTransferTest, ANodeThatHearsAnotherDoesNotWaitForADeadSender) {
  fall_behind(100'000, 50'000);
  count_chunks();
  ASSERT_TRUE(cluster_->run_until(seconds(10), [&] { return chunk_bytes_ >= 50'000; }));
  const NodeId first = sender_;
  cluster_->node(first.value()).crash();
  EXPECT_TRUE(cluster_->run_until(seconds(5), [&] { return sender_ != first; }));
}

TEST(DamagedSnapshot, ARunningNodeReplacesItByItselfOrAtOnceOnRequest) {
  for (const bool is_asked : {false, true}) {
    ScriptedCluster cluster(SimulationOptions{});
    ASSERT_TRUE(cluster.found() && cluster.append_now(1));
    SimulatedNode& node = cluster.node(1);
    node.take_snapshot();
    cluster.run(milliseconds(100));
    ASSERT_TRUE(node.disk().rot(node.disk().names().back(), 100));
    if (is_asked) node.take_snapshot();
    cluster.run(milliseconds(is_asked ? 100 : 7000));
    node.crash();
    node.start();
    cluster.run(seconds(1));
    EXPECT_EQ(cluster.violations(), "") << is_asked;
  }
}

TEST(BoundedSpace, ASnapshotOnAFullDiskUsesTheRestOfTheSegment) {
  ScriptedCluster cluster(SimulationOptions{});
  ASSERT_TRUE(cluster.found() && cluster.append_now(1));
  for (auto& node : cluster.nodes) {
    node->disk_faults().capacity = node->disk().used();
    node->take_snapshot();
  }
  cluster.run(seconds(2));
  EXPECT_TRUE(cluster.append_now(1));
  EXPECT_TRUE(cluster.node(1).view().snapshots.saved.has_value());
}

TEST(BoundedSpace, CrashesOfAnIdleClusterDoNotPileUpSegments) {
  SimulationOptions options;
  options.snapshot_every_bytes = 64u << 20;
  ScriptedCluster cluster(options);
  ASSERT_TRUE(cluster.found());
  for (int kills = 0; kills < 40; ++kills) {
    ASSERT_TRUE(cluster.append_now(1));
    for (auto& node : cluster.nodes) node->kill();
    ASSERT_TRUE(cluster.found());
    ASSERT_LT(cluster.node(1).disk().names().size(), 22u);
  }
  EXPECT_EQ(cluster.violations(), "");
}

}  // namespace
}  // namespace synod::simulation
