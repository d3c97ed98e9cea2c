// An error, as HTTP reports it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <absl/status/status.h>

#include <synod/append.hpp>

namespace synod::http_detail {

// The `type` of a problem that the state has returned. No other problem has a type.
inline constexpr const char* kStateErrorType = "urn:synod:state-error";

// A state may name further statuses.
enum class Code : std::uint16_t {
  kOk = 200,
  kNoContent = 204,
  kBadRequest = 400,
  kUnauthorized = 401,
  kForbidden = 403,
  kNotFound = 404,
  kMethodNotAllowed = 405,
  kRequestTimeout = 408,
  kConflict = 409,
  kGone = 410,
  kContentTooLarge = 413,
  kUnsupportedMediaType = 415,
  kMisdirected = 421,
  kUnprocessable = 422,
  kTooManyRequests = 429,
  kHeadTooLarge = 431,
  kInternalError = 500,
  kNotImplemented = 501,
  kUnavailable = 503,
  kGatewayTimeout = 504,
  kInsufficientStorage = 507,
};
// For example: Not Found.
[[nodiscard]] std::string_view phrase_of(Code code);

struct Problem {
  Code code = Code::kBadRequest;
  std::string detail = {};  // It may be any bytes.
  Fate fate = Fate::kDidNotHappen;
  std::optional<AppendErrorKind> kind = std::nullopt;
  std::optional<std::string> path = std::nullopt;  // Of a wrong field.
  std::vector<NodeId> machines = {};               // That run the group.
  bool lacks_readiness = false;   // The node works, but its state is not ready for the query.
  std::string_view allowed = {};  // The methods of the route, for the status 405.
};

// Requires: `status` is an error.
[[nodiscard]] Problem problem_of(const absl::Status& status);
// One line of application/problem+json.
[[nodiscard]] std::string json_of(const Problem& problem);

// The status for an error that the state has returned, and for which it names this one.
[[nodiscard]] Code code_of_state_error(std::int64_t named);
// One line of application/problem+json. `error` is JSON.
[[nodiscard]] std::string json_of_state_error(Code code, std::string_view error);

}  // namespace synod::http_detail
