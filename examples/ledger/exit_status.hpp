// The exit statuses of the ledger's commands.
#pragma once

#include <absl/status/status.h>

#include "common/exit_status.hpp"

namespace ledger {

inline constexpr int kDone = examples::kFine;
inline constexpr int kRefused = examples::kFailed;
inline constexpr int kWrongUsage = examples::kWrongUsage;
inline constexpr int kNoAnswer = 3;  // A change may have taken effect. It is safe to repeat it.
inline constexpr int kEntriesGone = 4;

// For a call of a Connection that has failed.
[[nodiscard]] inline int exit_status_of(const absl::Status& error) {
  if (absl::IsOutOfRange(error)) return kEntriesGone;
  return absl::IsInvalidArgument(error) ? kRefused : kNoAnswer;
}

}  // namespace ledger
