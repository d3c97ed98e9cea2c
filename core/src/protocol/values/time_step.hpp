// How long a step of replicated time may be.
#pragma once

#include <algorithm>
#include <chrono>

#include <synod/log_time.hpp>
#include <synod/types.hpp>

namespace synod {

// A node that restarts begins to measure anew, so no step takes longer than some minutes.
inline constexpr Duration kLongestStep = std::chrono::minutes(10);
// The shortest step that a state's clock asks for. It may come as late again, and count in full.
inline constexpr Duration kClockTick = kTimeResolution / 2;

// A Countdown counts at most this much of one step, so an outage, however long, costs it no
// more. It does not count the step during which it was last used. So it ends at most two steps
// after its time-out, and never before the time-out has passed.
[[nodiscard]] constexpr Duration step_max(Duration timeout) {
  return std::min<Duration>(timeout / 4, kLongestStep);
}
[[nodiscard]] constexpr Duration timeout_for_step(Duration step) { return 4 * step; }

}  // namespace synod
