// Groups, interfaces, and the socket that joins a group.
#pragma once

#include <optional>
#include <string>

#include <absl/status/statusor.h>
#include <asio/basic_datagram_socket.hpp>
#include <asio/ip/udp.hpp>

#include <synod/asio_runtime.hpp>

#include "host/multicast/multicast_datagram.hpp"

namespace synod::multicast_detail {

using UdpSocket = asio::basic_datagram_socket<asio::ip::udp, Strand>;

// Nothing unless `address` is like "239.0.0.1:7000".
[[nodiscard]] std::optional<Group> parse_group(const std::string& address);
[[nodiscard]] asio::ip::udp::endpoint endpoint_of(const Group& group);
// `interface` is an IPv4 address, or the name of an interface.
[[nodiscard]] absl::StatusOr<asio::ip::address_v4> find_interface(const std::string& interface);
// Opens `socket`, which then never blocks. After an error it is closed.
[[nodiscard]] asio::error_code join(UdpSocket& socket, const Group& group,
                                    const asio::ip::address_v4& interface);

}  // namespace synod::multicast_detail
