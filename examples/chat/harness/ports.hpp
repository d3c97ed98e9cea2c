// Finds ports for the servers of one run.
#pragma once

#include <cstdint>
#include <vector>

#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>

namespace chat {

// Consecutive free ports on 127.0.0.1. While this object lives, a server can listen at them, but
// no other PortRange takes them, even if that server is down.
class PortRange {
 public:
  // Throws an Obstacle if it finds none.
  PortRange(asio::io_context& io, std::uint64_t count);

  [[nodiscard]] std::uint64_t first() const { return sockets_.front().local_endpoint().port(); }

 private:
  std::vector<asio::ip::tcp::socket> sockets_;
};

}  // namespace chat
