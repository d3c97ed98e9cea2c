// For a program that serves clients with its own protocol.
#pragma once

#include <cstddef>
#include <string>

#include <absl/status/status.h>
#include <asio/ip/tcp.hpp>

namespace examples {

[[nodiscard]] absl::Status listen_at(asio::ip::tcp::acceptor& acceptor, const std::string& address);
[[nodiscard]] std::string address_text(const asio::ip::tcp::endpoint& endpoint);
// Raises the process's limit of descriptors, and returns for how many of `wanted` clients it
// suffices.
[[nodiscard]] std::size_t clients_max(std::size_t wanted);

}  // namespace examples
