// File: log_time.hpp
//
// The replicated time that a state gets from ApplyContext::now(). docs/how-to/state.md shows how to
// use it.
#pragma once

#include <chrono>
#include <compare>
#include <concepts>
#include <cstdint>
#include <ratio>

#include <synod/types.hpp>

namespace synod {

// A moment of replicated time. It is no date: each cluster, and each group, counts from the entry
// in which its state first used the time. It is serialised as 64 bits of microseconds.
struct LogTime {
  Duration since_start = Duration::zero();  // Since that entry.

  friend constexpr auto operator<=>(const LogTime&, const LogTime&) = default;
  // The sum stops at the first or last moment instead of overflowing.
  friend constexpr LogTime operator+(LogTime time, Duration more) {
    Duration::rep sum = 0;
    if (!__builtin_add_overflow(time.since_start.count(), more.count(), &sum))
      return {Duration(sum)};
    return {more > Duration::zero() ? Duration::max() : Duration::min()};
  }
  // Likewise for a coarser unit, whose conversion to a Duration could overflow.
  template <std::integral Count, class Unit>
    requires std::convertible_to<std::chrono::duration<Count, Unit>, Duration>
  friend constexpr LogTime operator+(LogTime time, std::chrono::duration<Count, Unit> more) {
    Duration::rep count = 0;
    if (!__builtin_mul_overflow(more.count(), std::ratio_divide<Unit, Duration::period>::num,
                                &count))
      return time + Duration(count);
    return {more.count() > 0 ? Duration::max() : Duration::min()};
  }
  // It may exceed the true duration between two entries by kTimeResolution.
  friend constexpr Duration operator-(LogTime later, LogTime earlier) {
    Duration::rep difference = 0;
    if (!__builtin_sub_overflow(later.since_start.count(), earlier.since_start.count(),
                                &difference))
      return Duration(difference);
    return later > earlier ? Duration::max() : Duration::min();
  }

  // For cereal.
  template <class Archive>
  [[nodiscard]] std::int64_t save_minimal(const Archive& /*archive*/) const {
    return since_start.count();
  }
  // For cereal.
  template <class Archive>
  void load_minimal(const Archive& /*archive*/, const std::int64_t& microseconds) {
    since_start = Duration(microseconds);
  }
  SYNOD_PRINTED(since_start);
};

// A replicated date, which ApplyContext::date() returns: milliseconds since 1970, in UTC.
using LogDate = std::chrono::sys_time<std::chrono::milliseconds>;

// The first step of time after an entry advances the time by at most this much. It decides what
// states compute, so no release can change it.
inline constexpr Duration kTimeResolution = std::chrono::seconds(1);

}  // namespace synod
