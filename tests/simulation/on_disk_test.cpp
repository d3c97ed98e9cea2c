// States on disk in whole clusters: seeds, and what seeds cannot show.
#include <gtest/gtest.h>

#include <string>

#include "protocol/snapshots/snapshot_stream.hpp"
#include "simulation/scripted_cluster.hpp"

namespace synod::simulation::on_disk_test {
namespace {

using namespace std::chrono_literals;

SimulationOptions on_disk(std::uint64_t seed = 1, std::string_view faults = "all") {
  SimulationOptions options;
  options.seed = seed;
  options.entries = 100;
  options.on_disk = true;
  EXPECT_TRUE(options.faults.parse(faults));
  options.exactly = faults != "all";
  return options;
}

bool has_reached(const ProbeCounts& counts, const std::string& mark) {
  return counts.unreached().find("  " + mark + "\n") == std::string::npos;
}

TEST(OnDiskSeeds, KeepEveryInvariant) {
  for (std::uint64_t seed = 1; seed <= 8; ++seed) {
    const Report report = simulate(on_disk(seed));
    EXPECT_TRUE(report.ok()) << report.text();
    EXPECT_NE(report.replay.find(" --on-disk"), std::string::npos);
  }
}

TEST(OnDiskSeeds, ReachTheRareStarts) {
  ProbeCounts counts;
  for (std::uint64_t seed = 1; seed <= 48; ++seed) {
    const Report report = simulate(on_disk(seed, "swapped-database,busy-database,kill,upgrade"));
    EXPECT_TRUE(report.ok()) << report.text();
    counts.add(report.probes);
  }
  for (const char* mark :
       {"keeper.takes-a-stub", "keeper.replaces-a-whole-snapshot", "machine.error-will-pass",
        "writer.repeats-a-transaction", "replica.starts-from-its-database",
        "replica.database-is-ahead-of-the-journal", "replica.database-proves-the-acceptances",
        "replica.stub-without-its-database", "replica.switches-to-a-stream"}) {
    EXPECT_TRUE(has_reached(counts, mark)) << mark;
  }
}

TEST(OnDiskSeeds, EveryReplayOfARecordingGivesTheSameOutput) {
  for (std::uint64_t seed = 1; seed <= 3; ++seed) {
    SimulationOptions options = on_disk(seed, "swapped-database,wrong-database,broken-database");
    options.buggify = false;
    const std::uint64_t history = simulate(options).trace_hash;
    options.replica.recording_bytes = 1;
    const Report report = simulate(options);
    EXPECT_TRUE(report.ok()) << report.text();
    EXPECT_EQ(report.trace_hash, history);
    EXPECT_GT(report.turns_replayed, 1000u);
  }
}

class OnDisk : public testing::Test {
 protected:
  void TearDown() override { EXPECT_EQ(cluster_->violations(), ""); }

  // Node 1 leads.
  void found(bool in_memory = false) {
    SimulationOptions options = on_disk();
    options.snapshot_every_bytes = 2048;
    cluster_.emplace(options);
    for (auto& each : cluster_->nodes) each->keep_state_in_memory(in_memory);
    ASSERT_TRUE(cluster_->found());
    ASSERT_TRUE(cluster_->append_now(1));
    cluster_->run(1s);
  }
  SimulatedNode& node(std::uint64_t id) { return cluster_->node(id); }
  bool catches_up(std::uint64_t id, Duration limit = 5s) {
    return cluster_->run_until(limit, [&, settled = cluster_->world.checker.settled_to()] {
      return node(id).has_state() && node(id).applied() >= settled;
    });
  }
  void append_until_it_fails(std::uint64_t id) {
    cluster_->append(node(id), "load", 1s, [this, id](bool ok) {
      if (ok) append_until_it_fails(id);
    });
  }
  void lose_database(std::uint64_t id) {
    node(id).kill();
    node(id).database().become({});
    node(id).start();
  }

  Probes probes_{1, false};
  ProbeScope scope_{probes_};
  std::optional<ScriptedCluster> cluster_;
};

TEST_F(OnDisk, NoSnapshotTravelsAfterAllNodesHaveDiedUnderLoad) {
  found();
  // Its journal is always a few entries behind.
  node(3).disk_faults().delay_max = 20ms;
  std::uint64_t requests = 0;
  cluster_->lose([&](NodeId, NodeId, const Message& message) {
    requests += std::holds_alternative<protocol::SnapshotRequest>(message) ? 1 : 0;
    return false;
  });
  for (int death = 0; death < 12; ++death) {
    for (int client = 0; client < 4; ++client) append_until_it_fails(1);
    // The worst moment: the quick nodes have just freed their journals.
    const RoundNum begun = node(1).applied();
    ASSERT_TRUE(cluster_->step_until([&] {
      const auto first = node(1).view().snapshots.saved;
      const auto second = node(2).view().snapshots.saved;
      return first && second && std::min(first->round, second->round) > begun;
    }));
    for (auto& each : cluster_->nodes) death % 2 == 0 ? each->kill() : each->crash();
    ASSERT_TRUE(cluster_->found());
    ASSERT_TRUE(cluster_->append_now(1));
    ASSERT_TRUE(catches_up(2) && catches_up(3));
  }
  EXPECT_EQ(requests, 0u);
  EXPECT_TRUE(has_reached(probes_.counts(), "replica.database-proves-the-acceptances"));
  EXPECT_FALSE(has_reached(probes_.counts(), "replica.database-is-ahead-of-the-journal"));
}

TEST_F(OnDisk, AFollowerWhoseWriterStallsVotesAndKeepsItsLeader) {
  found();
  const CoordNum mandate = node(1).view().mandate;
  node(3).crash();
  node(2).database().faults().writer_stalls = true;
  const RoundNum stalled_at = node(2).applied();
  for (int i = 0; i < 5; ++i) {
    EXPECT_TRUE(cluster_->append_now(1, "x", 20ms));
    cluster_->run(3s);
  }
  EXPECT_EQ(node(1).view().mandate, mandate);
  EXPECT_EQ(node(2).applied(), stalled_at);
  node(2).database().faults().writer_stalls = false;
  EXPECT_TRUE(catches_up(2));
}

TEST_F(OnDisk, ALeaderWhoseWriterStallsBeatsAndLaterHandsOver) {
  found();
  const CoordNum mandate = node(1).view().mandate;
  node(1).database().faults().writer_stalls = true;
  const auto asked = cluster_->ask(1);
  cluster_->run(8s);
  EXPECT_EQ(node(1).view().mandate, mandate);
  EXPECT_GT(node(2).applied(), node(1).applied());
  EXPECT_TRUE(cluster_->run_until(4s, [&] { return cluster_->leader() > 1; }));
  EXPECT_TRUE(has_reached(probes_.counts(), "feeder.state-hangs"));
  EXPECT_TRUE(has_reached(probes_.counts(), "replica.leader-with-a-hung-state-hands-over"));
  for (int i = 0; i < 50; ++i) ASSERT_TRUE(cluster_->append_now(cluster_->leader()));
  node(1).database().faults().writer_stalls = false;
  EXPECT_TRUE(catches_up(1));
}

TEST_F(OnDisk, ANodeDoesNotWaitForASourceWhoseSyncHangs) {
  found();
  node(3).take_snapshot();
  cluster_->run(1s);
  node(1).database().faults().background_stalls = true;
  cluster_->lose(
      [](NodeId from, NodeId to, const Message&) { return from == NodeId(3) && to == NodeId(2); });
  lose_database(3);
  ASSERT_TRUE(
      cluster_->run_until(60s, [&] { return !node(1).view().snapshots.receivers.empty(); }));
  cluster_->lose(nullptr);
  EXPECT_TRUE(catches_up(3, 30s));
}

TEST_F(OnDisk, ARunningClusterMovesFromMemoryToDiskThroughPassingErrors) {
  found(/*in_memory=*/true);
  for (std::uint64_t id = 1; id <= 3; ++id) {
    for (int i = 0; i < 30; ++i) ASSERT_TRUE(cluster_->append_now(id));
    node(id).kill();
    node(id).keep_state_in_memory(false);
    node(id).database().faults() = {.busy_share = 0.2, .busy = ~bit_of(DatabaseCall::kOpen)};
    node(id).start();
    ASSERT_TRUE(catches_up(id, 60s));
    node(id).database().faults() = {};
    ASSERT_TRUE(cluster_->append_now(id));
  }
  EXPECT_TRUE(has_reached(probes_.counts(), "writer.imports-a-state-from-memory"));
  cluster_->run(2s);
  for (auto& each : cluster_->nodes) EXPECT_TRUE(each->view().snapshots.saved.value().is_stub);
}

TEST_F(OnDisk, AWrongDatabaseThatTakesNoMarkDoesNotComeBack) {
  found();
  node(3).take_snapshot();
  cluster_->run(1s);
  cluster_->isolate(3);
  node(3).database().faults().broken = bit_of(DatabaseCall::kCommit);
  node(3).distrust({NodeId(1)});
  cluster_->run(1s);
  node(3).crash();
  node(3).start();
  ASSERT_TRUE(cluster_->run_until(5s, [&] { return node(3).ready(); }));
  EXPECT_FALSE(node(3).has_state());
  cluster_->isolate(3, false);
  EXPECT_TRUE(catches_up(3, 30s));
}

TEST_F(OnDisk, AWrongDatabaseDoesNotWinAgainstASnapshotThatTheOperatorInstalls) {
  found();
  SnapshotPtr copy;
  node(1).copy_snapshot([&](const absl::StatusOr<SnapshotPtr>& made) { copy = made.value(); });
  cluster_->run(1s);
  ASSERT_EQ(copy->round, node(3).applied());
  cluster_->isolate(3);
  node(3).database().faults().writer_stalls = true;
  node(3).distrust({NodeId(1)});
  node(3).install_snapshot(copy);
  cluster_->run(1s);
  EXPECT_FALSE(node(3).view().snapshots.saved.has_value());
  node(3).database().faults().writer_stalls = false;
  EXPECT_TRUE(catches_up(3));
}

// H18. A client repeats an entry at another node, and has released more outcomes meanwhile.
TEST_F(OnDisk, ACopiedDatabaseProvesNoOtherAttemptAtItsEntry) {
  found();
  const auto earlier = cluster_->ask(1);
  ASSERT_TRUE(cluster_->settle(*earlier));
  cluster_->run(1s);
  const auto attempt = [&](std::uint64_t id, std::uint64_t released_below) {
    AppendRequest request;
    request.entry.id = {earlier->id.origin, earlier->id.number + 1};
    request.entry.released_below = released_below;
    return cluster_->ask(id, std::move(request));
  };
  const RoundNum before = node(1).applied();
  cluster_->isolate(1);
  attempt(1, earlier->id.number);
  cluster_->run(100ms);
  node(1).kill();
  ASSERT_TRUE(cluster_->settle(*attempt(2, earlier->id.number + 1)));
  cluster_->run(100ms);
  ASSERT_EQ(node(2).applied(), before.next());

  // The copy must not make the journal commit the first attempt, which the old database would get.
  for (const auto& database : {node(2).database().copy(), node(1).database().copy()}) {
    node(1).database().become(database);
    node(1).start();
    cluster_->run(2s);
    node(1).kill();
  }
  EXPECT_FALSE(has_reached(probes_.counts(), "replica.database-proves-the-acceptances"));
  cluster_->isolate(1, false);
  node(1).start();
  EXPECT_TRUE(catches_up(1, 30s));
}

// As the budget of a host that has no memory to spare.
class NoMemory final : public Decoration {
 public:
  [[nodiscard]] std::string_view name() const override { return "no_memory"; }
  void on_start(DecorationContext& context) override { context.limit_memory(0); }
};

// The journal has no mark above its stub, so the start writes that checkpoint again.
TEST_F(OnDisk, ACheckpointKeepsItsEntriesWhenTheMemoryShrinks) {
  found();
  node(3).take_snapshot();
  cluster_->run(1s);
  ASSERT_TRUE(cluster_->append_now(1));
  cluster_->run(20ms);
  node(3).kill();
  cluster_->options.decorations = [](NodeId /*node*/) {
    std::vector<std::unique_ptr<Decoration>> list;
    list.push_back(std::make_unique<NoMemory>());
    return list;
  };
  node(3).start();
  EXPECT_TRUE(catches_up(3));
}

// Node 3 has a state, but lacks entries that only the others' databases have.
class Streams : public OnDisk {
 protected:
  void fall_behind(std::uint64_t seed = 1) {
    SimulationOptions options = on_disk(seed);
    options.snapshot_every_bytes = 2048;
    options.replica.limits.retained_entries_max = 4;
    options.replica.limits.snapshot_chunk_bytes = 256;
    cluster_.emplace(options);
    ASSERT_TRUE(cluster_->found());
    ASSERT_TRUE(cluster_->append_now(1));
    cluster_->run(1s);
    node(3).kill();
    for (int i = 0; i < 60; ++i) ASSERT_TRUE(cluster_->append_now(1, std::string(300, 'x')));
    for (const std::uint64_t id : {1, 2}) node(id).take_snapshot();
    cluster_->run(2s);
    streamed_ = from_saved_ = 0;
    cluster_->lose([this](NodeId, NodeId, const Message& message) {
      const auto* const chunk = std::get_if<protocol::SnapshotChunk>(&message);
      if (chunk == nullptr) return false;
      (chunk->size == protocol::kStreamSize ? streamed_ : from_saved_) += chunk->bytes.size();
      return is_cut_ && chunk->size == protocol::kStreamSize && chunk->offset > 0;
    });
    node(3).start();
  }
  bool is_loading() {
    return node(3).ready() && node(3).view().snapshots.work == SnapshotWork::kLoading;
  }

  std::uint64_t streamed_ = 0;
  std::uint64_t from_saved_ = 0;
  bool is_cut_ = false;
};

TEST_F(Streams, NeitherEndSavesAWholeSnapshot) {
  fall_behind();
  const RoundNum last = node(1).applied();
  ASSERT_TRUE(cluster_->step_until([&] {
    if (!node(3).ready()) return false;
    for (auto& each : cluster_->nodes) {
      const auto saved = each->view().snapshots.saved;
      EXPECT_TRUE(!saved || saved->is_stub);
    }
    return node(3).view().snapshots.saved.value_or(SavedSnapshot()).round >= last;
  }));
  EXPECT_GT(streamed_, 60U * 300);
  EXPECT_EQ(from_saved_, 0U);
  EXPECT_TRUE(cluster_->append_now(3));
}

// H20. The source of a group's move erases its copy on this word.
TEST_F(Streams, TheirRoundsCountAsDurableOnlyWithTheirStub) {
  fall_behind();
  const RoundNum last = node(1).applied();
  ASSERT_TRUE(cluster_->step_until([&] { return node(3).ready(); }));
  const RoundNum before = node(3).view().durably_applied;
  ASSERT_GT(before, RoundNum(0));
  ASSERT_TRUE(cluster_->step_until([&] { return node(3).applied() >= last; }));
  ASSERT_LT(node(3).view().snapshots.saved.value_or(SavedSnapshot()).round, last);
  EXPECT_EQ(node(3).view().durably_applied, before);
  ASSERT_TRUE(cluster_->step_until([&] { return node(3).view().durably_applied >= last; }));
  EXPECT_GE(node(3).view().snapshots.saved.value_or(SavedSnapshot()).round, last);
}

TEST_F(Streams, APowerCutAtAnyStepOfTheSwitchLeavesAState) {
  for (int steps = 0; steps < 40; steps += 2) {
    fall_behind(1 + steps);
    ASSERT_TRUE(cluster_->step_until([&] { return is_loading(); }));
    cluster_->step_until([left = steps]() mutable { return left-- <= 0; });
    const RoundNum claimed = node(3).view().durably_applied;
    node(3).crash();
    cluster_->isolate(3);
    node(3).start();
    ASSERT_TRUE(cluster_->run_until(5s, [&] { return node(3).ready(); }));
    EXPECT_TRUE(node(3).has_state());
    EXPECT_GE(node(3).applied(), claimed);
    cluster_->isolate(3, false);
    EXPECT_TRUE(catches_up(3, 30s));
    EXPECT_EQ(cluster_->violations(), "");
  }
}

TEST_F(Streams, AReceiverThatRestartsGetsAnotherOneButNotForEver) {
  const auto receives_some = [this] {
    const std::uint64_t before = streamed_ + from_saved_;
    return cluster_->step_until([&] { return streamed_ + from_saved_ > before + 8000; });
  };
  for (const int restarts : {1, 3}) {
    fall_behind();
    cluster_->isolate(2);
    for (int restart = 0; restart < restarts; ++restart) {
      ASSERT_TRUE(receives_some());
      node(3).kill();
      node(3).start();
    }
    EXPECT_TRUE(catches_up(3, 30s));
    EXPECT_EQ(from_saved_ > 0, restarts > 1);
  }
}

TEST_F(Streams, AJournalThatIsLostWhileItsSnapshotLoadsCostsOnlyAnotherTransfer) {
  // Only a saved snapshot is loaded in place, so the stream must fail.
  is_cut_ = true;
  fall_behind();
  ASSERT_TRUE(cluster_->step_until([&] { return streamed_ > 0; }));
  for (const std::uint64_t id : {1, 2}) node(id).database().bytes_kept_for_views = 1 << 20;
  ASSERT_TRUE(cluster_->step_until([&] { return !node(3).has_state(); }, 30s));
  is_cut_ = false;
  for (const std::uint64_t id : {1, 2}) node(id).database().bytes_kept_for_views = 0;
  ASSERT_TRUE(cluster_->step_until([&] {
    const auto rows = node(3).database().connect()->open();
    return std::ranges::count(*rows, kFieldsRow, &HeadRow::key) == 0;
  }));
  node(3).kill();
  node(3).expect_memory_loss();
  for (const std::string& name : node(3).disk().names()) node(3).disk().rot(name, 10);
  node(3).start();
  ASSERT_TRUE(cluster_->run_until(5s, [&] { return node(3).ready(); }));
  EXPECT_FALSE(node(3).has_state());
  EXPECT_TRUE(catches_up(3, 30s));
}

TEST_F(Streams, TheStateGoesOnOnlyAfterItsStub) {
  fall_behind();
  ASSERT_TRUE(cluster_->step_until([&] { return is_loading(); }));
  ASSERT_TRUE(cluster_->step_until([&] { return node(3).has_state(); }));
  node(3).database().faults().background_stalls = true;
  const RoundNum streamed_to = node(3).view().applied;
  for (int i = 0; i < 3; ++i) ASSERT_TRUE(cluster_->append_now(1));
  cluster_->run(1s);
  EXPECT_EQ(node(3).view().applied, streamed_to);
  node(3).kill();
  node(3).database().faults().background_stalls = false;
  node(3).start();
  ASSERT_TRUE(catches_up(3, 30s));
  EXPECT_EQ(node(3).view().snapshots.saved.value().round, streamed_to);
  lose_database(3);
  EXPECT_TRUE(catches_up(3, 30s));
}

TEST_F(Streams, AStateThatWaitsLongForItsStubCountsAsHung) {
  fall_behind();
  ASSERT_TRUE(cluster_->step_until([&] { return is_loading(); }));
  ASSERT_TRUE(cluster_->step_until([&] { return node(3).has_state(); }));
  node(3).database().faults().background_stalls = true;
  ASSERT_TRUE(cluster_->append_now(1));
  cluster_->run(11s);
  EXPECT_TRUE(node(3).view().is_state_stuck);
  node(3).database().faults().background_stalls = false;
  EXPECT_TRUE(catches_up(3));
  EXPECT_FALSE(node(3).view().is_state_stuck);
}

TEST_F(Streams, DamageThatTheSenderMeetsLeavesTheReceiverAsItWas) {
  fall_behind();
  for (const std::uint64_t id : {1, 2}) {
    node(id).database().faults().broken = bit_of(DatabaseCall::kNextPiece);
  }
  EXPECT_FALSE(cluster_->step_until([&] { return is_loading(); }, 10s));
  EXPECT_GT(streamed_, 0U);
  EXPECT_TRUE(node(3).has_state());
}

TEST_F(Streams, ASavedSnapshotFollowsOneThatTheReceiverCannotWrite) {
  fall_behind();
  node(3).database().faults().broken = bit_of(DatabaseCall::kRestore);
  ASSERT_TRUE(cluster_->step_until([&] { return node(3).database().has_failed; }));
  EXPECT_TRUE(node(3).has_state());
  EXPECT_TRUE(catches_up(3, 30s));
  EXPECT_GT(streamed_, 0U);
}

TEST_F(Streams, OneThatMakesTheSendersDatabaseGrowGivesWayToASavedSnapshot) {
  is_cut_ = true;
  fall_behind();
  ASSERT_TRUE(cluster_->step_until([&] { return streamed_ > 0; }));
  EXPECT_FALSE(has_reached(probes_.counts(), "sender.stream-fails"));
  for (const std::uint64_t id : {1, 2}) node(id).database().bytes_kept_for_views = 1 << 20;
  cluster_->run(500ms);
  EXPECT_TRUE(has_reached(probes_.counts(), "sender.stream-fails"));
  EXPECT_TRUE(catches_up(3, 30s));
  EXPECT_GT(from_saved_, 60U * 300);
}

TEST_F(OnDisk, AStartWaitsUntilItsDatabaseSyncs) {
  found();
  node(2).kill();
  node(2).database().faults() = {.busy_share = 1, .busy = bit_of(DatabaseCall::kSync)};
  node(2).start();
  cluster_->run(5s);
  EXPECT_FALSE(node(2).ready());
  EXPECT_EQ(node(2).stopped(), absl::OkStatus());
  node(2).database().faults() = {};
  EXPECT_TRUE(catches_up(2));
}

}  // namespace
}  // namespace synod::simulation::on_disk_test
