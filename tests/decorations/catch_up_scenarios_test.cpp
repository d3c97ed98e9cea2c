// What catch-up promises, in simulated clusters.
#include <algorithm>
#include <iostream>
#include <set>

#include <gtest/gtest.h>
#include <synod/decorations/catch_up.hpp>

#include "decorations/steady_cluster.hpp"

namespace synod::simulation {
namespace {

using namespace std::chrono_literals;

// Node 1 leads, and the last node falls behind. Each link carries 4 MB a second.
class LaggingCluster : public ScriptedCluster {
 public:
  static constexpr NetworkConditions kLink{
      .delay_min = 1ms, .delay_mean = 0ms, .bytes_per_second = 4'000'000};

  struct Setup {
    std::uint64_t nodes = 3;
    std::size_t entry_bytes = 1000;
    std::uint64_t reserve = Limits().retained_entries_max;
    std::uint64_t backlog_bytes = Limits().backlog_bytes_max;
    bool is_decorated = true;
    CatchUp::Options catch_up = {};
  };

  explicit LaggingCluster(const Setup& setup)
      : ScriptedCluster(options_of(setup)), entry_(setup.entry_bytes, 'x') {
    world.network.set_conditions(kLink);
    world.network.on_delivery([this](NodeId from, NodeId to, const Received& received, auto) {
      watch(from, to, received.message);
    });
    world.watcher = [this](NodeId, const Event& event) {
      snapshots += std::holds_alternative<Installed>(event) ? 1 : 0;
    };
    EXPECT_TRUE(found() && append_now(1));
  }
  ~LaggingCluster() { EXPECT_EQ(violations(), ""); }

  SimulatedNode& laggard() { return *nodes.back(); }

  // The others append as fast as they can meanwhile. Returns how long they took.
  Duration miss(std::uint64_t entries) {
    laggard().kill();
    const Timestamp began = now();
    const std::uint64_t goal = appended + entries;
    for (std::uint64_t asked = appended; appended < goal; run(1ms)) {
      for (; asked < std::min(goal, appended + 128); ++asked) append_one();
    }
    return now().since(began);
  }
  void append_one() {
    append(node(1), entry_, 10s, [this, began = now()](bool ok) {
      EXPECT_TRUE(ok);
      ++appended;
      longest_append = std::max(longest_append, now().since(began));
    });
  }
  Duration time_to_catch_up() {
    const Timestamp began = now();
    if (!laggard().up()) laggard().start();
    const RoundNum goal = node(1).applied();
    EXPECT_TRUE(run_until(30s, [&] { return laggard().ready() && laggard().applied() >= goal; }));
    return now().since(began);
  }
  // The leader appends at a fixed rate, whatever the answers do, until the laggard is level.
  Duration catch_up_under_load(std::uint64_t each_second) {
    const Timestamp began = now();
    longest_append = 0ms;
    laggard().start();
    const auto is_level = [this] {
      return laggard().ready() && laggard().applied().plus(20) >= node(1).applied();
    };
    std::uint64_t before = appended;
    for (std::uint64_t asked = 0, ms = 1; !is_level() && ms < 60'000; ++ms, run(1ms)) {
      if (ms % 1000 == 0) {
        lowest_rate = std::min(lowest_rate, appended - std::exchange(before, appended));
      }
      for (; asked < each_second * ms / 1000; ++asked) append_one();
    }
    EXPECT_TRUE(is_level());
    const Duration took = now().since(began);
    EXPECT_TRUE(append_now(1));  // The earlier ones end before it.
    return took;
  }

  std::uint64_t fetched = 0;                 // Entries in answers to the laggard.
  std::map<std::uint64_t, int> ranges_from;  // The decoration's fetches, by their peer.
  int ranges_repeated = 0;                   // They began with a round that had arrived.
  int snapshots = 0;
  std::uint64_t appended = 0;
  Duration longest_append = 0ms;
  std::uint64_t lowest_rate = UINT64_MAX;  // Appends that ended in one second.

 private:
  static SimulationOptions options_of(const Setup& setup) {
    SimulationOptions made;
    made.nodes = setup.nodes;
    made.concurrency = 1024;
    made.snapshot_every_bytes = 64u << 20;
    made.replica.limits.retained_entries_max = setup.reserve;
    made.replica.limits.backlog_bytes_max = setup.backlog_bytes;
    made.decorations = [setup](NodeId) {
      std::vector<std::unique_ptr<Decoration>> decorations;
      if (setup.is_decorated) decorations.push_back(std::make_unique<CatchUp>(setup.catch_up));
      return decorations;
    };
    return made;
  }

  // The node's own questions begin with the first round that it has not applied.
  void watch(NodeId from, NodeId to, const Message& message) {
    if (const auto* answer = std::get_if<protocol::Entries>(&message);
        answer && to == laggard().id()) {
      fetched += answer->entries.size();
      for (const PlacedEntry& placed : answer->entries) arrived_.insert(placed.round);
    }
    const auto* const fetch = std::get_if<protocol::Fetch>(&message);
    if (fetch == nullptr || from != laggard().id() || !laggard().ready()) return;
    if (fetch->first <= laggard().applied().next()) return;
    ++ranges_from[to.value()];
    ranges_repeated += arrived_.contains(fetch->first) ? 1 : 0;
  }

  std::string entry_;
  std::set<RoundNum> arrived_;
};

// Prints the results as a table.
TEST(CatchUpScenario, UsesTheLinksOfAllPeersAndFetchesLittleTwice) {
  for (const std::uint64_t nodes : {3u, 5u}) {
    for (const std::size_t bytes : {100u, 1000u, 50'000u}) {
      const std::uint64_t entries = std::min<std::uint64_t>(12'000'000 / bytes, 40'000);
      LaggingCluster plain({.nodes = nodes, .entry_bytes = bytes, .is_decorated = false});
      LaggingCluster cluster({.nodes = nodes, .entry_bytes = bytes});
      plain.miss(entries);
      cluster.miss(entries);
      const Duration without = plain.time_to_catch_up();
      const Duration with = cluster.time_to_catch_up();
      const std::uint64_t percent = 100 * cluster.fetched / entries;
      std::cout << "| " << nodes << " | " << entries << " of " << bytes << " bytes | "
                << without / 1ms << " ms | " << with / 1ms << " ms | " << percent << "% |\n";
      EXPECT_LT(with, nodes == 3 ? without * 3 / 4 : without * 3 / 5);
      EXPECT_LE(percent, 125u);
    }
  }
}

TEST(CatchUpScenario, AFarPeerIsNotAskedWhileNearOnesAreFree) {
  LaggingCluster cluster({.nodes = 5, .catch_up = {.in_flight_max = 2}});
  cluster.miss(10'000);
  cluster.world.network.set_conditions(NodeId(2), NodeId(5), NetworkConditions{.delay_min = 200ms});
  cluster.time_to_catch_up();
  EXPECT_EQ(cluster.ranges_from[2], 0);
  EXPECT_GT(cluster.ranges_from[3] + cluster.ranges_from[4], 5);
}

TEST(CatchUpScenario, TheOthersTakeOverFromAPeerThatFallsSilent) {
  LaggingCluster cluster({.nodes = 5});
  cluster.miss(12'000);
  cluster.laggard().start();
  ASSERT_TRUE(cluster.run_until(2s, [&] { return cluster.ranges_from[3] > 0; }));
  cluster.isolate(3);
  EXPECT_LT(cluster.time_to_catch_up(), 1500ms) << "one link needs three seconds";
}

TEST(CatchUpScenario, ResumesAfterABreakOfAllLinks) {
  LaggingCluster cluster({.nodes = 5});
  cluster.miss(12'000);
  cluster.laggard().start();
  ASSERT_TRUE(cluster.run_until(2s, [&] { return cluster.fetched > 3000; }));
  cluster.isolate(5);
  cluster.run(3s);
  cluster.isolate(5, false);
  cluster.ranges_from.clear();
  cluster.time_to_catch_up();
  EXPECT_GE(cluster.ranges_from.size(), 3u);
  EXPECT_EQ(cluster.ranges_repeated, 0);
}

// The node's own answers come from the leader, too: one at a time.
TEST(CatchUpScenario, AsksNothingOfALeaderThatIsAtWork) {
  LaggingCluster cluster({});
  cluster.miss(10'000);
  cluster.catch_up_under_load(1000);
  EXPECT_EQ(cluster.ranges_from[1], 0);
  EXPECT_GT(cluster.ranges_from[2], 5);
}

// The control: if the sender of the snapshot has little room for a backlog, appends are slowed.
TEST(CatchUpScenario, TenReservesAreMadeUpByOneSnapshotAndARangeWhileAppendsKeepTheirRate) {
  constexpr std::uint64_t kReserve = 2000;
  for (const bool is_control : {false, true}) {
    LaggingCluster cluster({.reserve = kReserve,
                            .backlog_bytes = is_control ? 4'000'000 : Limits().backlog_bytes_max});
    const Duration away = cluster.miss(10 * kReserve);
    const auto capacity = static_cast<std::uint64_t>(10 * kReserve * 1s / away);
    const Duration took = cluster.catch_up_under_load(capacity / 2);
    std::cout << "away " << away / 1ms << " ms at " << capacity << " appends a second; level after "
              << took / 1ms << " ms and " << cluster.fetched << " entries; longest append "
              << cluster.longest_append / 1.0ms << " ms; lowest rate " << cluster.lowest_rate
              << "\n";
    EXPECT_EQ(cluster.snapshots, 1);
    EXPECT_GT(took, 2s);
    EXPECT_EQ(cluster.lowest_rate >= capacity / 2 * 97 / 100, !is_control);
    EXPECT_GT(cluster.fetched, 0u);
  }
}

// Node 4 is not a member, but nodes 1 and 2 list it and serve it. Node 3 hears only its answers.
TEST(CatchUpScenario, ANodeOutsideTheClusterIsASourceIfItIsListed) {
  for (const bool is_listed : {false, true}) {
    SteadyCluster cluster(/*spares=*/1);
    cluster.decorate<CatchUp>();
    cluster.world.vary_options = [is_listed](ReplicaOptions& options) {
      if (options.id < NodeId(3) || is_listed) options.peers = {NodeId(4)};
      if (options.id == NodeId(4)) options.peers = {NodeId(1), NodeId(2)};
    };
    ASSERT_TRUE(cluster.found(5s));
    cluster.node(4).start();
    cluster.lose([](NodeId from, NodeId to, const Message& message) {
      return to == NodeId(3) &&
             (from != NodeId(4) || !std::holds_alternative<protocol::Entries>(message));
    });
    for (int i = 0; i < 100; ++i) ASSERT_TRUE(cluster.settle(*cluster.ask(1)));
    EXPECT_EQ(cluster.step_until([&] { return cluster.items(3).size() == 100; }, 60s), is_listed);
    EXPECT_TRUE(cluster.agree());
  }
}

}  // namespace
}  // namespace synod::simulation
