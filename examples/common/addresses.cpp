#include "common/addresses.hpp"

#include <net/if.h>

#include <cstdint>

#include <asio/io_context.hpp>
#include <asio/ip/address_v4.hpp>
#include <asio/ip/udp.hpp>
#include <synod/text.hpp>

#include "common/command_line.hpp"

namespace examples {

std::string parse_host(const std::string& text) {
  const bool needs_brackets = text.contains(':') && !text.starts_with('[');
  std::string address;
  const std::string host = needs_brackets ? '[' + text + ']' : text;
  if (!synod::address_setting(address).read(host + ":0").empty()) return {};
  return address.substr(0, address.rfind(':'));
}

std::optional<HostAndPort> parse_host_and_port(std::string_view text) {
  std::string address;
  if (!synod::address_setting(address).read(std::string(text)).empty()) return std::nullopt;
  const std::size_t colon = address.rfind(':');
  const std::size_t bracket = address.starts_with('[') ? 1 : 0;
  return HostAndPort{address.substr(bracket, colon - 2 * bracket), address.substr(colon + 1)};
}

std::vector<HostAndPort> parse_addresses(std::string_view text) {
  std::vector<HostAndPort> addresses;
  for (const std::string& part : synod::split_list(text)) {
    std::optional<HostAndPort> address = parse_host_and_port(part);
    if (!address.has_value() || address->host.empty()) return {};
    addresses.push_back(*std::move(address));
  }
  return addresses;
}

std::vector<synod::Member> parse_members(std::string_view text) {
  std::vector<synod::Member> members;
  for (const std::string_view part : synod::split_list(text)) {
    const std::size_t equals = part.find('=');
    if (equals == std::string_view::npos) return {};
    const std::optional<std::uint64_t> id =
        parse_number(synod::trim_blanks(part.substr(0, equals)), 1, UINT64_MAX);
    const std::string_view address = synod::trim_blanks(part.substr(equals + 1));
    if (!id.has_value() || !parse_host_and_port(address).has_value()) return {};
    synod::Member member;
    member.id = synod::NodeId(*id);
    member.address = std::string(address);
    members.push_back(std::move(member));
  }
  return members;
}

std::string refusal_of_address(const std::string& address, const std::string& transport) {
  asio::error_code not_a_number;
  const bool is_group =
      asio::ip::make_address_v4(address.substr(0, address.find(':')), not_a_number).is_multicast();
  if (is_group == (transport == "multicast")) return {};
  return address + (is_group ? " is a multicast group: add --transport multicast"
                             : " is not a multicast group: give one like 239.0.0.1:7000");
}

std::string refusal_of_interface(const std::string& interface) {
  if (::if_nametoindex(interface.c_str()) != 0) return {};
  asio::error_code error;
  const asio::ip::address_v4 number = asio::ip::make_address_v4(interface, error);
  asio::io_context io;
  asio::ip::udp::socket probe(io);
  if (!error) probe.open(asio::ip::udp::v4(), error);
  if (!error) probe.bind({number, 0}, error);
  if (!error) return {};
  return "this machine has no interface " + synod::quote_text(interface) +
         ": `ip address` lists them";
}

}  // namespace examples
