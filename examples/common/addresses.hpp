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

// False if it has a character that no name or address has, as in "a b" and "http://a".
[[nodiscard]] bool is_host(std::string_view text);
// "host:port", "[::1]:port" or ":port".
[[nodiscard]] std::optional<HostAndPort> parse_host_and_port(std::string_view text);
// Both lists may have blanks around their parts.
// "HOST:PORT,HOST:PORT"; empty where one of them is none.
[[nodiscard]] std::vector<HostAndPort> parse_addresses(std::string_view text);
// "1=HOST:PORT,2=HOST:PORT"; empty where one of them is none. Ids are above 0.
[[nodiscard]] std::vector<synod::Member> parse_members(std::string_view text);

}  // namespace examples
