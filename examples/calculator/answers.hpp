// File: answers.hpp
//
// What the clients' port answers, each a line without its end:
//   ok VALUE round=R | done: REASON | refused REASON | failed REASON | unknown REASON |
//   error REASON
#pragma once

#include <optional>
#include <string>

#include <absl/status/status.h>
#include <absl/status/statusor.h>
#include <synod/node_status.hpp>
#include <synod/types.hpp>

#include "calculator.hpp"

namespace calculator {

[[nodiscard]] std::string to_line(const Result& result);
[[nodiscard]] std::string to_line(const Reading& reading);
[[nodiscard]] std::string to_line(const Operation& operation, const absl::StatusOr<Result>& result);
// Of an operation that failed: `failed` where it did not happen, `unknown` where it may have, or
// may yet happen.
[[nodiscard]] std::string failed_operation(const absl::Status& status);
// Of anything else, which has no effect.
[[nodiscard]] std::string failed_request(const absl::Status& status);
// One line of key=value; `reading` is nothing where there is no state.
[[nodiscard]] std::string status_line(const synod::NodeStatus& status,
                                      const std::optional<Reading>& reading);

}  // namespace calculator
