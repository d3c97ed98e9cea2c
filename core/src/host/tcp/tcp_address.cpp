#include "host/tcp/tcp_address.hpp"

#include <algorithm>
#include <cerrno>
#include <cstdint>
#include <system_error>
#include <vector>

#include <asio/error.hpp>
#include <asio/ip/address.hpp>
#include <asio/ip/v6_only.hpp>

#include <synod/destinations.hpp>
#include <synod/detail/encoding/number_text.hpp>
#include <synod/text.hpp>

#include "host/tcp/name_lookup.hpp"
#include "host/tcp/socket_error.hpp"

namespace synod::tcp_detail {
namespace {

bool is_port(std::string_view text) {
  std::uint16_t port = 0;
  return parse_whole(text, port);
}

// The system takes 10.0.0.010 for 10.0.0.8.
bool is_misread_as_octal(std::string_view host) {
  if (host.find_first_not_of("0123456789.") != host.npos) return false;
  return std::ranges::any_of(split_list(host, '.'), [](const std::string& part) {
    const std::size_t first = part.find_first_not_of('0');
    return first != 0 && first != part.npos && (part.size() - first > 1 || part[first] > '7');
  });
}

template <class Acceptor>
absl::Status listen_at_endpoint(const asio::ip::tcp::endpoint& endpoint, Callers callers,
                                Acceptor& acceptor) {
  asio::error_code error = open_socket(acceptor, endpoint.protocol());
  asio::error_code ignored;
  if (endpoint.address().is_v6()) acceptor.set_option(asio::ip::v6_only(false), ignored);
  // Without reuse_address, the previous process's connections would block the port for a minute.
  if (!error) acceptor.set_option(asio::socket_base::reuse_address(true), error);
  if (!error) acceptor.bind(endpoint, error);
  // This comes after the bind, because an address that the machine lacks is the graver mistake.
  const bool is_allowed = callers == Callers::kAnyone || is_on_loopback(endpoint);
  if (!error && is_allowed) acceptor.listen(asio::socket_base::max_listen_connections, error);
  if (!error && is_allowed) return absl::OkStatus();
  acceptor.close(ignored);
  return error ? socket_failure(error) : absl::PermissionDeniedError(kBeyondLoopback);
}

// The socket for IPv6 takes calls over IPv4 too, but a kernel may lack IPv6.
std::vector<asio::ip::tcp::endpoint> places_to_listen(const HostAndPort& where,
                                                      asio::error_code& error) {
  if (const auto number = numeric_endpoint(where)) return {*number};
  if (!where.host.empty()) return look_up(where, error);
  const auto port = static_cast<std::uint16_t>(std::stoul(where.port));
  return {{asio::ip::tcp::v6(), port}, {asio::ip::tcp::v4(), port}};
}

}  // namespace

std::optional<HostAndPort> parse_address(std::string_view address) {
  const std::size_t colon = address.rfind(':');
  if (colon == std::string_view::npos || !is_port(address.substr(colon + 1))) return std::nullopt;
  std::string_view host = address.substr(0, colon);
  const bool bracketed = host.size() > 2 && host.front() == '[' && host.back() == ']';
  if (bracketed) host = host.substr(1, host.size() - 2);
  const bool has_colon = host.contains(':');
  if (has_colon != bracketed) return std::nullopt;
  // A slip in a list, such as " b:1", would otherwise show only when this address is needed.
  const auto is_stray = [](unsigned char byte) { return byte <= ' ' || byte > '~'; };
  if (std::ranges::any_of(host, is_stray) || host.find_first_of("\"',/") != host.npos)
    return std::nullopt;
  if (is_misread_as_octal(host)) return std::nullopt;
  return HostAndPort{std::string(host), std::string(address.substr(colon + 1))};
}

std::optional<asio::ip::tcp::endpoint> numeric_endpoint(const HostAndPort& where) {
  asio::error_code named;
  const asio::ip::address number = asio::ip::make_address(where.host, named);
  if (named) return std::nullopt;
  return asio::ip::tcp::endpoint(number, static_cast<std::uint16_t>(std::stoul(where.port)));
}

std::string text_of(const asio::ip::tcp::endpoint& endpoint) {
  const asio::ip::address address = unmapped(endpoint.address());
  const std::string host = address.to_string();
  return (address.is_v6() ? '[' + host + ']' : host) + ':' + std::to_string(endpoint.port());
}

bool is_on_loopback(const asio::ip::tcp::endpoint& endpoint) {
  return unmapped(endpoint.address()).is_loopback();
}

bool is_foreign_address(const absl::Status& failure) {
  return has_error_number(failure, EADDRNOTAVAIL) || has_error_number(failure, EAFNOSUPPORT);
}

std::string with_advice(const absl::Status& failure) {
  if (!has_error_number(failure, EADDRINUSE)) return std::string(failure.message());
  return "the address is in use: stop the process that uses it. If a node of this process used it, "
         "await async_shut_down() first";
}

template <class Acceptor>
absl::Status listen_at(const HostAndPort& where, Callers callers, Acceptor& acceptor) {
  asio::error_code error;
  const std::vector<asio::ip::tcp::endpoint> places = places_to_listen(where, error);
  absl::Status status = socket_failure(error);
  for (const asio::ip::tcp::endpoint& endpoint : places) {
    status = listen_at_endpoint(endpoint, callers, acceptor);
    if (!is_foreign_address(status)) break;
  }
  return status;
}

template absl::Status listen_at(const HostAndPort&, Callers, TcpAcceptor&);
template absl::Status listen_at(const HostAndPort&, Callers, asio::ip::tcp::acceptor&);

}  // namespace synod::tcp_detail
