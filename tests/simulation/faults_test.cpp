// Classes of faults in pairs, and what those that take memories must lead to.
#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

#include <synod/simulation/cluster.hpp>

#include "journal/format.hpp"
#include "simulation/exactly.hpp"
#include "simulation/faults/disk_audit.hpp"
#include "simulation/scripted_cluster.hpp"

namespace synod::simulation {
namespace {

Faults faults_of(const std::string& names) {
  Faults faults;
  EXPECT_TRUE(faults.parse(names)) << names;
  return faults;
}

SimulationOptions options_of(const std::string& faults, std::uint64_t seed) {
  SimulationOptions options;
  options.seed = seed;
  options.nodes = seed % 3 == 0 ? 5 : 3;
  options.entries = 120;
  options.faults = faults_of(faults);
  options.exactly = true;
  return options;
}

std::uint64_t struck(const Report& report, Fault fault) {
  return report.struck[static_cast<std::size_t>(fault)];
}

class FaultPair : public testing::TestWithParam<const char*> {};

TEST_P(FaultPair, BreaksNothing) {
  for (std::uint64_t seed = 1; seed <= 6; ++seed) {
    const Report report = simulate(options_of(GetParam(), seed));
    EXPECT_TRUE(report.ok()) << report.text();
  }
}

INSTANTIATE_TEST_SUITE_P(Some, FaultPair,
                         testing::Values("rot,wipe", "rot,crash-all", "torn,crash-midway",
                                         "sync-lie,crash-all", "disk-full,restart-storm",
                                         "hung-disk,crash", "misdirected-write,misdirected-read",
                                         "wipe,restart-storm", "foreign-directory,wipe",
                                         "slow-apply,long-pause", "read-error,rot", "disk-full,rot",
                                         "sluggish-disk,partition", "eject,swap",
                                         "eject,crowded-turns", "flexible-quorums,wipe",
                                         "acceptances-to-learners,loss",
                                         "stubborn-voter,reservations", "mixed-options,one-link"));

TEST(PeersTest, ANodeListsOnlyTheMembersThatItWasSetUpWith) {
  ScriptedCluster cluster(options_of("none", 1), 2);
  ASSERT_TRUE(cluster.found());
  cluster.node(4).start();
  ASSERT_TRUE(cluster.append_now(1, "members 1 2 4"));
  ASSERT_TRUE(cluster.run_until(std::chrono::seconds(30),
                                [&] { return ScriptedCluster::votes(cluster.node(4)); }));
  cluster.node(2).crash();
  cluster.node(2).start();
  cluster.node(5).start();
  EXPECT_FALSE(cluster.node(2).lists(NodeId(4)));
  EXPECT_TRUE(cluster.node(5).lists(NodeId(4)));
  EXPECT_FALSE(cluster.node(5).lists(NodeId(3)));
}

// A restart finds that no quorum of sound memories is left. The nodes fetch what they have lost
// from each other. If they cannot, nothing goes on, nothing begins anew, and every node says so.
TEST(RotEverywhereTest, TheClusterRepairsItselfOrStandsStillAndSaysWhy) {
  std::uint64_t stood_still = 0;
  std::uint64_t went_on = 0;
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    const Report report = simulate(options_of("rot-everywhere", seed));
    EXPECT_TRUE(report.ok()) << report.text();
    const bool was_struck = struck(report, Fault::kRotEverywhere) > 0;
    EXPECT_TRUE(was_struck || report.unrecoverable.empty()) << report.text();
    if (was_struck) ++(report.unrecoverable.empty() ? went_on : stood_still);
  }
  EXPECT_GT(stood_still, 0u);
  EXPECT_GT(went_on, 0u);
}

// H12: rot costs a node its memory, and nothing else: it comes back unaided.
TEST(RotTest, WhatIsDetectedIsRepaired) {
  DamageCounts sum;
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    const Report report = simulate(exactly("rot,crash", seed, 200));
    EXPECT_TRUE(report.ok()) << report.text();
    EXPECT_LE(report.damage.repaired, report.damage.detected);
    sum.bytes += report.damage.bytes;
    sum.detected += report.damage.detected;
    sum.repaired += report.damage.repaired;
  }
  EXPECT_GT(sum.bytes, sum.detected);
  EXPECT_GT(sum.repaired, 0u);
}

// H12: the lost end takes with it all headers that could prove the loss. Only the mark is left.
TEST(RotTest, ANodeNoticesThatItsJournalLostItsEndAfterACrash) {
  ScriptedCluster cluster(options_of("none", 1));
  ASSERT_TRUE(cluster.found());
  for (int entry = 0; entry < 3; ++entry) ASSERT_TRUE(cluster.append_now(1, "entry"));
  cluster.run(std::chrono::seconds(5));
  cluster.node(2).crash();
  SimulatedDisk::Image image = cluster.node(2).disk().image();
  const DiskVerdict before = audit(cluster.node(2).ledger(), image);
  ASSERT_TRUE(before.sound);
  const std::string name = journal_format::segment_name(before.segment);
  Bytes& segment = image.at(name);
  segment.resize(used_bytes(name, segment) - 1);
  EXPECT_FALSE(audit(cluster.node(2).ledger(), image).sound);
  cluster.node(2).expect_memory_loss();
  cluster.node(2).disk().put(name, segment);
  cluster.node(2).start();
  EXPECT_TRUE(cluster.run_until(std::chrono::seconds(5),
                                [&] { return cluster.node(2).has_files_aside(); }));
}

// A readmitted node may lose its memory again, and all nodes vote in the end.
TEST(WipeTest, NodesAreWipedAgainAndAgain) {
  std::uint64_t most = 0;
  for (std::uint64_t seed = 1; seed <= 12; ++seed) {
    const Report report = simulate(options_of("wipe", seed));
    EXPECT_TRUE(report.ok()) << report.text();
    EXPECT_TRUE(report.unrecoverable.empty()) << report.text();
    most = std::max(most, struck(report, Fault::kWipe));
  }
  EXPECT_GT(most, 5u);
}

// Syncs that take up to most of a second, and clients that wait for less: leaders are patient for
// as long as a quorum's answer takes. Were they not, these clusters would get little done. One of
// them alone may have the worst of luck.
TEST(SlowDiskTest, ClustersGetThingsDone) {
  constexpr std::uint64_t kSeeds = 30;
  std::uint64_t acknowledged = 0;
  std::uint64_t entries = 0;
  for (std::uint64_t seed = 1; seed <= kSeeds; ++seed) {
    SimulationOptions options = options_of("slow-disk", seed);
    options.nodes = 3;
    const Report report = simulate(options);
    EXPECT_TRUE(report.ok()) << report.text();
    acknowledged += report.acknowledged;
    entries += options.entries;
  }
  EXPECT_GT(acknowledged, entries / 4);
}

TEST(ForgettingTest, NothingIsLostThoughNodesForgetVotes) {
  std::uint64_t rollbacks = 0;
  std::uint64_t bad_tails = 0;
  for (std::uint64_t seed = 1; seed <= 12; ++seed) {
    SimulationOptions options = options_of("volume-rollback,bad-tail,doubt,leases", seed);
    options.nodes = seed % 3 == 0 ? 5 : 3;
    const Report report = simulate(options);
    EXPECT_TRUE(report.ok()) << report.text();
    rollbacks += report.struck[static_cast<std::size_t>(Fault::kVolumeRollback)];
    bad_tails += report.struck[static_cast<std::size_t>(Fault::kBadTail)];
  }
  EXPECT_GT(rollbacks, 0u);
  EXPECT_GT(bad_tails, 0u);
}

}  // namespace
}  // namespace synod::simulation
