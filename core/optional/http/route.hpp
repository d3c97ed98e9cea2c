// What a request asks for, and whether its site may ask.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>

#include <synod/feed_page.hpp>

#include "http/problem.hpp"
#include "http/request_reader.hpp"
#include "requests/client_messages.hpp"

namespace synod::http_detail {

inline constexpr std::string_view kJsonType = "application/json";
inline constexpr std::string_view kBytesType = "application/octet-stream";
inline constexpr std::string_view kProblemType = "application/problem+json";

enum class Action : std::uint8_t { kAppend, kQuery, kFeed, kDescription };
enum class Media : std::uint8_t { kNone, kJson, kBytes };

struct Route {
  Action action = Action::kQuery;
  std::string kind = {};       // Of the entry or query, if the path names one.
  std::uint64_t group = 0;     // 0: the request names none.
  Media media = Media::kNone;  // Of the body.
  Duration timeout = std::chrono::seconds(10);
  bool is_stale = false;
  FeedPosition after = {};
  bool resumes = false;  // `after` is from Last-Event-ID.
  std::string key = {};  // The Idempotency-Key of an append; empty if it has none.
};

[[nodiscard]] std::variant<Route, Problem> route_of(const HttpRequest& request, bool serves_groups);

// Returns what is wrong with the request's host (RFC 9112, section 3.2).
[[nodiscard]] std::optional<Problem> refusal_of_address(const HttpRequest& request);

// Returns why the request may come from a page of another site. `origins` and `hosts` are those of
// HttpOptions.
[[nodiscard]] std::optional<Problem> refusal_of_origin(const HttpRequest& request,
                                                       std::span<const std::string> origins);
[[nodiscard]] std::optional<Problem> refusal_of_host(const HttpRequest& request,
                                                     std::span<const std::string> hosts);

// The user and the password of the scheme Basic (RFC 7617).
[[nodiscard]] std::optional<client_detail::Login> login_of(const HttpRequest& request);

}  // namespace synod::http_detail
