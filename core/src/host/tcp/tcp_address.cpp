#include "host/tcp/tcp_address.hpp"

#include <charconv>
#include <cstdint>

#include <asio/error.hpp>
#include <asio/ip/address.hpp>
#include <asio/ip/basic_resolver.hpp>

namespace synod::tcp_detail {
namespace {

bool is_port(std::string_view text) {
  std::uint16_t port = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), port);
  return error == std::errc() && end == text.data() + text.size();
}

// The first address of this machine that `where` names.
asio::ip::tcp::endpoint own_endpoint(const HostAndPort& where,
                                     const asio::any_io_executor& executor,
                                     asio::error_code& error) {
  if (const auto number = numeric_endpoint(where); number.has_value()) return *number;
  if (where.host.empty()) {
    return {asio::ip::tcp::v4(), static_cast<std::uint16_t>(std::stoul(where.port))};
  }
  asio::ip::tcp::resolver resolver(executor);
  const auto found =
      resolver.resolve(where.host, where.port, asio::ip::tcp::resolver::passive, error);
  return error ? asio::ip::tcp::endpoint() : found.begin()->endpoint();
}

}  // namespace

std::optional<HostAndPort> parse_address(std::string_view address) {
  const std::size_t colon = address.rfind(':');
  if (colon == std::string_view::npos || !is_port(address.substr(colon + 1))) return std::nullopt;
  std::string_view host = address.substr(0, colon);
  const bool bracketed = host.size() > 2 && host.front() == '[' && host.back() == ']';
  if (bracketed) host = host.substr(1, host.size() - 2);
  const bool has_colon = host.find(':') != std::string_view::npos;
  if (has_colon != bracketed) return std::nullopt;
  return HostAndPort{std::string(host), std::string(address.substr(colon + 1))};
}

std::optional<asio::ip::tcp::endpoint> numeric_endpoint(const HostAndPort& where) {
  asio::error_code named;
  const asio::ip::address number = asio::ip::make_address(where.host, named);
  if (named) return std::nullopt;
  return asio::ip::tcp::endpoint(number, static_cast<std::uint16_t>(std::stoul(where.port)));
}

std::string text_of(const asio::ip::tcp::endpoint& endpoint) {
  const std::string host = endpoint.address().to_string();
  return (endpoint.address().is_v6() ? '[' + host + ']' : host) + ':' +
         std::to_string(endpoint.port());
}

std::string with_advice(const std::string& reason) {
  if (reason != asio::error_code(asio::error::address_in_use).message()) return reason;
  return "the address is in use: stop the process that uses it. If a node of this process used it, "
         "await async_shut_down() first";
}

template <class Acceptor>
asio::error_code listen_at(const HostAndPort& where, Acceptor& acceptor) {
  asio::error_code error;
  const asio::ip::tcp::endpoint endpoint = own_endpoint(where, acceptor.get_executor(), error);
  // Without reuse_address, the previous process's connections would block the port for a minute.
  if (!error) acceptor.open(endpoint.protocol(), error);
  if (!error) acceptor.set_option(asio::socket_base::reuse_address(true), error);
  if (!error) acceptor.bind(endpoint, error);
  if (!error) acceptor.listen(asio::socket_base::max_listen_connections, error);
  asio::error_code ignored;
  if (error) acceptor.close(ignored);
  return error;
}

template asio::error_code listen_at(const HostAndPort&, TcpAcceptor&);
template asio::error_code listen_at(const HostAndPort&, asio::ip::tcp::acceptor&);

}  // namespace synod::tcp_detail
