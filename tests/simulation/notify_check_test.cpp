// check<>() finds a state that forgets to notify.
#include <gmock/gmock.h>

#include <synod/simulation/check.hpp>

#include "support/counters.hpp"

namespace synod::simulation::notify_check_test {
namespace {

using test::Count;
using test::Counters;
using test::Reaches;
using testing::HasSubstr;

// The entries for the counter `forgotten` do not notify.
CheckOptions<Counters> counting(std::int64_t forgotten) {
  return {.seeds = 3, .entries = [forgotten](Prng& prng) {
            const auto counter = static_cast<std::int64_t>(prng.below(3));
            return Count{counter, counter != forgotten};
          }};
}

Reaches any_goal(Prng& prng) {
  return {static_cast<std::int64_t>(prng.below(3)), static_cast<std::int64_t>(prng.below(30))};
}

TEST(NotifyCheck, TheDefaultQueryIsAskedWithoutAnyOption) {
  EXPECT_THAT(check(counting(0)).text(), HasSubstr("has not notified the topic"));
}

TEST(NotifyCheck, TheGivenQueriesFindTheOtherTopics) {
  CheckOptions<Counters> wrong = counting(2);
  wrong.queries = any_goal;
  EXPECT_THAT(check(wrong).text(), HasSubstr("S6"));
  CheckOptions<Counters> right = counting(-1);
  right.queries = any_goal;
  const CheckResult result = check(right);
  EXPECT_TRUE(result) << result;
}

}  // namespace
}  // namespace synod::simulation::notify_check_test
