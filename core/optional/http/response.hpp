// The bytes of the port's responses.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include <synod/bytes.hpp>

#include "http/problem.hpp"

namespace synod::http_detail {

// What all responses to one request have in common.
struct Envelope {
  bool keeps_alive = false;
  std::optional<std::string> origin = std::nullopt;  // A site whose page may read the response.

  // `headers` are whole lines.
  [[nodiscard]] Bytes with(Code code, std::string_view type, std::string_view body,
                           std::string_view headers = {}) const;
  [[nodiscard]] Bytes with(const Problem& problem) const;
  // Tells a browser what the page may send.
  [[nodiscard]] Bytes for_preflight() const;
  // Begins server-sent events, which end with the connection.
  [[nodiscard]] Bytes for_events() const;
};

[[nodiscard]] Bytes bytes_of(std::string_view text);

}  // namespace synod::http_detail
