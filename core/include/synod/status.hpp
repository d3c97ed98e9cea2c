// File: status.hpp
//
// Converts between an AppendError and an absl::Status.
#pragma once

#include <optional>

#include <absl/status/status.h>

#include <synod/append.hpp>

namespace synod {

// The error travels as the status's payload.
//   kLost kRoundTaken kClosed                   -> kAborted
//   kNoQuorum kPassive kOverloaded kStorage     -> kUnavailable
//   kRangeFull                                  -> kOutOfRange
//   kNoState kWrongNode kKeyOutOfDate           -> kFailedPrecondition
//   kUnacceptable                               -> kPermissionDenied
//   kShutDown                                   -> kCancelled
//   kDeadline                                   -> kDeadlineExceeded
//   kInvalid kTooLarge kReused                  -> kInvalidArgument
//   kAlreadyApplied                             -> kAlreadyExists
//   kDecoration kSessionEnded kReleased         -> kFailedPrecondition
[[nodiscard]] absl::Status to_status(const AppendError& error);
// Extracts the error from the status of a failed append. Empty for any other status.
[[nodiscard]] std::optional<AppendError> append_error(const absl::Status& status);

// Not for applications. The error of a query for which the state has not become ready in time. Its
// kind is kDeadline.
[[nodiscard]] absl::Status not_ready_status();
// Not for applications. Tells that error from a time-out that is the node's fault.
[[nodiscard]] bool is_not_ready(const AppendError& error);

}  // namespace synod
