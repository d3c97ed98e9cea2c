// Sending and installing snapshots. tests/simulation/snapshot_transfer_test.cpp has whole
// transfers.
#include <gtest/gtest.h>

#include "protocol/snapshots/brake.hpp"
#include "protocol/snapshots/snapshot_codec.hpp"
#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

TEST(Brake, SlowsInStepsAndNotForEver) {
  Parts parts;
  Brake brake;
  EXPECT_EQ(brake.rate(127u << 20, parts.shared), 0u);
  EXPECT_EQ(brake.rate(129u << 20, parts.shared), 32u << 20);
  EXPECT_EQ(brake.rate(161u << 20, parts.shared), 16u << 20);
  const auto seconds_at = [&](std::uint64_t rate) {
    int passed = 0;
    for (; brake.rate(400u << 20, parts.shared) == rate && passed < 1000; ++passed) {
      parts.pass(std::chrono::seconds(1));
    }
    return passed;
  };
  EXPECT_NEAR(seconds_at(1u << 20), 512, 2);
  EXPECT_NEAR(seconds_at(0), 600, 2);
}

TEST(Snapshots, ASenderWithoutSpaceSendsItsReceiverElsewhere) {
  Nodes nodes(3);
  Output output;
  nodes.step(1, Deliver{n(2), nodes.at(2).options.incarnation, SnapshotRequest{},
                        nodes.cluster_of_node(2)});
  nodes.at(1).replica->take_output(output);
  ASSERT_TRUE(output.snapshot_part.has_value());
  nodes.step(1, PartSaved{false});
  nodes.at(1).replica->take_output(output);
  EXPECT_EQ(all_of<SnapshotChunk>(output.messages), std::vector{SnapshotChunk{}});
}

SnapshotPtr snapshot_that_node_3_lacks(Nodes& nodes) {
  nodes.lost = [](const Envelope& each) { return each.to == n(3); };
  nodes.append(1, 1, "entry");
  nodes.run(std::chrono::milliseconds(50));
  nodes.step(1, TakeSnapshot{});
  nodes.turn(1);
  return nodes.at(1).snapshots.newest();
}

TEST(Snapshots, ADamagedOneIsNotInstalledByHand) {
  Nodes nodes(3);
  const Snapshot whole = *snapshot_that_node_3_lacks(nodes);
  const auto installs = [&nodes](const Snapshot& snapshot) {
    nodes.step(3, InstallSnapshot{std::make_shared<Snapshot>(snapshot)});
    nodes.turn(3);
    return nodes.at(3).snapshots.newest() != nullptr;
  };
  for (std::size_t at = 0; at < whole.bytes.size(); ++at) {
    Snapshot damaged = whole;
    damaged.bytes[at] ^= std::byte{1};
    ASSERT_FALSE(installs(damaged)) << "changed at " << at;
    damaged.bytes.resize(at);
    ASSERT_FALSE(installs(damaged)) << "cut at " << at;
  }
  EXPECT_TRUE(installs(whole));
}

TEST(Snapshots, AnEmptyNodeThatIsGivenOneFoundsNoOtherCluster) {
  Nodes others(4);
  const SnapshotPtr snapshot = snapshot_that_node_3_lacks(others);
  Nodes nodes(3, {}, 64, Duration::zero());
  Output output;
  nodes.step(3, InstallSnapshot{snapshot});
  nodes.at(3).replica->take_output(output);
  ASSERT_TRUE(output.snapshot_part.has_value());
  nodes.run(std::chrono::seconds(1));
  EXPECT_EQ(nodes.view(3).cluster_id, others.view(1).cluster_id);
}

TEST(Snapshots, OneThatIsSavedAgainIsSentWithItsNewChecksum) {
  Nodes nodes(3);
  SnapshotChunk last;
  nodes.lost = [&last](const Envelope& each) {
    if (const auto* chunk = std::get_if<SnapshotChunk>(&each.message)) last = *chunk;
    return false;
  };
  for (const std::uint64_t asker : {2, 3}) {
    nodes.at(1).state.applied = {{r(1), std::to_string(asker)}};
    nodes.step(1, TakeSnapshot{});
    nodes.turn(1);
    nodes.deliver(asker, 1, SnapshotRequest{});
    nodes.drain();
    EXPECT_EQ(last.checksum, checksum_of(last.bytes.bytes()));
  }
}

TEST(Snapshots, OneThatEntriesOvertakeStillGetsACheckpoint) {
  Nodes nodes(3);
  const SnapshotPtr snapshot = snapshot_that_node_3_lacks(nodes);
  Commit missed;
  missed.entries = {{snapshot->round, nodes.view(1).mandate, entry(1, "entry")}};
  const Deliver overtaking{n(1), nodes.at(1).options.incarnation, missed, nodes.cluster_of_node(1)};
  Output output;
  for (const Input& input :
       std::vector<Input>{InstallSnapshot{snapshot}, overtaking, PartSaved{}}) {
    nodes.step(3, input);
    nodes.at(3).replica->take_output(output);
  }
  ASSERT_EQ(nodes.view(3).applied, snapshot->round);
  nodes.step(3, answered(output.snapshot_reads.at(0), nodes.at(1).snapshots));
  nodes.at(3).replica->take_output(output);
  EXPECT_EQ(output.checkpoint_round, snapshot->round);
}

// H19: otherwise a start could fall back on an older snapshot, and lack the entries above it.
TEST(Snapshots, AnInstalledOneGetsItsCheckpointBeforeTheNextIsTaken) {
  Nodes nodes(3);
  const SnapshotPtr snapshot = snapshot_that_node_3_lacks(nodes);
  Commit above;
  above.entries = {{snapshot->round.next(), nodes.view(1).mandate, entry(2, "above")}};
  nodes.deliver(1, 3, above);
  Output output;
  for (const Input& input :
       std::vector<Input>{InstallSnapshot{snapshot}, TakeSnapshot{}, PartSaved{}}) {
    nodes.step(3, input);
    nodes.at(3).replica->take_output(output);
  }
  nodes.step(3, answered(output.snapshot_reads.at(0), nodes.at(1).snapshots));
  nodes.at(3).replica->take_output(output);
  EXPECT_EQ(nodes.view(3).applied, snapshot->round.next());
  EXPECT_EQ(output.checkpoint_round, snapshot->round);
}

}  // namespace
}  // namespace synod::protocol::testing
