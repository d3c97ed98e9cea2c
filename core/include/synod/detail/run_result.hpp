// File: run_result.hpp
//
// How consecutive appends of a run have ended. Not for applications: each of their appends has a
// result of its own.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include <absl/status/statusor.h>

#include <synod/append.hpp>

namespace synod {

// If there are several, they have consecutive numbers, and took effect in consecutive rounds.
struct RunResult {
  absl::StatusOr<AppendReceipt> first;
  std::size_t count = 1;
  std::vector<std::optional<Payload>> later_outcomes = {};  // Empty if the table keeps none.

  // These count from the first append. Requires: it has succeeded. The outcome may be null.
  [[nodiscard]] RoundNum round_at(std::size_t place) const { return first->round.plus(place); }
  [[nodiscard]] const Payload* outcome_at(std::size_t place) const {
    if (place > 0 && later_outcomes.empty()) return nullptr;
    const std::optional<Payload>& kept =
        place > 0 ? later_outcomes[place - 1] : first->kept_outcome;
    return kept.has_value() ? &*kept : nullptr;
  }
};

}  // namespace synod
