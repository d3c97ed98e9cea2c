#include "chat/harness/ports.hpp"

#include <random>
#include <utility>

#include <synod/destinations.hpp>

#include "chat/harness/failure.hpp"

namespace chat {
namespace {

// Above the ports of the scenarios and the default ones, and below those that Linux hands out.
constexpr std::uint64_t kLowestPort = 21'000;
constexpr std::uint64_t kPortSpan = 11'000;

// The bind fails if any socket has the port. The option, set afterwards, lets a server share it.
bool reserve(asio::ip::tcp::socket& socket, std::uint64_t port) {
  asio::error_code error = synod::open_socket(socket, asio::ip::tcp::v4());
  if (!error)
    socket.bind({asio::ip::address_v4::loopback(), static_cast<std::uint16_t>(port)}, error);
  if (!error) socket.set_option(asio::socket_base::reuse_address(true), error);
  return !error;
}

}  // namespace

PortRange::PortRange(asio::io_context& io, std::uint64_t count) {
  const std::uint64_t start = std::random_device()();
  for (std::uint64_t tried = 0; tried < kPortSpan && sockets_.size() < count; ++tried) {
    const std::uint64_t offset = (start + tried) % kPortSpan;
    if (offset == 0) sockets_.clear();
    if (!reserve(sockets_.emplace_back(io), kLowestPort + offset)) sockets_.clear();
  }
  if (sockets_.size() < count) throw Obstacle("found no free ports for the servers");
}

}  // namespace chat
