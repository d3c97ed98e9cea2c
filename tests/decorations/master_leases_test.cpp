#include <synod/decorations/master_leases.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "simulation/scripted_cluster.hpp"

namespace synod::simulation {
namespace {

using namespace std::chrono_literals;

// Clients read by lease at every node, all the time, and check each answer.
class LeasedCluster : public ScriptedCluster {
 public:
  explicit LeasedCluster(std::uint64_t size, std::vector<std::int64_t> drift_ppm = {})
      : ScriptedCluster(options_of(size), 0, std::move(drift_ppm)) {
    options.decorations = [this](NodeId) {
      std::vector<std::unique_ptr<Decoration>> decorations;
      decorations.push_back(std::make_unique<MasterLeases>(MasterLeases::Options{duration}));
      return decorations;
    };
    EXPECT_TRUE(found());
    EXPECT_TRUE(append_now(1));
  }

  void read(SimulatedNode& at) {
    ReadRequest request;
    request.only_by_lease = true;
    request.deadline = at.local_now().after(50ms);
    request.done = [this, &at, bound = world.checker.read_begins()](const absl::Status& status) {
      if (!status.ok()) return;
      ++served;
      world.checker.on_read(at.id(), bound, at.applied());
    };
    at.read(std::move(request));
  }
  // Also at a node that stands still: its reads wait until it goes on.
  void read_for(Duration length, int reads_each_time = 1) {
    for (Duration passed = 0ms; passed < length; passed += 2ms) {
      for (auto& each : nodes) {
        if (!each->ready() || !each->view().leader.is_self()) continue;
        for (int i = 0; i < reads_each_time; ++i) read(*each);
      }
      run(2ms);
    }
  }
  void write_at(std::uint64_t id) {
    if (node(id).ready() && !node(id).paused()) append(node(id), "w", 3s, [](bool) {});
  }

  Duration duration = 400ms;  // For the nodes that start from now on.
  std::uint64_t served = 0;

 private:
  static SimulationOptions options_of(std::uint64_t size) {
    SimulationOptions made;
    made.nodes = size;
    made.replica.campaign_timeout = 100ms;
    made.replica.retransmit_after = 10ms;
    made.replica.back_off = 5ms;
    return made;
  }
};

// The other nodes try to take over at once, while the old leader is still read from.
void attack(LeasedCluster& cluster) {
  Prng& prng = cluster.prng;
  const std::uint64_t size = cluster.nodes.size();
  const std::uint64_t leader = std::max<std::uint64_t>(cluster.leader(), 1);
  const std::uint64_t rival = 1 + (leader + prng.below(size - 1)) % size;
  cluster.duration = prng.between(20ms, 600ms);
  switch (prng.below(5)) {
    case 0:
      cluster.node(leader).pause();
      break;
    case 1:
      cluster.node(leader).transfer_leadership(NodeId(rival));
      break;
    case 2:
      for (auto& each : cluster.nodes) {
        if (each->id() == NodeId(leader)) continue;
        each->crash();
        each->start();
      }
      cluster.read_for(20ms);
      [[fallthrough]];
    default:
      cluster.isolate(leader);
  }
  for (int i = 0; i < 8; ++i) {
    cluster.write_at(rival);
    cluster.read_for(100ms, 4);
  }
  cluster.node(leader).resume();
  cluster.read_for(10ms);
  cluster.isolate(leader, false);
  cluster.read_for(prng.between(10ms, 300ms), 4);
}

TEST(MasterLeases, ADurationOfZeroEndsReadsByLeaseAtOnce) {
  LeasedCluster cluster(3);
  cluster.read_for(100ms);
  ASSERT_TRUE(cluster.node(1).view().has_lease);
  static_cast<MasterLeases*>(cluster.node(1).decoration("master_leases"))->set_options({0s});
  cluster.isolate(1);
  bool is_served = false;
  cluster.node(1).read(
      {Timestamp::max(), [&](const absl::Status& status) { is_served = status.ok(); }});
  cluster.run(20s);
  EXPECT_FALSE(is_served);
}

TEST(MasterLeases, AMillionReadsUnderAttackAreNeverStale) {
  LeasedCluster cluster(5, {-100'000, 100'000, 100'000, -100'000, 100'000});
  while (cluster.served < 1'000'000 && cluster.world.checker.ok()) {
    attack(cluster);
    ASSERT_LT(cluster.world.scheduler.now(), Timestamp().after(2h));
  }
  EXPECT_EQ(cluster.violations(), "");
  EXPECT_GT(cluster.world.mandates_won, 300u);
}

// The control: the same attack finds a stale read if the clocks break their bound.
TEST(MasterLeases, ClocksBeyondTheBoundGiveAStaleRead) {
  LeasedCluster cluster(5, {-250'000, 250'000, 250'000, -250'000, 250'000});
  for (int i = 0; i < 300 && cluster.world.checker.ok(); ++i) attack(cluster);
  EXPECT_THAT(cluster.violations(), ::testing::HasSubstr("I11"));
}

TEST(MasterLeases, AReadSendsNothingAndSyncsNothing) {
  LeasedCluster cluster(3);
  // The append causes three more syncs, a second apart: the nodes report their last votes, record
  // those of the others, and write the journal's mark.
  cluster.read_for(4s);
  const auto syncs = [&] { return cluster.node(1).syncs() + cluster.node(2).syncs(); };
  const std::uint64_t syncs_before = syncs();
  std::uint64_t asked = 0;
  cluster.world.network.on_delivery([&](NodeId, NodeId, const Received& received, auto) {
    const std::string_view kind = kind_of(received.message);
    asked += kind == "beat" || kind == "echo" ? 0 : 1;
  });
  cluster.served = 0;
  cluster.read_for(1s, 10);
  EXPECT_EQ(cluster.served, 5000u);
  EXPECT_LE(asked, 11u * 4);  // Two requests and two grants every 100 ms.
  EXPECT_EQ(syncs(), syncs_before);
}

TEST(MasterLeases, OnlyALeaderThatIsReadFromDelaysTheNextOne) {
  for (const bool is_read : {false, true}) {
    LeasedCluster cluster(3);
    cluster.read_for(1s);
    if (!is_read) cluster.run(1s);
    cluster.node(1).kill();
    EXPECT_EQ(cluster.run_until(250ms, [&] { return cluster.leader() != 0; }), !is_read);
    EXPECT_TRUE(cluster.run_until(200ms, [&] { return cluster.leader() != 0; }));
  }
}

}  // namespace
}  // namespace synod::simulation
