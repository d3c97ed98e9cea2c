// The classes that are aimed at a crossing of faults: it really happens, and loses nothing.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <vector>

#include "simulation/exactly.hpp"

namespace synod::simulation {
namespace {

// Plays seeds until `count` of them have had the crossing, and returns the reports of these.
std::vector<Report> play_crossings(Fault fault, std::size_t count, SimulationOptions options) {
  constexpr std::uint64_t kSeedsForEach = 50;
  std::vector<Report> crossed;
  for (; options.seed <= count * kSeedsForEach && crossed.size() < count; ++options.seed) {
    const Report report = simulate(options);
    EXPECT_TRUE(report.ok()) << report.text();
    if (report.struck[static_cast<std::size_t>(fault)] > 0) crossed.push_back(report);
  }
  EXPECT_EQ(crossed.size(), count) << "too few runs have had the crossing";
  return crossed;
}

void expect_to_heal(Fault fault, std::uint64_t nodes, SimulationOptions options) {
  options.nodes = nodes;
  for (const Report& report : play_crossings(fault, 2, options)) {
    EXPECT_EQ(report.unrecoverable, "") << report.text();
  }
}

TEST(CrossingsTest, AllLeavesThemOutUnlessTheyAreNamed) {
  Faults faults;
  ASSERT_TRUE(faults.parse("all"));
  EXPECT_FALSE(faults.has_any(Fault::kOldAge, Fault::kRollbackToAlone));
  ASSERT_TRUE(faults.parse("old-age,all"));
  EXPECT_TRUE(faults.has(Fault::kOldAge));
}

TEST(CrossingsTest, NodesOfAnOldClusterStartAfterRot) {
  (void)play_crossings(Fault::kOldAge, 1, exactly("old-age,rot,crash", 1, 300));
}

// The third node may never have got the entry, so that only the files aside have it.
TEST(CrossingsTest, ThreeNodesWaitForARecoveryThatFindsTheForgottenEntry) {
  for (const Report& report :
       play_crossings(Fault::kRotBesideBadTail, 2, exactly("rot-beside-bad-tail", 1, 100))) {
    EXPECT_THAT(report.unrecoverable, testing::EndsWith("has set its files aside"));
    EXPECT_GT(report.read_back.recovered, report.acknowledged) << report.text();
    EXPECT_EQ(report.read_back.destroyed, 0u) << report.text();
  }
}

TEST(CrossingsTest, FiveNodesHealTheSameByThemselves) {
  expect_to_heal(Fault::kRotBesideBadTail, 5, exactly("rot-beside-bad-tail", 1, 100));
}

TEST(CrossingsTest, TheOnlyFounderIsRolledBackAfterItsClusterHasGrown) {
  expect_to_heal(Fault::kRollbackToAlone, 1, exactly("rollback-to-alone,grow", 1, 400));
}

TEST(CrossingsTest, ANodeIsRolledBackToWhenItsClusterHadShrunk) {
  expect_to_heal(Fault::kRollbackToAlone, 3, exactly("rollback-to-alone,shrink,grow", 1, 400));
}

}  // namespace
}  // namespace synod::simulation
