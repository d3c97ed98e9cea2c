// Snapshots that stop a node's thread for seconds.
#include <algorithm>
#include <functional>
#include <map>

#include <gtest/gtest.h>

#include <synod/decorations/delegation.hpp>

#include "simulation/scripted_cluster.hpp"

namespace synod::simulation {
namespace {

using namespace std::chrono_literals;

// It has no content, but saves `size` bytes.
class BulkState final : public StateMachine {
 public:
  BulkState(std::size_t size, std::function<void(const StateMachine&)> on_save)
      : size_(size), on_save_(std::move(on_save)) {}

  ApplyResult apply(RoundNum /*round*/, const Entry& /*entry*/) override { return {}; }
  void skip(RoundNum /*round*/, const Entry& /*entry*/, SkipReason /*reason*/) override {}
  [[nodiscard]] std::shared_ptr<const Cluster> cluster() const override { return nullptr; }
  [[nodiscard]] std::uint64_t concurrency() const override { return 8; }
  [[nodiscard]] bool may_save_slowly() const override { return true; }
  bool save(Bytes& out) const override {
    on_save_(*this);
    out.resize(out.size() + size_);
    return true;
  }
  bool load(std::span<const std::byte> /*bytes*/) override { return true; }
  void drop() override {}

 private:
  std::size_t size_;
  std::function<void(const StateMachine&)> on_save_;
};

class SnapshotRotaTest : public testing::Test {
 protected:
  struct Save {
    std::uint64_t node = 0;
    Timestamp began;
    bool has_led = false;
  };

  void found(std::uint64_t nodes, std::size_t size = 1u << 20, Duration pause = 3s) {
    SimulationOptions options;
    options.nodes = nodes;
    options.buggify = false;
    options.snapshot_every_bytes = 0;
    options.state = [this, size] {
      return std::make_unique<BulkState>(size,
                                         [this](const StateMachine& state) { stand_still(state); });
    };
    options.decorations = [](NodeId) {
      std::vector<std::unique_ptr<Decoration>> decorations;
      decorations.push_back(std::make_unique<Delegation>());
      return decorations;
    };
    pause_ = pause;
    cluster_.emplace(options);
    cluster_->world.watcher = [this](NodeId id, const Event& event) { watch(id, event); };
    ASSERT_TRUE(cluster_->found());
    // For all that a node knows, these entries have made its state large.
    for (int i = 0; i < 50; ++i) ASSERT_TRUE(cluster_->append_now(1, std::string(100'000, 'x')));
    cluster_->run(2s);
    warnings_.clear();
    mandates_ = 0;
  }
  // The rest of the world goes on inside the call of save().
  void stand_still(const StateMachine& state) {
    for (const auto& each : cluster_->nodes) {
      if (!each->ready() || &each->state() != &state) continue;
      saves_.push_back({each->id().value(), cluster_->now(), each->view().leader.is_self()});
      each->pause();
      cluster_->run(pause_);
      each->resume();
    }
  }
  void watch(NodeId id, const Event& event) {
    if (const auto* const taken = std::get_if<SnapshotTaken>(&event)) {
      if (taken->snapshot.has_value()) pauses_[id.value()] = taken->pause;
    } else if (const auto* const warning = std::get_if<Warning>(&event)) {
      warnings_ += warning->text + "\n";
    } else if (std::holds_alternative<MandateWon>(event)) {
      ++mandates_;
    }
  }
  // Each node that runs gets an append every 20 ms.
  void keep_appending() {
    for (const auto& each : cluster_->nodes) {
      if (!each->ready() || each->paused()) continue;
      cluster_->append(*each, "x", 20s, [this](bool is_ok) {
        if (!is_ok) return;
        longest_gap_ = std::max(longest_gap_, cluster_->now().since(acknowledged_at_));
        acknowledged_at_ = cluster_->now();
      });
    }
    cluster_->world.scheduler.at(cluster_->now().after(20ms), [this] { keep_appending(); });
  }
  bool save_at(const std::vector<std::uint64_t>& ids, Duration limit) {
    pauses_.clear();
    saves_.clear();
    const Timestamp end = cluster_->now().after(limit);
    for (const std::uint64_t id : ids) cluster_->node(id).take_snapshot();
    return cluster_->run_until(limit, [&] { return pauses_.size() == ids.size(); }) &&
           cluster_->now() <= end;
  }
  void lose_notes(const std::function<bool(NodeId from, NodeId to)>& is_lost) {
    cluster_->lose([is_lost](NodeId from, NodeId to, const Message& message) {
      return type_of(message) == SnapshotRota::kNoteName && is_lost(from, to);
    });
  }
  void TearDown() override { EXPECT_EQ(cluster_->violations(), ""); }

  Duration pause_ = {};
  std::vector<Save> saves_;
  std::map<std::uint64_t, Duration> pauses_;
  std::string warnings_;
  int mandates_ = 0;
  Timestamp acknowledged_at_;
  Duration longest_gap_ = {};
  std::optional<ScriptedCluster> cluster_;
};

// The first snapshots are judged by the bytes of the entries, and the second ones by the first.
TEST_F(SnapshotRotaTest, ThreeNodesTakeTurnsWhileAppendsGoOn) {
  found(3);
  acknowledged_at_ = cluster_->now();
  keep_appending();
  for (int lap = 0; lap < 2; ++lap) {
    ASSERT_TRUE(save_at({1, 2, 3}, 15s));
    ASSERT_EQ(saves_.size(), 3u);
    EXPECT_GE(saves_[1].began.since(saves_[0].began), pause_);
    EXPECT_GE(saves_[2].began.since(saves_[1].began), pause_);
    EXPECT_EQ(std::ranges::count_if(saves_, &Save::has_led), 0);
    for (const auto& [id, pause] : pauses_) EXPECT_EQ(pause, pause_) << "node " << id;
    cluster_->run(1s);
  }
  EXPECT_LE(longest_gap_, 50ms);
  EXPECT_LE(mandates_, 4);
  EXPECT_FALSE(warnings_.contains("disk")) << warnings_;
}

TEST_F(SnapshotRotaTest, AStateThatHasProvedSmallAsksNobody) {
  found(3, 100, 0s);
  ASSERT_TRUE(save_at({1, 2, 3}, 5s));
  const std::uint64_t leader = cluster_->leader();
  for (int i = 0; i < 50; ++i) ASSERT_TRUE(cluster_->append_now(1, std::string(100'000, 'x')));
  int notes = 0;
  lose_notes([&notes](NodeId, NodeId) { return ++notes < 0; });
  EXPECT_TRUE(save_at({1, 2, 3}, 1s));
  EXPECT_EQ(notes, 0);
  EXPECT_EQ(cluster_->leader(), leader);
}

TEST_F(SnapshotRotaTest, AMemberThatIsDownDelaysTheOthersOnlyBriefly) {
  found(3);
  cluster_->node(3).crash();
  EXPECT_TRUE(save_at({1, 2}, 2 * pause_ + 5s));
}

TEST_F(SnapshotRotaTest, ALeaderHandsOverToMembersThatKnowNoRota) {
  found(3);
  lose_notes([](NodeId, NodeId) { return true; });
  ASSERT_TRUE(save_at({cluster_->leader()}, pause_ + 3s));
  EXPECT_FALSE(saves_.at(0).has_led);
}

TEST_F(SnapshotRotaTest, AMemberThatDiesInItsTurnLosesIt) {
  found(3);
  lose_notes([](NodeId, NodeId to) { return to == NodeId(2); });
  cluster_->node(2).take_snapshot();
  cluster_->run(500ms);
  ASSERT_TRUE(saves_.empty());
  cluster_->node(2).crash();
  const Timestamp died_at = cluster_->now();
  ASSERT_TRUE(save_at({3}, pause_ + 12s));
  EXPECT_GE(saves_.at(0).began.since(died_at), 9s) << "the silent member may have been saving";
}

TEST_F(SnapshotRotaTest, TwoNodesDoNotWaitForEachOther) {
  found(2);
  const Timestamp asked_at = cluster_->now();
  ASSERT_TRUE(save_at({1, 2}, 2 * pause_ + 1s));
  for (const Save& save : saves_) EXPECT_LT(save.began.since(asked_at), 10ms);
}

TEST_F(SnapshotRotaTest, ALoneNodeSavesAtOnce) {
  found(1);
  EXPECT_TRUE(save_at({1}, pause_ + 1s));
}

}  // namespace
}  // namespace synod::simulation
