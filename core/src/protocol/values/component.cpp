#include <synod/component.hpp>

#include <algorithm>

#include "base/mutants.hpp"
#include "protocol/values/time_step.hpp"

namespace synod {

void Countdown::pass(const TimeStep& step) {
  if (used > step.after && !SYNOD_MUTANT("silence-from-before-the-use")) return;
  const Duration most = SYNOD_MUTANT("time-step-without-bound") ? step.passed : step_max(timeout);
  silent += std::clamp(step.passed, Duration::zero(), most);
}

}  // namespace synod
