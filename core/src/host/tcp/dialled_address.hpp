// Whether other nodes can dial an address.
#pragma once

#include <string>

#include "host/tcp/tcp_address.hpp"

namespace synod::tcp_detail {

// Empty if they can.
[[nodiscard]] inline std::string refusal_to_dial(const std::string& address) {
  const auto where = parse_address(address);
  const bool is_sound = where.has_value() && !where->host.empty() && where->port != "0";
  if (!is_sound) return "the address \"" + address + "\" is not of the form HOST:PORT";
  const auto number = numeric_endpoint(*where);
  if (!number.has_value() || !number->address().is_unspecified()) return {};
  return "the address \"" + address +
         "\" is one to listen at, but no other node can dial it: give the name or the address of "
         "the machine";
}

}  // namespace synod::tcp_detail
