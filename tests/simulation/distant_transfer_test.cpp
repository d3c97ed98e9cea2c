// The lead goes to the node that was named, however far away it is, and whatever the load.
#include <gtest/gtest.h>

#include "simulation/gray_cluster.hpp"

namespace synod::simulation {
namespace {

using namespace std::chrono_literals;

// Moves the lead to node 3 and back, ten times. Each transfer must cost exactly one election.
void transfer_back_and_forth(GrayCluster& cluster, Duration pause) {
  for (std::uint64_t done = 0; done < 20; ++done) {
    cluster.run(pause);
    const std::uint64_t successor = done % 2 == 0 ? 3 : 1;
    cluster.node(cluster.leader()).transfer_leadership(NodeId(successor));
    ASSERT_TRUE(cluster.run_until(30s, [&] { return cluster.transfers.size() > done; }));
    ASSERT_EQ(cluster.transfers.back().failure, "") << "transfer " << done;
    ASSERT_EQ(cluster.leader(), successor);
    ASSERT_EQ(cluster.elections(), done + 1);
  }
}

TEST(DistantTransfer, ANodeHasCaughtUpAlthoughManyWindowsPassDuringItsRoundTrip) {
  GrayCluster cluster({});
  cluster.set_regions(/*far=*/3);
  for (int client = 0; client < 30; ++client) cluster.add_client(1, 0ms);
  cluster.run(1s);
  ASSERT_GT(cluster.appends_in(70ms), 3 * cluster.options.concurrency);
  transfer_back_and_forth(cluster, 500ms);
}

TEST(DistantTransfer, TheOthersWaitForTheSuccessorAndItWaitsForTheirPromises) {
  for (const Duration round_trip : {100ms, 290ms, 440ms, 590ms, 700ms}) {
    SCOPED_TRACE(round_trip.count());
    GrayCluster cluster({});
    cluster.set_links_of(3, round_trip);
    cluster.add_client(1, 50ms);
    transfer_back_and_forth(cluster, 3s);
  }
}

TEST(DistantTransfer, ALeaderHandsOverAlthoughItNeverRunsForAWholeRoundTrip) {
  GrayCluster cluster({});
  cluster.set_regions(/*far=*/1);
  cluster.starve(1, 570ms, 600ms);
  cluster.run(2s);
  cluster.node(2).transfer_leadership(NodeId(2));
  cluster.run(3s);
  EXPECT_EQ(cluster.leader(), 2U);
}

TEST(DistantFollower, NeedsOneRoundTripForOverlappingAppendsAlsoIfItWasNearAtFirst) {
  GrayCluster cluster({});
  for (int client = 0; client < 8; ++client) {
    cluster.add_client(3, 10ms);
    cluster.run(3ms);
  }
  cluster.run(2s);
  for (const std::uint64_t id : {1, 2}) cluster.set_links_of(id, 70ms);
  cluster.run(15s);
  EXPECT_GE(cluster.appends_in(9s), 8U * 100);
}

}  // namespace
}  // namespace synod::simulation
