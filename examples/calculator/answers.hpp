// File: answers.hpp
//
// What the clients' port answers, each a line without its end:
//   ok VALUE round=R | done: REASON | refused REASON | failed REASON | unknown REASON | error REASON
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include <absl/status/status.h>
#include <synod/node_options.hpp>
#include <synod/types.hpp>

#include "calculator.hpp"

namespace calculator {

// In UTC, such as 2026-01-31T12:00:00.000Z.
[[nodiscard]] std::string to_text(std::chrono::system_clock::time_point time);
[[nodiscard]] std::string to_line(const Result& result);
[[nodiscard]] std::string to_line(const Reading& reading);
// Of an operation that failed: `failed` where it did not happen, `unknown` where it may have, or may
// yet happen.
[[nodiscard]] std::string failed_operation(const absl::Status& status);
// Of anything else, which has no effect.
[[nodiscard]] std::string failed_request(const absl::Status& status);
// "leader=1", and "via=2" if this node reaches it only through another one.
[[nodiscard]] std::string leader_line(const synod::Leader& leader);
// One line of key=value; `reading` is nothing where there is no state.
[[nodiscard]] std::string status_line(const synod::NodeStatus& status,
                                      const std::optional<Reading>& reading);
// Whether a node of the cluster with this name and identity (0: any) gave this line.
[[nodiscard]] bool is_status_of(std::string_view line, const std::string& cluster,
                                synod::ClusterId id);
// How a node takes part, for the log: participation=passive reason=memory-lost …
[[nodiscard]] std::string participation_line(const synod::NodeStatus& status);

}  // namespace calculator
