// ADR 58: with the class `mixed-options`, nodes that lag get their entries from the journals.
#include <gtest/gtest.h>

#include <string>

#include <synod/simulation/cluster.hpp>

namespace synod::simulation {
namespace {

// The parameter says whether the state is on disk.
class CatchUpSeeds : public testing::TestWithParam<bool> {};

TEST_P(CatchUpSeeds, ServeEntriesAndFallBackOnSnapshots) {
  ProbeCounts counts;
  const auto has_reached_both = [&counts] {
    return counts.unreached().find("  past.") == std::string::npos;
  };
  for (std::uint64_t seed = 1; seed <= 4 || (seed <= 60 && !has_reached_both()); ++seed) {
    SimulationOptions options;
    options.seed = seed;
    options.entries = 100;
    options.on_disk = GetParam();
    options.snapshot_every_bytes = 4096;
    options.exactly = true;
    ASSERT_TRUE(options.faults.parse("mixed-options,crash,isolate-leader,eject"));
    const Report report = simulate(options);
    EXPECT_TRUE(report.ok()) << report.text();
    counts.add(report.probes);
  }
  EXPECT_TRUE(has_reached_both());
}

INSTANTIATE_TEST_SUITE_P(InMemoryOrOnDisk, CatchUpSeeds, testing::Bool());

}  // namespace
}  // namespace synod::simulation
