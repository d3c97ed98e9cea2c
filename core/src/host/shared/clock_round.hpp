// The round at which a restored cluster goes on (ADR 32).
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>

#include <synod/types.hpp>

namespace synod {

// It rises faster than a log, so it lies above all rounds of the earlier histories, even of one
// that was restored from the same backup. JSON's numbers hold it exactly until the year 2096.
[[nodiscard]] inline RoundNum round_by_clock() {
  using Rounds = std::chrono::duration<std::int64_t, std::ratio<1, 4'000'000>>;
  constexpr std::chrono::sys_days kBeginning = std::chrono::year(2025) / 1 / 1;
  const auto passed = std::chrono::floor<Rounds>(std::chrono::system_clock::now() - kBeginning);
  return RoundNum(static_cast<std::uint64_t>(std::max<std::int64_t>(passed.count(), 0)));
}

}  // namespace synod
