// The addresses on the command lines of the chat's programs.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include <synod/text.hpp>

#include "common/addresses.hpp"
#include "common/command_line.hpp"

namespace chat {

struct Address {
  std::string host;  // An IPv6 address keeps its brackets.
  std::uint64_t port = 0;

  [[nodiscard]] std::string text() const { return host + ":" + std::to_string(port); }
};

// Reads "PORT" or "HOST:PORT", or several with commas between them. Empty if one is malformed.
inline std::vector<Address> parse_addresses(const std::string& list) {
  std::vector<Address> addresses;
  for (const std::string& one : synod::split_list(list)) {
    const std::size_t colon = one.rfind(':');
    const bool has_host = colon != std::string::npos;
    const auto port = examples::parse_number(has_host ? one.substr(colon + 1) : one, 1, 65'535);
    if (!port.has_value() || colon == 0) return {};
    if (has_host && !examples::parse_host_and_port(one).has_value()) return {};
    addresses.push_back(
        {has_host ? examples::parse_host(one.substr(0, colon)) : "127.0.0.1", *port});
  }
  return addresses;
}

}  // namespace chat
