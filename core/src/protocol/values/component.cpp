#include <synod/component.hpp>

#include <algorithm>

#include "protocol/values/time_step.hpp"

namespace synod {

void Countdown::pass(const TimeStep& step) {
  if (used > step.after) return;
  silent += std::clamp(step.passed, Duration::zero(), step_max(timeout));
}

}  // namespace synod
