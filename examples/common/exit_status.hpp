// The exit statuses of all example programs.
#pragma once

namespace examples {

inline constexpr int kFine = 0;
inline constexpr int kFailed = 1;  // The outcome is negative: a failed check, no majority.
inline constexpr int kWrongUsage = 2;
inline constexpr int kCannotStart = 3;  // A port is taken, or the data is damaged or not its own.

}  // namespace examples
