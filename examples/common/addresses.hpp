// The addresses that users write.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <synod/cluster.hpp>

namespace examples {

struct HostAndPort {
  std::string host;  // Empty: every interface.
  std::string port;
};

// A host without a port, as it stands in an address: IPv6 gets brackets. Empty if it is none.
[[nodiscard]] std::string parse_host(const std::string& text);
// "host:port", "[::1]:port" or ":port".
[[nodiscard]] std::optional<HostAndPort> parse_host_and_port(std::string_view text);
// Both lists may have blanks around their parts.
// "HOST:PORT,HOST:PORT"; empty where one of them is none.
[[nodiscard]] std::vector<HostAndPort> parse_addresses(std::string_view text);
// "1=HOST:PORT,2=HOST:PORT"; empty where one of them is none. Ids are above 0.
[[nodiscard]] std::vector<synod::Member> parse_members(std::string_view text);
// Why a member cannot have `address` with that --transport; empty if it can.
[[nodiscard]] std::string refusal_of_address(const std::string& address,
                                             const std::string& transport);
// Why multicast cannot use the interface with that name or IPv4 address; empty if it can.
[[nodiscard]] std::string refusal_of_interface(const std::string& interface);

}  // namespace examples
