#include <synod/detail/service/apply_link.hpp>

#include <algorithm>
#include <chrono>
#include <tuple>
#include <utility>

#include <synod/fields.hpp>

#include "protocol/values/time_step.hpp"

namespace synod {
namespace {

// The most that a restart of a majority adds to a deadline, beside the time without a quorum.
constexpr Duration kLongestStepToAWish = std::chrono::seconds(30);

struct SavedClock {
  std::uint64_t microseconds = 0;
  bool has_entry = false;

  static auto fields(auto& m) { return std::tie(m.microseconds, m.has_entry); }
};

}  // namespace

// The entry may have come at the very end of the step, and has seen the time of its beginning.
void StateClock::pass(const Entry& entry) {
  TimeStep step;
  const Duration most = std::exchange(has_entry_, false) ? kTimeResolution : Duration::max();
  if (runs_ && decode(entry.payload, step))
    time_ = time_ + std::clamp(step.passed, Duration::zero(), most);
}

Duration StateClock::finest_timeout() { return timeout_for_step(kClockTick); }

// A node that restarts forgets what it has measured, so a step covers only half of the way.
Duration StateClock::shortest_timeout(LogTime wish) const {
  if (!runs_ || has_entry_) return finest_timeout();
  return timeout_for_step(std::clamp((wish - time_) / 2, kClockTick, kLongestStepToAWish));
}

Payload StateClock::save() const {
  if (!runs_) return {};
  return to_payload(SavedClock{static_cast<std::uint64_t>(time_.since_start.count()), has_entry_});
}

bool StateClock::load(const Payload& saved) {
  SavedClock clock;
  if (!from_bytes(saved.bytes(), clock) || !std::in_range<Duration::rep>(clock.microseconds))
    return false;
  time_ = {Duration(static_cast<Duration::rep>(clock.microseconds))};
  runs_ = true;
  has_entry_ = clock.has_entry;
  return true;
}

}  // namespace synod
