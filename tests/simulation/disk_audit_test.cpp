// The ledger of writes tells what a damage means, and a start must do as the manual says.
#include "simulation/faults/disk_audit.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "simulation/scripted_cluster.hpp"

namespace synod::simulation {
namespace {

// Node 2 has crashed. A mark names its earlier batches, but not those of the last two entries.
class DiskAuditTest : public testing::Test {
 protected:
  void SetUp() override {
    ASSERT_TRUE(cluster.found());
    for (int entry = 0; entry < 3; ++entry) ASSERT_TRUE(cluster.append_now(1, "marked"));
    cluster.run(std::chrono::seconds(5));
    ASSERT_TRUE(cluster.append_now(1, "marked"));
    cluster.run(std::chrono::seconds(5));
    for (int entry = 0; entry < 2; ++entry) {
      ASSERT_TRUE(cluster.append_now(1, "recent"));
      cluster.run(std::chrono::milliseconds(10));
    }
    node.crash();
    node.expect_memory_loss();
    before = node.audit();
    ASSERT_TRUE(before.whole);
    marked = compare(node.ledger(), node.disk().image()).summarised;
    ASSERT_GE(before.last, marked + 2);
  }

  void rot_batch(std::uint64_t number) {
    for (const FoundBatch& batch : batches_in_use(node.ledger(), node.disk().image())) {
      if (batch.written->number != number) continue;
      ASSERT_TRUE(node.disk().rot(batch.file, batch.written->extent.offset + 64));
    }
  }
  void start() {
    node.start();
    ASSERT_TRUE(cluster.step_until([this] { return node.ready(); }));
  }

  ScriptedCluster cluster{SimulationOptions()};
  SimulatedNode& node = cluster.node(2);
  DiskVerdict before;
  std::uint64_t marked = 0;
};

TEST_F(DiskAuditTest, DamageToAMarkedBatchMustBeRepaired) {
  rot_batch(marked);
  EXPECT_TRUE(node.audit().repairs);
  start();
  EXPECT_FALSE(node.has_files_aside());
  EXPECT_EQ(cluster.violations(), "");
}

TEST_F(DiskAuditTest, DamageToTheFirstBatchCostsTheJournal) {
  rot_batch(1);
  EXPECT_FALSE(node.audit().is_kept());
  start();
  EXPECT_TRUE(node.has_files_aside());
  EXPECT_EQ(cluster.violations(), "");
}

TEST_F(DiskAuditTest, SoDoesDamageBetweenTheMarkAndTheLastBatch) {
  rot_batch(before.last - 1);
  EXPECT_FALSE(node.audit().is_kept());
  start();
  EXPECT_TRUE(node.has_files_aside());
  EXPECT_EQ(cluster.violations(), "");
}

TEST_F(DiskAuditTest, DamageToTheLastBatchIsADiskThatForgets) {
  rot_batch(before.last);
  EXPECT_TRUE(node.audit().sound);
  EXPECT_FALSE(is_noticed(before, node.audit()));
}

// The mark disappears after the audit, so the node acts like a release that writes no summary.
TEST_F(DiskAuditTest, AStartThatGivesUpForARepairableDamageIsFound) {
  rot_batch(marked);
  node.start();
  node.disk().put("mark", Bytes(1024));
  ASSERT_TRUE(cluster.step_until([this] { return node.ready(); }));
  EXPECT_THAT(cluster.violations(), testing::HasSubstr("for damage that it must repair"));
}

}  // namespace
}  // namespace synod::simulation
