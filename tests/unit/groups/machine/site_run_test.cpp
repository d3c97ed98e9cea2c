// A few seeds of the simulator for groups (docs/testing/simulator.md).
#include "groups/tools/simulate/site_run.hpp"

#include <gtest/gtest.h>

namespace synod::groups::test {
namespace {

simulation::Report play_site(std::uint64_t seed, std::string_view faults = "all",
                             bool on_disk = false) {
  simulation::SimulationOptions options;
  options.seed = seed;
  options.entries = 60;
  options.on_disk = on_disk;
  options.exactly = faults != "all";
  EXPECT_TRUE(options.faults.parse(faults));
  return simulated::simulate_groups(options, 4);
}

TEST(SiteRun, drawn_faults_break_no_invariant) {
  std::uint64_t acknowledged = 0;
  for (std::uint64_t seed = 1; seed <= 12; ++seed) {
    const simulation::Report report = play_site(seed);
    EXPECT_TRUE(report.ok()) << report.text();
    acknowledged += report.acknowledged_under_faults;
  }
  EXPECT_GT(acknowledged, 100u);
}

TEST(SiteRun, groups_move_while_machines_lose_their_power_and_their_journals) {
  simulation::FaultCounts struck{};
  for (std::uint64_t seed = 1; seed <= 6; ++seed) {
    const simulation::Report report = play_site(seed, "crash,wipe,torn,unsynced,join");
    EXPECT_TRUE(report.ok()) << report.text();
    for (std::size_t fault = 0; fault < struck.size(); ++fault)
      struck[fault] += report.struck[fault];
  }
  using simulation::Fault;
  for (const Fault fault : {Fault::kCrash, Fault::kWipe, Fault::kSwap}) {
    EXPECT_GT(struck.at(static_cast<std::size_t>(fault)), 0u) << to_string(fault);
  }
}

TEST(SiteRun, databases_follow_their_groups_through_rollbacks) {
  ProbeCounts marks;
  std::uint64_t rollbacks = 0;
  for (std::uint64_t seed = 1; seed <= 8; ++seed) {
    const simulation::Report report = play_site(seed, "volume-rollback,busy-database,join", true);
    EXPECT_TRUE(report.ok()) << report.text();
    rollbacks += report.struck.at(static_cast<std::size_t>(simulation::Fault::kVolumeRollback));
    marks.add(report.probes);
  }
  EXPECT_GT(rollbacks, 0u);
  for (const char* mark : {"replica.starts-from-its-database", "replica.switches-to-a-stream",
                           "rollback-alarm.goes-off"}) {
    EXPECT_EQ(marks.unreached().find(mark), std::string::npos) << mark;
  }
}

TEST(SiteRun, recoveries_keep_the_acknowledged_entries_of_the_copies_that_they_reach) {
  for (std::uint64_t seed = 1; seed <= 6; ++seed) {
    simulation::SimulationOptions options;
    options.seed = seed;
    options.nodes = 5;
    options.entries = 60;
    options.on_disk = seed % 2 == 0;
    options.exactly = true;
    EXPECT_TRUE(options.faults.parse("loss,duplication,torn,unsynced"));
    const simulation::Report report = simulated::simulate_groups(options, 2, {.recovers = true});
    EXPECT_TRUE(report.ok()) << report.text();
  }
}

TEST(SiteRun, groups_become_whole_while_machines_stay_dead_and_a_disk_is_lost) {
  std::uint64_t deaths = 0;
  std::uint64_t lost_disks = 0;
  for (std::uint64_t seed = 1; seed <= 3; ++seed) {
    simulation::SimulationOptions options;
    options.seed = seed;
    options.entries = 20;
    options.exactly = true;
    EXPECT_TRUE(options.faults.parse("loss,crash,join"));
    options.trace = [&](std::string_view line) {
      deaths += line.ends_with("stays dead") ? 1 : 0;
      lost_disks += line.ends_with("beside a dead machine") ? 1 : 0;
    };
    const simulation::Report report = simulated::simulate_groups(options, 4, {.has_outages = true});
    EXPECT_TRUE(report.ok()) << report.text();
  }
  EXPECT_EQ(deaths, 6u);
  EXPECT_GT(lost_disks, 0u);
}

TEST(SiteRun, one_seed_is_one_history) {
  const std::uint64_t hash = play_site(3).trace_hash;
  EXPECT_NE(play_site(4).trace_hash, hash);
  EXPECT_EQ(play_site(3).trace_hash, hash);
}

}  // namespace
}  // namespace synod::groups::test
