// A busy leader that falls silent is replaced soon, and one that only pauses stays (ADR 91).
#include <gtest/gtest.h>

#include "protocol/shared/trust_limit.hpp"
#include "simulation/gray_cluster.hpp"

namespace synod::simulation {
namespace {

using namespace std::chrono_literals;

// Nodes 2 and 3 have had a client for five seconds.
class Busy : public GrayCluster {
 public:
  explicit Busy(SimulationOptions given = with_short_trust()) : GrayCluster(std::move(given)) {
    for (const std::uint64_t id : {2, 3}) add_client(id, 50ms);
    run(5s);
  }

  // Cuts the leader off, and returns the time until the next append succeeds.
  [[nodiscard]] Duration failover() {
    const Timestamp began = now();
    const std::uint64_t silent = leader();
    isolate(silent);
    EXPECT_TRUE(append_now(silent % 3 + 1));
    return now().since(began);
  }
  void pause(std::initializer_list<std::uint64_t> ids, Duration length) {
    for (const std::uint64_t id : ids) node(id).pause();
    run(length);
    for (const std::uint64_t id : ids) node(id).resume();
  }
};

int beats_of_node_1(GrayCluster& cluster, Duration length) {
  int beats = 0;
  cluster.lose([&beats](NodeId from, NodeId to, const Message& message) {
    const bool is_beat = std::holds_alternative<protocol::Beat>(message);
    beats += is_beat && from == NodeId(1) && to == NodeId(2) ? 1 : 0;
    return false;
  });
  cluster.run(length);
  cluster.lose(nullptr);
  return beats;
}

TEST(SilentLeader, IsReplacedAfterAThirdOfASecondOnALocalNetwork) {
  for (std::uint64_t seed = 1; seed <= 5; ++seed) {
    SimulationOptions options;
    options.seed = seed;
    EXPECT_LE(Busy(with_short_trust(options)).failover(), 350ms) << seed;
  }
}

TEST(SilentLeader, IsTrustedForATimeOutThatTheUserHasSet) {
  SimulationOptions options;
  options.replica.quorum_timeout = 1s;
  EXPECT_GE(Busy(options).failover(), 900ms);
}

TEST(SilentLeader, IsTrustedLongerIfItIsFarAway) {
  Busy cluster;
  cluster.set_links_of(1, 100ms);
  cluster.run(2s);
  const Duration failover = cluster.failover();
  EXPECT_GE(failover, 600ms);
  EXPECT_LE(failover, 750ms);
}

TEST(SilentLeader, AFirstPauseOfAFifthOfASecondCausesNoElection) {
  for (Duration phase = 0ms; phase < 50ms; phase += 7ms) {
    Busy cluster;
    cluster.run(phase);
    cluster.pause({1}, 200ms);
    cluster.run(2s);
    EXPECT_EQ(cluster.elections(), 0U) << phase.count();
  }
}

TEST(SilentLeader, ShortPausesPrepareForLongerOnesUntilTheyAreForgotten) {
  Busy cluster;
  for (const Duration pause : {200ms, 500ms, 800ms}) {
    cluster.pause({1}, pause);
    cluster.run(2s);
  }
  EXPECT_EQ(cluster.elections(), 0U);

  protocol::TrustLimit trust(with_short_trust().replica);
  trust.note_delay(Timestamp(), Timestamp().after(800ms));
  auto limit_after = [&trust, round = RoundNum(0)](Duration time) mutable {
    for (Duration load = 0s; load <= 2s; load += 250ms)
      trust.review(true, round = round.next(), Timestamp().after(time + load));
    return trust.limit();
  };
  EXPECT_EQ(limit_after(15min), Duration::max());
  EXPECT_EQ(limit_after(35min), 600ms);
}

TEST(SilentLeader, ALoadThatIsSlowFromItsBeginningCausesNoElection) {
  GrayCluster cluster(with_short_trust());
  cluster.run(5s);
  cluster.add_client(1, 0ms);
  cluster.run(300ms);
  cluster.starve(1, 600ms, 700ms);
  cluster.run(30s);
  EXPECT_EQ(cluster.elections(), 0U);
}

TEST(SilentLeader, FollowersDoNotCountATimeInWhichTheyStoodStillToo) {
  Busy cluster;
  cluster.node(1).pause();
  cluster.run(5ms);  // Its last messages arrive.
  cluster.pause({2, 3}, 600ms);
  cluster.run(40ms);
  cluster.node(1).resume();
  cluster.run(2s);
  EXPECT_EQ(cluster.elections(), 0U);
}

TEST(SilentLeader, AnOutageDoesNotProlongTheTrust) {
  Busy cluster;
  cluster.pause({3}, 3s);
  cluster.run(3s);
  EXPECT_LE(cluster.failover(), 350ms);
}

TEST(SilentLeader, OnlyABusyLeaderBeatsMoreOften) {
  GrayCluster cluster(with_short_trust());
  cluster.run(2s);
  EXPECT_LE(beats_of_node_1(cluster, 10s), 41);
  cluster.add_client(1, 50ms);
  cluster.run(2s);
  EXPECT_NEAR(beats_of_node_1(cluster, 10s), 200, 2);
}

}  // namespace
}  // namespace synod::simulation
