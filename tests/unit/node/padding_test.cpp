// What a node tells its journal about the format, and what it makes of the padding.
#include <algorithm>
#include <chrono>

#include "support/small_cluster.hpp"

namespace synod::testing {
namespace {

void start_plain_nodes(SmallCluster& cluster) {
  cluster.decorate = [](std::uint64_t /*id*/, Journal& /*journal*/) {
    return SmallCluster::Decorations();
  };
  cluster.start_all();
  cluster.world.run_for(std::chrono::seconds(3));
}

// Each is a batch of its own. Returns the largest size that the journal of node 1 has had.
std::uint64_t append_tiny_entries(SmallCluster& cluster, int count) {
  std::uint64_t largest = 0;
  for (int i = 0; i < count; ++i) {
    bool has_ended = false;
    AppendRequest request = SmallCluster::request_for("x");
    request.done = [&has_ended](const auto& /*receipt*/) { has_ended = true; };
    cluster.node(1).runner.append(std::move(request));
    EXPECT_TRUE(cluster.wait([&has_ended] { return has_ended; }));
    largest = std::max(largest, cluster.node(1).journal.size());
  }
  return largest;
}

TEST(NodePadding, BeginsByItselfAndShowsInTheStatus) {
  SmallCluster cluster(1);
  start_plain_nodes(cluster);
  append_tiny_entries(cluster, 3);
  EXPECT_EQ(cluster.node(1).runner.disk().writes.path, WritePath::kDirect);
}

TEST(NodePadding, CountsTowardsTheNextSnapshot) {
  constexpr std::uint64_t kSnapshotEveryBytes = 32u << 10;
  SmallCluster cluster(1);
  cluster.options.replica.snapshot_every_bytes = kSnapshotEveryBytes;
  start_plain_nodes(cluster);
  EXPECT_LT(append_tiny_entries(cluster, 400), 2 * kSnapshotEveryBytes);
}

}  // namespace
}  // namespace synod::testing
