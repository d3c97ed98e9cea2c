#include "host/multicast/multicast_socket.hpp"

#include <ifaddrs.h>
#include <netinet/in.h>

#include <cerrno>
#include <memory>
#include <system_error>

#include <asio/ip/multicast.hpp>

#include <synod/destinations.hpp>

#include "host/tcp/tcp_address.hpp"

namespace synod::multicast_detail {

std::optional<Group> parse_group(const std::string& address) {
  const auto where = tcp_detail::parse_address(address);
  const auto endpoint = where.has_value() ? tcp_detail::numeric_endpoint(*where) : std::nullopt;
  if (!endpoint.has_value() || !endpoint->address().is_v4()) return std::nullopt;
  const Group group{endpoint->address().to_v4().to_uint(), endpoint->port()};
  return group.is_multicast() ? std::optional(group) : std::nullopt;
}

asio::ip::udp::endpoint endpoint_of(const Group& group) {
  return {asio::ip::address_v4(group.address), group.port};
}

absl::StatusOr<asio::ip::address_v4> find_interface(const std::string& interface) {
  asio::error_code named;
  const asio::ip::address_v4 number = asio::ip::make_address_v4(interface, named);
  if (!named) return number;
  ifaddrs* first = nullptr;
  if (getifaddrs(&first) != 0) {
    return absl::UnavailableError("cannot list this machine's interfaces: " +
                                  std::generic_category().message(errno));
  }
  const std::unique_ptr<ifaddrs, void (*)(ifaddrs*)> list(first, freeifaddrs);
  for (const ifaddrs* each = first; each != nullptr; each = each->ifa_next) {
    if (each->ifa_addr == nullptr || each->ifa_addr->sa_family != AF_INET) continue;
    if (each->ifa_name != interface) continue;
    return asio::ip::address_v4(
        ntohl(reinterpret_cast<sockaddr_in*>(each->ifa_addr)->sin_addr.s_addr));
  }
  return absl::InvalidArgumentError("this machine has no IPv4 interface \"" + interface +
                                    "\": `ip address` lists them");
}

asio::error_code join(UdpSocket& socket, const Group& group,
                      const asio::ip::address_v4& interface) {
  namespace option = asio::ip::multicast;
  constexpr int kBufferBytes = 8 << 20;  // The system gives less if it has a lower limit.
  asio::error_code error = open_socket(socket, asio::ip::udp::v4());
  const auto set = [&](const auto& value) {
    if (!error) socket.set_option(value, error);
  };
  set(UdpSocket::reuse_address(true));
  set(UdpSocket::receive_buffer_size(kBufferBytes));
  set(UdpSocket::send_buffer_size(kBufferBytes));
  // Bound to the group's address, the socket gets nothing for other groups with the same port.
  if (!error) socket.bind(endpoint_of(group), error);
  set(option::join_group(asio::ip::address_v4(group.address), interface));
  set(option::outbound_interface(interface));
  set(option::enable_loopback(true));
  set(option::hops(interface.is_loopback() ? 0 : 1));
  if (!error) socket.non_blocking(true, error);
  asio::error_code ignored;
  if (error) socket.close(ignored);
  return error;
}

}  // namespace synod::multicast_detail
