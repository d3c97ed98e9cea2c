#include "http/problem.hpp"

#include <algorithm>
#include <array>
#include <format>

#include <synod/http/detail/json_text.hpp>
#include <synod/status.hpp>
#include <synod/text.hpp>

namespace synod::http_detail {
namespace {

Code code_of(AppendErrorKind kind) {
  switch (kind) {
    case AppendErrorKind::kInvalid:
      return Code::kBadRequest;
    case AppendErrorKind::kUnacceptable:
    case AppendErrorKind::kDecoration:
      return Code::kForbidden;
    case AppendErrorKind::kAlreadyApplied:
    case AppendErrorKind::kKeyOutOfDate:
      return Code::kConflict;
    case AppendErrorKind::kReused:
      return Code::kUnprocessable;
    case AppendErrorKind::kRangeFull:
      return Code::kGone;
    case AppendErrorKind::kTooLarge:
      return Code::kContentTooLarge;
    case AppendErrorKind::kWrongNode:
      return Code::kMisdirected;
    case AppendErrorKind::kOverloaded:
      return Code::kTooManyRequests;
    case AppendErrorKind::kDeadline:
      return Code::kGatewayTimeout;
    case AppendErrorKind::kStorage:
      return Code::kInsufficientStorage;
    default:
      return Code::kUnavailable;
  }
}

// For the errors of reads and of the feed, which have no AppendError.
Code code_of(absl::StatusCode code) {
  switch (code) {
    case absl::StatusCode::kInvalidArgument:
      return Code::kBadRequest;
    case absl::StatusCode::kFailedPrecondition:
      return Code::kGone;
    case absl::StatusCode::kInternal:
      return Code::kInternalError;
    case absl::StatusCode::kUnimplemented:
      return Code::kNotImplemented;
    case absl::StatusCode::kDeadlineExceeded:
      return Code::kGatewayTimeout;
    default:
      return Code::kUnavailable;
  }
}

// An exception of the user's may quote all of the request.
void put_text(json::Writer& out, const char* name, std::string_view text) {
  constexpr std::size_t kTextBytesMax = 2000;
  text = text.substr(0, kTextBytesMax);
  out.enter(name);
  is_utf8(text) ? out.text(text) : out.text(printable_text(text));
  out.leave();
}

void put_integer(json::Writer& out, const char* name, std::uint64_t value) {
  out.enter(name);
  out.integer(value);
  out.leave();
}

}  // namespace

std::string_view phrase_of(Code code) {
  switch (code) {
    case Code::kOk:
      return "OK";
    case Code::kNoContent:
      return "No Content";
    case Code::kBadRequest:
      return "Bad Request";
    case Code::kUnauthorized:
      return "Unauthorized";
    case Code::kForbidden:
      return "Forbidden";
    case Code::kNotFound:
      return "Not Found";
    case Code::kMethodNotAllowed:
      return "Method Not Allowed";
    case Code::kRequestTimeout:
      return "Request Timeout";
    case Code::kConflict:
      return "Conflict";
    case Code::kGone:
      return "Gone";
    case Code::kContentTooLarge:
      return "Content Too Large";
    case Code::kUnsupportedMediaType:
      return "Unsupported Media Type";
    case Code::kMisdirected:
      return "Misdirected Request";
    case Code::kUnprocessable:
      return "Unprocessable Content";
    case Code::kTooManyRequests:
      return "Too Many Requests";
    case Code::kHeadTooLarge:
      return "Request Header Fields Too Large";
    case Code::kInternalError:
      return "Internal Server Error";
    case Code::kNotImplemented:
      return "Not Implemented";
    case Code::kUnavailable:
      return "Service Unavailable";
    case Code::kGatewayTimeout:
      return "Gateway Timeout";
    case Code::kInsufficientStorage:
      return "Insufficient Storage";
  }
  return "";
}

Problem problem_of(const absl::Status& status) {
  const std::optional<AppendError> error = append_error(status);
  if (!error.has_value()) return {code_of(status.code()), std::string(status.message())};
  return {.code = code_of(error->kind),
          .detail = reason_of(*error),
          .fate = error->fate,
          .kind = error->kind,
          .lacks_readiness = is_not_ready(*error)};
}

std::string json_of(const Problem& problem) {
  std::string text;
  json::Writer out(text);
  out.begin(json::Shape::kObject);
  put_text(out, "title", phrase_of(problem.code));
  put_integer(out, "status", static_cast<std::uint64_t>(problem.code));
  put_text(out, "detail", problem.detail);
  put_text(out, "fate", to_string(problem.fate));
  if (problem.kind.has_value()) put_text(out, "kind", to_string(*problem.kind));
  if (problem.path.has_value()) put_text(out, "path", *problem.path);
  if (problem.lacks_readiness) {
    out.enter("ready");
    out.boolean(false);
    out.leave();
  }
  if (!problem.machines.empty()) {
    out.enter("machines");
    out.begin(json::Shape::kArray);
    for (const NodeId id : problem.machines) put_integer(out, nullptr, id.value());
    out.leave();
  }
  out.finish();
  return text;
}

// Clients and proxies repeat a request after these statuses and after 5xx, or expect a header that
// the state cannot give.
Code code_of_state_error(std::int64_t named) {
  constexpr std::array<std::int64_t, 8> kReserved = {401, 405, 407, 408, 421, 425, 426, 429};
  const bool is_free = named >= 400 && named < 500 && !std::ranges::contains(kReserved, named);
  return is_free ? static_cast<Code>(named) : Code::kUnprocessable;
}

// It has no fate, which would tell a client that the entry did what it asked for.
std::string json_of_state_error(Code code, std::string_view error) {
  return std::format(R"({{"type":"{}","title":"Refused by the state","status":{},"error":{}}})",
                     kStateErrorType, static_cast<int>(code), error);
}

}  // namespace synod::http_detail
