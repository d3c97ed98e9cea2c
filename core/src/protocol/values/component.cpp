#include <synod/component.hpp>

#include <algorithm>
#include <chrono>

#include "protocol/values/time_step.hpp"

namespace synod {

// Up to one overlap of all the counted time may lie before the use. So each step gives up its
// share, and the steps must add up to the time-out and the overlap.
void Countdown::pass(const TimeStep& step) {
  if (used > step.after) return;
  const Duration most = step_max(timeout) + step_max(step.overlap);
  const Duration counted = std::clamp(step.passed, Duration::zero(), most);
  silent += counted;
  if (step.overlap == Duration::zero()) return;
  const Duration whole = std::min<Duration>(timeout, std::chrono::days(1)) + step.overlap;
  silent -= Duration((counted.count() * step.overlap.count() + whole.count() - 1) / whole.count());
}

}  // namespace synod
