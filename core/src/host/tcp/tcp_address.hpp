// Addresses of the form "host:port".
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include <absl/status/status.h>
#include <asio/basic_socket_acceptor.hpp>
#include <asio/ip/tcp.hpp>
#include <synod/asio_runtime.hpp>
#include <synod/listener.hpp>

#include "host/shared/unmapped_address.hpp"

namespace synod::tcp_detail {

struct HostAndPort {
  std::string host;  // Without brackets; empty: all interfaces, with IPv4 and IPv6.
  std::string port;  // A number.

  friend bool operator==(const HostAndPort&, const HostAndPort&) = default;
};

// Returns nullopt unless `address` is "host:port", "[address]:port" or ":port".
[[nodiscard]] std::optional<HostAndPort> parse_address(std::string_view address);
// Returns nullopt if the host is a name that needs a resolver.
[[nodiscard]] std::optional<asio::ip::tcp::endpoint> numeric_endpoint(const HostAndPort& where);
// The form that parse_address() reads, of the unmapped address.
[[nodiscard]] std::string text_of(const asio::ip::tcp::endpoint& endpoint);

// Whether only this machine can reach it, also if it is mapped.
[[nodiscard]] bool is_on_loopback(const asio::ip::tcp::endpoint& endpoint);

// Why a port for Callers::kOwner does not listen beyond loopback.
inline constexpr const char* kBeyondLoopback =
    "other machines could reach it, and it has no TLS. To secure the cluster, run `synod cert "
    "cluster FILE NAME` once, with the cluster's name, and start each node with `--tls FILE`. To "
    "let anyone in who can reach the port, pass `--insecure` (allow_plain)";

using TcpAcceptor = asio::basic_socket_acceptor<asio::ip::tcp, Strand>;
// Opens `acceptor`, and listens at an address of this machine. After an error it is closed, and may
// be opened again. For a TcpAcceptor or an asio::ip::tcp::acceptor.
template <class Acceptor>
[[nodiscard]] absl::Status listen_at(const HostAndPort& where, Callers callers, Acceptor& acceptor);
// Whether the system's reason why a port cannot listen is that this machine lacks the address.
[[nodiscard]] bool is_foreign_address(const absl::Status& failure);
// Adds advice to the system's reason why a port of a node cannot listen.
[[nodiscard]] std::string with_advice(const absl::Status& failure);

}  // namespace synod::tcp_detail
