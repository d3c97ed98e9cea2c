// Tells by the header Host whether a request over HTTP may come from a foreign web page.
#pragma once

#include <algorithm>
#include <span>
#include <string>
#include <string_view>

#include <absl/strings/match.h>

namespace synod::client_detail {

// A web site can point its own name at this machine, and the browser then lets its pages read the
// answers. It cannot do so with an IP address, with localhost, or with one of the server's `names`.
[[nodiscard]] inline bool is_foreign_host(std::string_view header,
                                          std::span<const std::string> names) {
  const std::string host(header.substr(0, header.find(':')));
  if (host.starts_with('[') || host.find_first_not_of("0123456789.") == host.npos) return false;
  const auto is_host = [&](const std::string& name) { return absl::EqualsIgnoreCase(host, name); };
  return !is_host("localhost") && std::ranges::none_of(names, is_host);
}

}  // namespace synod::client_detail
