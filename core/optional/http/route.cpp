#include "http/route.hpp"

#include <algorithm>
#include <charconv>
#include <format>

#include <absl/strings/ascii.h>
#include <absl/strings/escaping.h>
#include <absl/strings/match.h>
#include <absl/time/time.h>

#include <synod/detail/encoding/number_text.hpp>
#include <synod/text.hpp>

#include "client/host_header.hpp"

namespace synod::http_detail {
namespace {

constexpr std::size_t kKeyBytesMax = 255;
constexpr Duration kTimeoutMax = std::chrono::minutes(1);

bool equals_in_any_case(std::string_view a, std::string_view b) {
  return absl::EqualsIgnoreCase({a.data(), a.size()}, {b.data(), b.size()});
}

bool is_listed(std::string_view name, std::span<const std::string> names) {
  return std::ranges::any_of(names,
                             [name](const auto& each) { return equals_in_any_case(name, each); });
}

// Removes the text up to the first separator, and that separator. Returns the text.
std::string_view take_until(std::string_view& rest, char separator) {
  const std::string_view first = rest.substr(0, rest.find(separator));
  rest.remove_prefix(std::min(rest.size(), first.size() + 1));
  return first;
}

bool is_get_or_head(const HttpRequest& request) {
  return request.method == "GET" || request.method == "HEAD";
}

bool takes_body(Action action) { return action == Action::kAppend || action == Action::kQuery; }

std::string_view methods_of(Action action) {
  if (action == Action::kAppend) return "POST, OPTIONS";
  return takes_body(action) ? "GET, HEAD, POST, OPTIONS" : "GET, HEAD, OPTIONS";
}

std::optional<Problem> read_path(std::string_view path, bool serves_groups, Route& route) {
  constexpr std::string_view kGroups = "/groups/";
  if (serves_groups && path.starts_with(kGroups)) {
    path.remove_prefix(kGroups.size());
    const char* const end =
        std::from_chars(path.data(), path.data() + path.size(), route.group).ptr;
    path.remove_prefix(static_cast<std::size_t>(end - path.data()));
  }
  const std::string_view first = path.substr(0, path.find('/', 1));
  if (path.size() > first.size()) route.kind = percent_decoded(path.substr(first.size() + 1));
  route.action = first == "/append"         ? Action::kAppend
                 : first == "/feed"         ? Action::kFeed
                 : first == "/openapi.json" ? Action::kDescription
                                            : Action::kQuery;
  const bool is_known = (route.action != Action::kQuery || first == "/query") &&
                        (path == first || (takes_body(route.action) && !route.kind.empty()));
  if (is_known && serves_groups == (route.group != 0)) return std::nullopt;
  return Problem{Code::kNotFound,
                 std::format("the routes are POST {0}/append, POST {0}/query, GET {0}/feed and "
                             "GET {0}/openapi.json",
                             serves_groups ? "/groups/ID" : "")};
}

std::optional<Problem> read_position(std::string_view text, Route& route) {
  const std::optional<FeedPosition> position = parse_feed_position(text);
  if (!position.has_value())
    return Problem{Code::kBadRequest,
                   "a position is ROUND or ROUND@CLUSTER, as the id of an event"};
  route.after = *position;
  return std::nullopt;
}

std::optional<Problem> read_parameter(std::string_view name, const std::string& value,
                                      Route& route) {
  if (name == "after" && route.action == Action::kFeed) return read_position(value, route);
  if (name == "stale" && route.action == Action::kQuery) {
    route.is_stale = value != "false";
    if (value.empty() || value == "true" || value == "false") return std::nullopt;
    return Problem{Code::kBadRequest, "`stale` must be true or false"};
  }
  if (name != "timeout")
    return Problem{Code::kBadRequest, "this route has no parameter " + quote_text(name)};
  absl::Duration timeout;
  if (!absl::ParseDuration(value, &timeout) || timeout < absl::Milliseconds(1) ||
      timeout > absl::FromChrono(kTimeoutMax))
    return Problem{Code::kBadRequest, "`timeout` must be from 1ms to 60s, with its unit"};
  route.timeout = absl::ToChronoMilliseconds(timeout);
  return std::nullopt;
}

// A page may send a form or plain text to any site without asking, but not these two types.
std::optional<Problem> read_media(const HttpRequest& request, Route& route) {
  if (!equals_in_any_case(request.content_encoding.value_or("identity"), "identity"))
    return Problem{Code::kUnsupportedMediaType, "send the body without a Content-Encoding"};
  std::string_view header =
      request.content_type.has_value() ? *request.content_type : std::string_view();
  const std::string_view type = trim_blanks(take_until(header, ';'));
  if (equals_in_any_case(type, kJsonType)) route.media = Media::kJson;
  if (equals_in_any_case(type, kBytesType)) route.media = Media::kBytes;
  if (route.media != Media::kNone || (route.action != Action::kAppend && request.body.empty()))
    return std::nullopt;
  return Problem{Code::kUnsupportedMediaType,
                 "send the header Content-Type: application/json, as `curl --json` does, or "
                 "application/octet-stream for plain bytes"};
}

// The draft of the IETF puts a key in quotes, and most clients do not.
std::optional<Problem> read_key(std::string_view key, Route& route) {
  if (key.size() >= 2 && key.front() == '"' && key.back() == '"')
    key = key.substr(1, key.size() - 2);
  route.key = key;
  if (!key.empty() && key.size() <= kKeyBytesMax) return std::nullopt;
  return Problem{Code::kBadRequest, "an Idempotency-Key must have 1 to 255 bytes"};
}

}  // namespace

std::variant<Route, Problem> route_of(const HttpRequest& request, bool serves_groups) {
  Route route;
  std::string_view rest = request.target;
  if (auto problem = read_path(take_until(rest, '?'), serves_groups, route)) return *problem;
  const bool fits = (request.method == "POST" && takes_body(route.action)) ||
                    (is_get_or_head(request) && route.action != Action::kAppend);
  if (!fits) {
    return Problem{
        .code = Code::kMethodNotAllowed,
        .detail = takes_body(route.action) ? "use POST for this route" : "use GET for this route",
        .allowed = methods_of(route.action)};
  }
  while (!rest.empty()) {
    std::string_view value = take_until(rest, '&');
    const std::string_view name = take_until(value, '=');
    if (auto problem = read_parameter(name, percent_decoded(value), route)) return *problem;
  }
  std::optional<Problem> problem = read_media(request, route);
  if (!problem && route.action == Action::kAppend && request.idempotency_key.has_value())
    problem = read_key(*request.idempotency_key, route);
  route.resumes = route.action == Action::kFeed && !request.last_event_id.value_or("").empty();
  if (!problem && route.resumes) problem = read_position(*request.last_event_id, route);
  if (problem.has_value()) return *std::move(problem);
  return route;
}

std::optional<Problem> refusal_of_address(const HttpRequest& request) {
  const auto is_of_host = [](char each) {
    return absl::ascii_isalnum(static_cast<unsigned char>(each)) ||
           std::string_view("-._~!$&'()*+,;=%:[]").contains(each);
  };
  if ((request.host.has_value() || request.is_old) &&
      std::ranges::all_of(request.host.value_or("") + request.authority.value_or(""), is_of_host))
    return std::nullopt;
  return Problem{Code::kBadRequest, "the request must name a valid host in the header Host"};
}

// The port serves no pages, so a page that seems to have the port's own origin is foreign too.
std::optional<Problem> refusal_of_origin(const HttpRequest& request,
                                         std::span<const std::string> origins) {
  if (!request.origin.has_value() || is_listed(*request.origin, origins)) return std::nullopt;
  return Problem{Code::kForbidden, "pages of " + quote_text(*request.origin) +
                                       " may not call this port: list the site in http.origins"};
}

// A browser names the origin of every POST, but not that of a GET to the page's own host.
std::optional<Problem> refusal_of_host(const HttpRequest& request,
                                       std::span<const std::string> hosts) {
  const std::optional<std::string>& host =
      request.authority.has_value() ? request.authority : request.host;
  if (!is_get_or_head(request) || !host.has_value()) return std::nullopt;
  if (!client_detail::is_foreign_host(*host, hosts)) return std::nullopt;
  std::string_view rest = *host;
  const std::string_view name = take_until(rest, ':');
  return Problem{Code::kForbidden, "a foreign page may have sent this GET to " + quote_text(name) +
                                       ": list the name in http.hosts, or use TLS"};
}

std::optional<client_detail::Login> login_of(const HttpRequest& request) {
  if (!request.authorization.has_value()) return std::nullopt;
  std::string_view rest = *request.authorization;
  std::string both;
  if (!equals_in_any_case(take_until(rest, ' '), "Basic") ||
      !absl::Base64Unescape({rest.data(), rest.size()}, &both))
    return std::nullopt;
  std::string_view password = both;
  const std::string_view user = take_until(password, ':');
  return client_detail::Login{std::string(user), std::string(password)};
}

}  // namespace synod::http_detail
