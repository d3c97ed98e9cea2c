// How long a step of replicated time may be.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>

#include <synod/log_time.hpp>
#include <synod/types.hpp>

namespace synod {

// A majority that restarts at once forgets its readings, so no step takes more than some minutes.
inline constexpr Duration kLongestStep = std::chrono::minutes(10);
// The shortest step that a state's clock asks for. It may come as late again, and count in full.
inline constexpr Duration kClockTick = kTimeResolution / 2;
// From this format on, a step can have an overlap, and a stamp can bring the state a date.
inline constexpr std::uint8_t kTimeFormat = 11;

// A Countdown counts at most this much of one step, so a late step, however long, costs it no
// more. It does not count the step during which it was last used. So it ends at most two steps
// after its time-out, and never before the time-out has passed.
[[nodiscard]] constexpr Duration step_max(Duration timeout) {
  return std::min<Duration>(timeout / 4, kLongestStep);
}
[[nodiscard]] constexpr Duration timeout_for_step(Duration step) { return 4 * step; }

}  // namespace synod
