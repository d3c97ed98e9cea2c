// The simulator's gray classes strike, and its check of the rate can fail.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <synod/decorations/delegation.hpp>
#include <synod/decorations/ensure_leadership.hpp>

#include "simulation/exactly.hpp"

namespace synod::simulation {
namespace {

Report play_gray(Fault fault, const EnsureLeadership::Options& wishes) {
  SimulationOptions options = exactly(to_string(fault), 1, 100);
  options.decorations = [wishes](NodeId /*id*/) {
    std::vector<std::unique_ptr<Decoration>> decorations;
    decorations.push_back(std::make_unique<EnsureLeadership>(wishes));
    decorations.push_back(std::make_unique<Delegation>());
    return decorations;
  };
  return simulate(options);
}

TEST(GrayClasses, FaultsOfLinksStrikeAndTheRateReturns) {
  for (const Fault fault : {Fault::kSlowLinks, Fault::kLossyLinks, Fault::kBlinkingLinks}) {
    const Report report = play_gray(fault, {});
    EXPECT_TRUE(report.ok()) << report.text();
    EXPECT_GT(report.struck[static_cast<std::size_t>(fault)], 0U) << report.text();
  }
}

TEST(GrayClasses, ALeaderThatStaysFarAwayFailsTheRun) {
  EXPECT_THAT(play_gray(Fault::kRegions, {.margin = Duration::zero()}).text(),
              testing::HasSubstr("the rate does not return under regions"));
}

}  // namespace
}  // namespace synod::simulation
