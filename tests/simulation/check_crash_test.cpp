// A state that crashes takes check<>() with it, which first names the seed and the entry.
#include <gtest/gtest.h>

#include <csignal>
#include <cstdlib>

#include <synod/simulation/check.hpp>

#include "simulation/sum.hpp"

namespace synod::simulation::check_crash_test {
namespace {

struct UnluckySum : Sum {
  explicit UnluckySum(void (*given)()) : mishap(given) {}
  Outcome apply(const ApplyContext& context, const Add& add) {
    if (add.by == 13) mishap();
    return Sum::apply(context, add);
  }
  void (*mishap)();
};

CheckOptions<UnluckySum> options_with(void (*mishap)()) {
  CheckOptions<UnluckySum> options{
      .seeds = 1, .appends = 40, .first_seed = 17, .entries = [](Prng& prng) {
        return Add{static_cast<std::int64_t>(10 + prng.below(4))};
      }};
  options.state = arguments(mishap).maker<UnluckySum>();
  return options;
}

void overflow_stack() {
  void (*volatile again)() = overflow_stack;
  again();
  again();
}

void exit_with_42(int /*signal*/) { std::_Exit(42); }

constexpr const char* kReport =
    "seed 17 crashed in apply\\(\\) of r[0-9]+ \\(add 13\\)\n  replay: SYNOD_SEED=17 ";

TEST(CheckCrashTest, AnAbortIsNamed) {
  EXPECT_EXIT((void)check(options_with(std::abort)), ::testing::KilledBySignal(SIGABRT), kReport);
}

TEST(CheckCrashTest, AnEndlessRecursionIsNamed) {
  EXPECT_DEATH((void)check(options_with(overflow_stack)), kReport);
}

TEST(CheckCrashTest, TheHandlerOfTheProgramRunsAfterwards) {
  const auto crash = [] {
    (void)std::signal(SIGABRT, exit_with_42);
    (void)check(options_with(std::abort));
  };
  EXPECT_EXIT(crash(), ::testing::ExitedWithCode(42), kReport);
}

TEST(CheckCrashTest, ACrashOutsideApplyBlamesNoEntry) {
  CheckOptions<UnluckySum> options = options_with([] {});
  options.invariant = [](const UnluckySum& sum) {
    if (sum.value > 0) std::abort();
    return true;
  };
  EXPECT_DEATH((void)check(options), "seed 17 crashed\n  replay: ");
}

TEST(CheckCrashTest, NoHandlerAndNoStackStayBehind) {
  stack_t before = {};
  stack_t after = {};
  const auto usual = std::signal(SIGABRT, exit_with_42);
  ::sigaltstack(nullptr, &before);
  EXPECT_TRUE(check(options_with([] {})));
  ::sigaltstack(nullptr, &after);
  EXPECT_EQ(std::signal(SIGABRT, usual), &exit_with_42);
  EXPECT_EQ(after.ss_sp, before.ss_sp);
}

}  // namespace
}  // namespace synod::simulation::check_crash_test
