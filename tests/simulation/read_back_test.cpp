// The last check finds an acknowledged entry that a state or a recovery lacks.
#include "simulation/checkers/read_back.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <synod/simulation/list_state.hpp>

#include "simulation/exactly.hpp"
#include "simulation/scripted_cluster.hpp"

namespace synod::simulation {
namespace {

using ::testing::HasSubstr;

// The state of node 2 loses its items once, and goes on. No client reads them.
class LosingObserver final : public Observer {
 public:
  std::unique_ptr<StateMachine> make_state(NodeId node) override {
    auto state = std::make_unique<ListState>();
    if (node == NodeId(2)) losing_ = state.get();
    return state;
  }
  Entry make_entry(std::uint64_t /*number*/) override {
    Entry entry;
    entry.kind = EntryKind::kState;
    entry.payload = Payload::copy_of("item");
    return entry;
  }
  void on_append_answer(const ClientCall& /*call*/, const Entry& /*entry*/,
                        const absl::StatusOr<AppendReceipt>& /*result*/) override {
    if (!has_lost_) has_lost_ = !losing_->take_items().empty();
  }

 private:
  ListState* losing_ = nullptr;
  bool has_lost_ = false;
};

TEST(ReadBackTest, ARunFailsIfAStateLacksAnEntryThatItHasApplied) {
  LosingObserver observer;
  SimulationOptions options = exactly("none", 1, 20);
  options.observer = &observer;
  const Report report = simulate(options);
  ASSERT_FALSE(report.ok());
  EXPECT_THAT(report.violations.front(), HasSubstr("is not in the state of node 2"));
}

TEST(ReadBackTest, AHealthyRunFindsAllEntriesAtTheNodes) {
  for (const bool on_disk : {false, true}) {
    SimulationOptions options = exactly("none", 1, 20);
    options.on_disk = on_disk;
    const Report report = simulate(options);
    EXPECT_TRUE(report.ok()) << report.text();
    EXPECT_GE(report.read_back.at_nodes, 20u);
    EXPECT_EQ(report.read_back.recovered, 0u);
  }
}

// All nodes have crashed. Their snapshots have one entry, and their logs have two more.
class ReadBackFromDisks : public testing::Test {
 protected:
  void SetUp() override {
    ASSERT_TRUE(cluster.found());
    append("in the snapshot");
    for (auto& node : cluster.nodes) node->take_snapshot();
    cluster.run(std::chrono::seconds(2));
    append("precious");
    append("last");
    for (auto& node : cluster.nodes) node->crash();
  }

  void append(const std::string& text) {
    ASSERT_TRUE(cluster.append_now(1, text));
    cluster.run(std::chrono::seconds(2));
  }
  void rot_the_precious_entry(std::uint64_t id) {
    const auto text = std::as_bytes(std::span(std::string_view("precious")));
    for (const auto& [name, content] : cluster.node(id).disk().image()) {
      const auto found = std::ranges::search(content, text);
      if (found.empty()) continue;
      cluster.node(id).disk().rot(name,
                                  static_cast<std::uint64_t>(found.begin() - content.begin()));
    }
  }
  DiskRecovery recover() { return recover_disks(cluster.world, cluster.nodes, {}); }

  ScriptedCluster cluster{SimulationOptions()};
  ReadBack reading{cluster.world};
};

TEST_F(ReadBackFromDisks, OneSoundCopyIsEnough) {
  rot_the_precious_entry(1);
  rot_the_precious_entry(2);
  reading.read_nodes(cluster.nodes);
  EXPECT_FALSE(reading.has_found_all());
  reading.read_recovery(recover(), /*may_destroy=*/true);
  EXPECT_EQ(cluster.violations(), "");
  EXPECT_EQ(reading.counts().recovered, 3u);
}

TEST_F(ReadBackFromDisks, ARecoveryThatDropsAnEntryWithASoundCopyIsFound) {
  rot_the_precious_entry(1);
  rot_the_precious_entry(2);
  DiskRecovery recovery = recover();
  std::erase_if(recovery.result->memory.records, [](const Record& record) {
    const auto* const committed = std::get_if<CommittedRecord>(&record);
    return committed != nullptr && committed->placed.entry.payload.text() == "precious";
  });
  reading.read_recovery(recovery, /*may_destroy=*/true);
  EXPECT_THAT(cluster.violations(), HasSubstr("although it has a sound copy"));
}

TEST_F(ReadBackFromDisks, ARecoveryThatDropsTheSnapshotIsFound) {
  DiskRecovery recovery = recover();
  recovery.result->memory.snapshot = nullptr;
  reading.read_recovery(recovery, /*may_destroy=*/true);
  EXPECT_THAT(cluster.violations(), HasSubstr("although it has a sound copy"));
}

TEST_F(ReadBackFromDisks, ARefusalIsNoExcuse) {
  DiskRecovery recovery = recover();
  recovery.result->refusal = "no";
  reading.read_recovery(recovery, /*may_destroy=*/true);
  EXPECT_THAT(cluster.violations(), HasSubstr("a recovery refuses"));
}

TEST_F(ReadBackFromDisks, AnEntryWithoutACopyIsExcusedOnlyByFaultsThatDamageDisks) {
  for (std::uint64_t id = 1; id <= 3; ++id) rot_the_precious_entry(id);
  reading.read_recovery(recover(), /*may_destroy=*/true);
  EXPECT_EQ(cluster.violations(), "");
  EXPECT_EQ(reading.counts().destroyed, 1u);
  reading.read_recovery(recover(), /*may_destroy=*/false);
  EXPECT_THAT(cluster.violations(), HasSubstr("although no fault has damaged one"));
}

}  // namespace
}  // namespace synod::simulation
