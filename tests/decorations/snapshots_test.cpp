#include <synod/decorations/snapshots.hpp>

#include <algorithm>
#include <map>

#include <gtest/gtest.h>

#include "decorations/fake_context.hpp"
#include "simulation/scripted_cluster.hpp"

namespace synod::simulation {
namespace {

using namespace std::chrono_literals;

// The core takes no snapshot by size. The test looks each millisecond which nodes save.
class SnapshotsTest : public ::testing::Test {
 protected:
  using Counts = std::vector<int>;

  void found(Snapshots::Options given, std::uint64_t nodes = 3, std::uint64_t seed = 1) {
    SimulationOptions options;
    options.seed = seed;
    options.nodes = nodes;
    options.buggify = false;
    options.snapshot_every_bytes = 0;
    options.replica.limits.retained_entries_max = retained_;
    options.decorations = [given](NodeId) {
      std::vector<std::unique_ptr<Decoration>> decorations;
      decorations.push_back(std::make_unique<Snapshots>(given));
      return decorations;
    };
    taken_ = failed_ = Counts(nodes);
    most_at_once_ = 0;
    cluster_.emplace(options);
    cluster_->world.watcher = [this](NodeId id, const Event& event) {
      const auto* const taken = std::get_if<SnapshotTaken>(&event);
      if (taken != nullptr) ++(taken->snapshot.has_value() ? taken_ : failed_)[id.value() - 1];
    };
    ASSERT_TRUE(cluster_->found());
  }
  void append(int count) {
    for (int i = 0; i < count; ++i) ASSERT_TRUE(cluster_->append_now(1));
  }
  void run(Duration length) {
    (void)cluster_->run_until(length, [this] {
      int saving = 0;
      for (const auto& each : cluster_->nodes) {
        saving += !each->disk_faults().hung && saves(*each) ? 1 : 0;
      }
      most_at_once_ = std::max(most_at_once_, saving);
      return false;
    });
  }
  void run_under_load(Duration length) {
    for (Duration passed = 0ms; passed < length; passed += 100ms) {
      cluster_->append(node(1), "x", 10s, [](bool) {});
      run(100ms);
    }
  }
  static bool saves(SimulatedNode& at) {
    return at.ready() && at.view().snapshots.work == SnapshotWork::kSaving;
  }
  void slow_disk(std::uint64_t id, Duration delay) {
    node(id).disk_faults().delay_min = node(id).disk_faults().delay_max = delay;
  }
  SimulatedNode& node(std::uint64_t id) { return cluster_->node(id); }
  void TearDown() override { EXPECT_EQ(cluster_->violations(), ""); }

  std::uint64_t retained_ = Limits().retained_entries_max;
  Counts taken_;
  Counts failed_;
  int most_at_once_ = 0;
  std::optional<ScriptedCluster> cluster_;
};

TEST_F(SnapshotsTest, ANewCountHoldsForTheEntriesSoFar) {
  found({.entries = 20, .interval = 0s});
  append(10);
  static_cast<Snapshots*>(node(2).decoration("snapshots"))->set_options({.entries = 5});
  run(5s);
  EXPECT_EQ(taken_, (Counts{0, 1, 0}));
}

TEST_F(SnapshotsTest, EachNodeSavesAfterTheCountOfEntries) {
  found({.entries = 20, .interval = 0s});
  for (const int before : {0, 1}) {
    append(19);
    run(30s);
    EXPECT_EQ(taken_, Counts(3, before));
    append(1);
    run(5s);
    EXPECT_EQ(taken_, Counts(3, before + 1));
  }
}

TEST_F(SnapshotsTest, EachNodeSavesAfterSoManyBytes) {
  found({.entries = 0, .bytes = 250, .interval = 0s});
  for (const int before : {0, 1}) {
    for (int i = 0; i < 3; ++i) {
      EXPECT_EQ(taken_, Counts(3, before));
      ASSERT_TRUE(cluster_->append_now(1, std::string(100, 'x')));
      run(5s);
    }
    EXPECT_EQ(taken_, Counts(3, before + 1));
  }
}

TEST_F(SnapshotsTest, EachNodeSavesAnIntervalAfterTheFirstChange) {
  found({.entries = 0, .interval = 20s});
  run(15s);
  append(1);
  run_under_load(19s);
  EXPECT_EQ(taken_, Counts(3, 0));
  run_under_load(6s);
  EXPECT_EQ(taken_, Counts(3, 1));
}

TEST_F(SnapshotsTest, NoNodeSavesWhileTheStateDoesNotChange) {
  found({.entries = 2, .interval = 2s});
  append(1);
  run(10s);
  ASSERT_EQ(taken_, Counts(3, 1));
  const RoundNum before = node(2).applied();
  for (int i = 0; i < 20; ++i) {
    node(1).append(AppendRequest());  // A no-op, like a heartbeat.
    run(1s);
  }
  EXPECT_GE(node(2).applied(), before.plus(20));
  EXPECT_EQ(taken_, Counts(3, 1));
}

TEST_F(SnapshotsTest, AnEntryThatComesDuringASnapshotGetsAnother) {
  found({.entries = 0, .interval = 2s});
  append(1);
  slow_disk(3, 100ms);
  ASSERT_TRUE(cluster_->run_until(10s, [this] { return saves(node(3)); }));
  append(1);
  run(20ms);
  ASSERT_TRUE(saves(node(3)));
  run(20s);
  EXPECT_EQ(node(3).view().snapshots.saved.value().round, node(3).applied());
}

TEST_F(SnapshotsTest, ASnapshotForAnotherReasonStartsTheCountAnew) {
  found({.entries = 20, .interval = 0s});
  append(15);
  node(2).take_snapshot();
  run(1s);
  append(15);
  run(10s);
  EXPECT_EQ(taken_, Counts(3, 1));
}

TEST_F(SnapshotsTest, ARestartDoesNotStartTheCountAnew) {
  found({.entries = 30, .interval = 0s});
  append(20);
  run(5s);
  node(3).crash();
  node(3).start();
  run(5s);
  ASSERT_EQ(taken_, Counts(3, 0));
  append(10);
  run(10s);
  EXPECT_EQ(taken_, Counts(3, 1));
}

TEST_F(SnapshotsTest, ANodeDoesNotSaveWhatItHasJustInstalled) {
  retained_ = 4;
  found({.entries = 0, .interval = 20s});
  append(1);
  run(1s);
  cluster_->isolate(3);
  append(20);
  cluster_->isolate(3, false);
  run(40s);
  ASSERT_EQ(node(3).applied(), node(1).applied());
  EXPECT_EQ(taken_[2], 0);
}

// Each node is due all the time, and some save for longer than `notice`.
TEST_F(SnapshotsTest, NodesSaveOneAtATimeAndAllGetTheirTurn) {
  for (std::uint64_t seed = 1; seed <= 3; ++seed) {
    found({.entries = 1, .notice = 400ms}, 5, seed);
    cluster_->world.network.set_conditions({.delay_min = 1ms, .delay_mean = 15ms});
    slow_disk(1 + seed, 100ms);
    slow_disk(5, 100ms);
    run_under_load(40s);
    EXPECT_EQ(most_at_once_, 1) << "seed " << seed;
    EXPECT_GE(std::ranges::min(taken_), 4) << "seed " << seed;
    EXPECT_LE(std::ranges::max(taken_) - std::ranges::min(taken_), 1) << "seed " << seed;
  }
}

TEST_F(SnapshotsTest, ANodeThatDiesInItsTurnDelaysNoOther) {
  found({.entries = 5});
  append(5);
  ASSERT_TRUE(cluster_->run_until(5s, [this] { return saves(node(1)); }));
  node(1).crash();
  run(4s);
  EXPECT_EQ(taken_, (Counts{0, 1, 1}));
}

TEST_F(SnapshotsTest, TheOthersWaitForAHangingDiskOnlySoLongAndThenStillTakeTurns) {
  found({.entries = 5, .patience = 10s});
  append(5);
  node(1).disk_faults().hung = true;
  run(10s);
  EXPECT_EQ(taken_, Counts(3, 0));
  run(6s);
  EXPECT_EQ(taken_, (Counts{0, 1, 1}));
  EXPECT_EQ(most_at_once_, 1);
}

TEST_F(SnapshotsTest, ANodeWithAFullDiskLetsTheOthersGoFirstAndTriesAgainLater) {
  found({.entries = 5, .patience = 10s});
  for (int i = 0; i < 5; ++i) ASSERT_TRUE(cluster_->append_now(1, std::string(50'000, 'x')));
  node(1).disk_faults().capacity = 1;
  run(9s);
  EXPECT_EQ(taken_, (Counts{0, 1, 1}));
  EXPECT_EQ(failed_[0], 1);
  node(1).disk_faults().capacity.reset();
  run(5s);
  EXPECT_EQ(taken_, Counts(3, 1));
}

// Node 1 would go first. Its snapshot is due when it starts.
class SnapshotsAloneTest : public ::testing::Test {
 protected:
  SnapshotsAloneTest() {
    context_.view.applied = RoundNum(1);
    snapshots_.on_start(context_);
  }

  synod::testing::FakeContext context_{1};
  Snapshots snapshots_{{.entries = 1}};
};

TEST_F(SnapshotsAloneTest, ANodeThatCannotSaveClaimsNoTurn) {
  context_.view.standing = Standing::kNoState;
  context_.pass(5s, {&snapshots_});
  context_.view.standing = Standing::kLagging;
  context_.view.snapshots.work = SnapshotWork::kFetching;
  context_.pass(5s, {&snapshots_});
  EXPECT_TRUE(context_.sent.empty());
  EXPECT_EQ(context_.snapshots, 0);
}

TEST_F(SnapshotsAloneTest, ASnapshotThatIsUnderWayServes) {
  context_.view.snapshots.work = SnapshotWork::kSaving;
  context_.pass(5s, {&snapshots_});
  EXPECT_FALSE(context_.sent.empty());
  EXPECT_EQ(context_.snapshots, 0);
}

TEST_F(SnapshotsAloneTest, TheNodeThatWouldGoFirstWaitsForOneThatHasBegun) {
  synod::testing::FakeContext other_context(2);
  other_context.view.applied = RoundNum(1);
  Snapshots other({.entries = 1});
  other.on_start(other_context);
  other_context.pass(1s, {&other});
  ASSERT_EQ(other_context.snapshots, 1);
  for (int i = 0; i < 20; ++i) {
    snapshots_.on_message(context_, NodeId(2), other_context.sent.back().bytes);
    context_.pass(250ms, {&snapshots_});
  }
  EXPECT_EQ(context_.snapshots, 0);
  context_.pass(1s, {&snapshots_});
  EXPECT_EQ(context_.snapshots, 1);
}

TEST_F(SnapshotsAloneTest, AMalformedNoteDelaysNothing) {
  context_.pass(900ms, {&snapshots_});
  snapshots_.on_message(context_, NodeId(2), Bytes{std::byte{1}});
  context_.pass(100ms, {&snapshots_});
  EXPECT_EQ(context_.snapshots, 1);
}

}  // namespace
}  // namespace synod::simulation
