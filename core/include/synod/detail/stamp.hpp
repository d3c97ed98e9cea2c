// File: stamp.hpp
//
// A stamp is a no-op that a node appends ahead of an entry, to bring its date into the log. Not for
// applications.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <optional>

#include <synod/bytes.hpp>
#include <synod/log_time.hpp>

namespace synod {

// Only the database reads a stamp with this tag (Database::make_stamp()).
inline constexpr std::uint16_t kStampTag = 2;
// The state's clock reads this one too. It begins with the date.
inline constexpr std::uint16_t kDateStampTag = 4;

inline void write_stamp_date(LogDate date, ByteWriter& out) {
  out.u64(static_cast<std::uint64_t>(date.time_since_epoch().count()));
}
// Empty unless the date lies in the years from 1970 to 9999.
[[nodiscard]] inline std::optional<LogDate> read_stamp_date(ByteReader& in) {
  constexpr std::uint64_t kEndOfYear9999 = 253'402'300'800'000;
  const std::uint64_t milliseconds = in.u64();
  if (!in.ok() || milliseconds >= kEndOfYear9999) return std::nullopt;
  return LogDate(std::chrono::milliseconds(milliseconds));
}

// The date does not go back for the small differences between clocks, but it does after a clock was
// far ahead.
[[nodiscard]] constexpr LogDate date_after_stamp(LogDate last, LogDate stamped) {
  return last - stamped <= std::chrono::minutes(1) ? std::max(last, stamped) : stamped;
}

}  // namespace synod
