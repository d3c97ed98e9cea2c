// Damage at rest disappears from the disks of running nodes.
#include <gtest/gtest.h>

#include "simulation/scripted_cluster.hpp"

namespace synod::simulation {
namespace {

class DamageAtRest : public testing::Test {
 protected:
  // Leaves an idle cluster in which each node has a snapshot and several segments.
  void begin(SimulationOptions options = {}) {
    options.snapshot_every_bytes = 0;
    cluster_.emplace(options);
    ASSERT_TRUE(cluster_->found());
    for (int i = 0; i < 30; ++i) {
      if (i == 10) take_snapshots();
      ASSERT_TRUE(cluster_->append_now(1, std::string(1000, 'x')));
    }
    cluster_->run(std::chrono::seconds(2));
  }
  void take_snapshots() {
    for (auto& node : cluster_->nodes) node->take_snapshot();
    cluster_->run(std::chrono::seconds(1));
  }
  // In the first file of this kind, at every node.
  void rot(const std::string& kind) {
    for (auto& node : cluster_->nodes) {
      std::vector<std::string> names = node->disk().names();
      std::erase_if(names, [](const std::string& name) { return name.ends_with(".new"); });
      const auto name = std::ranges::lower_bound(names, kind);
      ASSERT_TRUE(node->disk().rot(*name, 100));
    }
  }
  bool all(const std::function<bool(SimulatedNode&)>& holds) {
    return std::ranges::all_of(cluster_->nodes, [&](auto& node) { return holds(*node); });
  }
  bool are_repaired(std::uint64_t times, Duration within = std::chrono::seconds(8)) {
    return cluster_->run_until(within, [&] {
      return all([&](SimulatedNode& node) { return node.scrub().damage_repaired == times; });
    });
  }
  static bool is_whole(SimulatedNode& node) { return node.audit().whole; }
  // The checker objects if a node gives up its memory.
  void expect_a_power_failure_to_lose_nothing() {
    const RoundNum applied = cluster_->node(1).applied();
    for (auto& node : cluster_->nodes) node->crash();
    ASSERT_TRUE(cluster_->found());
    EXPECT_TRUE(cluster_->append_now(2));
    EXPECT_GT(cluster_->node(2).applied(), applied);
  }
  void TearDown() override { EXPECT_EQ(cluster_->violations(), ""); }

  std::optional<ScriptedCluster> cluster_;
};

TEST_F(DamageAtRest, IsGoneFromAllDisksOfAnIdleCluster) {
  begin();
  const RoundNum applied = cluster_->node(1).applied();
  std::uint64_t times = 0;
  // From the second on, no round has passed since the last snapshot.
  for (const char* const kind : {"segment", "snapshot", "segment", "mark"}) {
    rot(kind);
    ASSERT_TRUE(are_repaired(++times)) << kind;
    cluster_->run(std::chrono::seconds(1));
    EXPECT_TRUE(all(is_whole)) << kind;
  }
  EXPECT_EQ(cluster_->node(1).applied(), applied);
  EXPECT_EQ(cluster_->node(1).scrub().damage_found, times);
  expect_a_power_failure_to_lose_nothing();
}

TEST_F(DamageAtRest, StaysIfTheCheckIsOff) {
  SimulationOptions options;
  options.replica.scrub_bytes_per_second = 0;
  begin(options);
  rot("segment");
  cluster_->run(std::chrono::seconds(20));
  EXPECT_TRUE(all([](SimulatedNode& node) { return !is_whole(node) && node.scrub().bytes == 0; }));
}

TEST_F(DamageAtRest, IsRepairedWhenAFullDiskHasSpaceAgain) {
  begin();
  rot("segment");
  for (auto& node : cluster_->nodes) node->disk_faults().capacity = node->disk().used();
  cluster_->run(std::chrono::seconds(10));
  EXPECT_TRUE(all([](SimulatedNode& node) { return node.scrub().has_damage(); }));
  for (auto& node : cluster_->nodes) node->disk_faults().capacity.reset();
  ASSERT_TRUE(are_repaired(1, std::chrono::seconds(20)));
  expect_a_power_failure_to_lose_nothing();
}

}  // namespace
}  // namespace synod::simulation
