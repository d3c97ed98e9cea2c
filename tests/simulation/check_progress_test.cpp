#include "simulation/check/check_progress.hpp"

#include <gtest/gtest.h>

#include <synod/simulation/check.hpp>

#include "simulation/sum.hpp"

namespace synod::simulation::check_progress_test {
namespace {

std::string shown_for(std::uint64_t seeds, bool is_terminal) {
  ::testing::internal::CaptureStderr();
  {
    CheckProgress progress(stderr, is_terminal, "name", seeds);
    for (std::uint64_t played = 0; played < seeds; ++played) progress.show(played, 100 + played);
  }
  return ::testing::internal::GetCapturedStderr();
}

TEST(CheckProgress, ALogGetsALineForEachTenthWithinBounds) {
  EXPECT_EQ(shown_for(12, false),
            "name: 0 of 12 seeds passed, playing seed 100\n"
            "name: 10 of 12 seeds passed, playing seed 110\n");
  EXPECT_EQ(std::ranges::count(shown_for(500, false), '\n'), 10);
  EXPECT_EQ(std::ranges::count(shown_for(50'000, false), '\n'), 50);
  EXPECT_EQ(shown_for(1, false), "");
}

TEST(CheckProgress, ATerminalGetsOneLineThatIsErased) {
  EXPECT_EQ(shown_for(2, true),
            "\r\x1b[K0 of 2 seeds passed, playing seed 100"
            "\r\x1b[K1 of 2 seeds passed, playing seed 101\r\x1b[K");
}

TEST(CheckProgress, NamesTheTestAndChangesNoResult) {
  CheckOptions<Sum> options{.seeds = 2, .appends = 20, .first_seed = 5};
  options.entries = [](Prng& /*prng*/) { return Add{1}; };
  ::testing::internal::CaptureStderr();
  const CheckResult shown = check(options);
  options.shows_progress = false;
  const CheckResult quiet = check(options);
  EXPECT_EQ(::testing::internal::GetCapturedStderr(),
            "CheckProgress.NamesTheTestAndChangesNoResult: 0 of 2 seeds passed, playing seed 5\n");
  EXPECT_EQ(shown.text(), quiet.text());
}

}  // namespace
}  // namespace synod::simulation::check_progress_test
