// Keeps the kind of a socket's error in a status, because the system translates its words.
#pragma once

#include <string>
#include <system_error>

#include <absl/status/status.h>
#include <absl/strings/cord.h>
#include <asio/error.hpp>

namespace synod::tcp_detail {

inline constexpr const char* kErrorNumberPayload = "synod/errno";

// The status is kUnavailable, and its message is `prefix` followed by the system's words.
[[nodiscard]] inline absl::Status socket_failure(const asio::error_code& error,
                                                 const std::string& prefix = {}) {
  absl::Status status = absl::UnavailableError(prefix + error.message());
  if (error.category() == asio::system_category() || error.category() == std::system_category() ||
      error.category() == std::generic_category()) {
    status.SetPayload(kErrorNumberPayload, absl::Cord(std::to_string(error.value())));
  }
  return status;
}

// Whether socket_failure() has made `status` from this value of errno.
[[nodiscard]] inline bool has_error_number(const absl::Status& status, int number) {
  const auto payload = status.GetPayload(kErrorNumberPayload);
  return payload.has_value() && *payload == std::to_string(number);
}

}  // namespace synod::tcp_detail
