// Limits::snapshot_rate_max, and transfers that go on after a break.
#include <algorithm>
#include <map>

#include <gtest/gtest.h>

#include "simulation/scripted_cluster.hpp"

namespace synod::simulation {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

// Of five nodes, the last ones need a snapshot of about 300 kB, and hear only node 1.
class SnapshotRateTest : public testing::Test {
 protected:
  void fall_behind(std::uint64_t rate, std::vector<std::uint64_t> behind,
                   std::uint32_t chunk_bytes = Limits().snapshot_chunk_bytes) {
    SimulationOptions options;
    options.nodes = 5;
    options.buggify = false;
    options.replica.limits.retained_entries_max = 8;
    options.replica.limits.snapshot_rate_max = rate;
    options.replica.limits.snapshot_chunk_bytes = chunk_bytes;
    behind_ = std::move(behind);
    cluster_.emplace(options);
    ASSERT_TRUE(cluster_->found());
    for (const std::uint64_t id : behind_) cluster_->isolate(id);
    for (int i = 0; i < 300; ++i) ASSERT_TRUE(cluster_->append_now(1, std::string(1000, 'x')));
    // A follower that has fallen behind by chance would share its older snapshot.
    const auto serves_nobody = [this] {
      return cluster_->node(1).view().snapshots.receivers.empty();
    };
    ASSERT_TRUE(cluster_->run_until(seconds(3600), serves_nobody));
    cluster_->node(1).take_snapshot();
    cluster_->run(seconds(1));
    size_ = cluster_->node(1).view().snapshots.saved.value().size;
    goal_ = cluster_->node(1).applied();
    cluster_->world.network.on_delivery(
        [this](NodeId, NodeId to, const Received& received, std::span<const std::byte>) {
          const auto* const chunk = std::get_if<protocol::SnapshotChunk>(&received.message);
          if (chunk != nullptr) received_[to.value()] += chunk->bytes.size();
        });
    cut(false);
  }
  void cut(bool is_cut) {
    for (const std::uint64_t id : behind_) {
      cluster_->world.network.cut(NodeId(1), NodeId(id), is_cut);
      cluster_->world.network.cut(NodeId(id), NodeId(1), is_cut);
    }
  }
  std::uint64_t sent() const {
    std::uint64_t sum = 0;
    for (const auto& [id, bytes] : received_) sum += bytes;
    return sum;
  }
  bool have_arrived() {
    return std::ranges::all_of(
        behind_, [this](std::uint64_t id) { return cluster_->node(id).applied() >= goal_; });
  }
  // No second may exceed the rate by more than the credit of a tenth, and one answer.
  void expect_transfer_at(std::uint64_t rate) {
    ASSERT_TRUE(cluster_->run_until(seconds(10), [this] { return sent() > 0; }));
    const std::uint64_t seconds_max = behind_.size() * size_ / rate * 11 / 10 + 2;
    for (std::uint64_t second = 0; second < seconds_max && !have_arrived(); ++second) {
      const std::uint64_t before = sent();
      cluster_->run(seconds(1));
      ASSERT_LE(sent() - before, rate * 5 / 4);
    }
    EXPECT_TRUE(have_arrived()) << sent() << " bytes";
    EXPECT_EQ(sent(), behind_.size() * size_) << "no byte goes twice";
  }
  void TearDown() override { EXPECT_EQ(cluster_->violations(), ""); }

  std::optional<ScriptedCluster> cluster_;
  std::vector<std::uint64_t> behind_;
  std::map<std::uint64_t, std::uint64_t> received_;
  std::uint64_t size_ = 0;
  RoundNum goal_;
};

TEST_F(SnapshotRateTest, TheSenderReachesTheRateAndDoesNotExceedIt) {
  fall_behind(30'000, {5}, 1024);
  expect_transfer_at(30'000);
}

// One whole chunk would take more than two minutes, and a receiver waits little more than a second.
TEST_F(SnapshotRateTest, ARateFarBelowOneChunkASecondDoesNotMakeTheReceiverGiveUp) {
  fall_behind(2000, {5});
  expect_transfer_at(2000);
}

TEST_F(SnapshotRateTest, TheLimitIsForAllReceiversTogether) {
  fall_behind(30'000, {4, 5});
  expect_transfer_at(30'000);
}

TEST_F(SnapshotRateTest, ReceiversShareTheRateEqually) {
  fall_behind(10'000, {4, 5});
  ASSERT_TRUE(cluster_->run_until(seconds(100), [this] { return sent() > size_; }));
  EXPECT_GT(std::min(received_[4], received_[5]), size_ * 2 / 5);
}

TEST_F(SnapshotRateTest, ASlowTransferOutlastsNewerSnapshots) {
  fall_behind(30'000, {5});
  ASSERT_TRUE(cluster_->run_until(seconds(20), [this] { return sent() > size_ / 10; }));
  for (int i = 0; i < 20; ++i) {
    ASSERT_TRUE(cluster_->append_now(1, "x", milliseconds(500)));
    cluster_->node(1).take_snapshot();
    cluster_->run(milliseconds(300));
  }
  EXPECT_TRUE(cluster_->run_until(seconds(10), [this] { return have_arrived(); }));
  EXPECT_EQ(sent(), size_);
}

TEST_F(SnapshotRateTest, ATransferGoesOnWhereAShortBreakStoppedIt) {
  fall_behind(30'000, {5});
  ASSERT_TRUE(cluster_->run_until(seconds(20), [this] { return sent() > size_ / 2; }));
  cut(true);
  cluster_->run(milliseconds(500));
  cut(false);
  EXPECT_TRUE(cluster_->run_until(seconds(30), [this] { return have_arrived(); }));
  EXPECT_EQ(sent(), size_);
}

}  // namespace
}  // namespace synod::simulation
