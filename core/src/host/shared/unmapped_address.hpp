// One form for an IPv4 address, whichever kind of socket shows it.
#pragma once

#include <asio/ip/address.hpp>

namespace synod::tcp_detail {

// As IPv4, if it is what a socket for both families shows of an IPv4 address.
[[nodiscard]] inline asio::ip::address unmapped(const asio::ip::address& address) {
  if (!address.is_v6() || !address.to_v6().is_v4_mapped()) return address;
  return asio::ip::make_address_v4(asio::ip::v4_mapped, address.to_v6());
}

}  // namespace synod::tcp_detail
