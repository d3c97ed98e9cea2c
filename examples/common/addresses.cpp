#include "common/addresses.hpp"

#include <algorithm>
#include <cstdint>

#include <absl/strings/ascii.h>
#include <synod/text.hpp>

#include "common/command_line.hpp"

namespace examples {

bool is_host(std::string_view text) {
  return std::ranges::all_of(text, [](char each) {
    return absl::ascii_isalnum(static_cast<unsigned char>(each)) ||
           std::string_view("-._:%").find(each) != std::string_view::npos;
  });
}

std::optional<HostAndPort> parse_host_and_port(std::string_view text) {
  const std::size_t colon = text.rfind(':');
  if (colon == std::string_view::npos) return std::nullopt;
  std::string_view host = text.substr(0, colon);
  const std::string_view port = text.substr(colon + 1);
  if (!parse_number(port, 0, 65'535).has_value()) return std::nullopt;
  if (host.starts_with('[') && host.ends_with(']')) {
    host = host.substr(1, host.size() - 2);
  } else if (host.find(':') != std::string_view::npos) {
    return std::nullopt;
  }
  if (!is_host(host)) return std::nullopt;
  return HostAndPort{std::string(host), std::string(port)};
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

}  // namespace examples
