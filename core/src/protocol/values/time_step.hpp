// How long a step of replicated time may be.
#pragma once

#include <algorithm>
#include <chrono>

#include <synod/types.hpp>

namespace synod {

// A Countdown counts at most this much of one step, so an outage, however long, costs it no
// more. It does not count the step during which it was last used. So it ends at most two steps
// after its time-out, and never before the time-out has passed.
//
// A node that restarts begins to measure anew, so no step takes longer than some minutes.
[[nodiscard]] constexpr Duration step_max(Duration timeout) {
  return std::min<Duration>(timeout / 4, std::chrono::minutes(10));
}

}  // namespace synod
