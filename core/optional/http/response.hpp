// The bytes of the port's responses.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include <synod/bytes.hpp>
#include <synod/feed_page.hpp>

#include "http/problem.hpp"

namespace synod::http_detail {

// What all responses to one request have in common.
struct Envelope {
  bool keeps_alive = false;
  std::optional<std::string> origin = std::nullopt;  // A site whose page may read the response.
  bool may_be_repeat = true;  // The request has a key, or the port has not read all its headers.
  bool omits_body = false;    // The request is HEAD.
  bool knows_chunks = true;

  // `headers` are whole lines.
  [[nodiscard]] Bytes with(Code code, std::string_view type, std::string_view body,
                           std::string_view headers = {}) const;
  [[nodiscard]] Bytes with(Problem problem) const;
  // Tells a browser what the page may send.
  [[nodiscard]] Bytes for_preflight() const;
  // Begins server-sent events, which end with the connection.
  [[nodiscard]] Bytes for_events() const;
  // Requires: `events` is not empty.
  [[nodiscard]] Bytes with_events(std::string_view events) const;
  // The event of a problem, and the end of the body.
  [[nodiscard]] Bytes with_last_event(const Problem& problem, const FeedPosition& position) const;
};

[[nodiscard]] Bytes bytes_of(std::string_view text);

}  // namespace synod::http_detail
