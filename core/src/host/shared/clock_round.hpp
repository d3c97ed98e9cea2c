// The round at which a restored or recovered cluster goes on (ADR 32).
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>

#include <synod/types.hpp>

namespace synod {

// It lies above all rounds of the earlier histories, even of one that was restored from the same
// backup, unless that has averaged more than 125,000 rounds a second. It cannot rise faster,
// because the halves of an EntryId hold only rounds of 48 bits.
[[nodiscard]] inline RoundNum round_by_clock() {
  using Rounds = std::chrono::duration<std::int64_t, std::ratio<1, 125'000>>;
  static_assert(Rounds(std::chrono::years(70)).count() < std::int64_t{1} << 48);
  constexpr std::chrono::sys_days kBeginning = std::chrono::year(2025) / 1 / 1;
  const auto passed = std::chrono::floor<Rounds>(std::chrono::system_clock::now() - kBeginning);
  return RoundNum(static_cast<std::uint64_t>(std::max<std::int64_t>(passed.count(), 0)));
}

}  // namespace synod
