// Whether other nodes can dial an address.
#pragma once

#include <string>

#include "host/tcp/tcp_address.hpp"

namespace synod::tcp_detail {

// Empty if they can.
[[nodiscard]] inline std::string refusal_to_dial(const std::string& address) {
  const auto where = parse_address(address);
  const bool is_sound = where.has_value() && !where->host.empty() &&
                        where->port.find_first_not_of('0') != std::string::npos;
  if (!is_sound) return "the address \"" + address + "\" is not of the form HOST:PORT";
  const auto number = numeric_endpoint(*where);
  // The resolver reads the name "0" as 0.0.0.0.
  if (number.has_value() ? !unmapped(number->address()).is_unspecified() : where->host != "0")
    return {};
  return "the address \"" + address +
         "\" is one to listen at, but no other node can dial it: give the name or the address of "
         "the machine";
}

}  // namespace synod::tcp_detail
