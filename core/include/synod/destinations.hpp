// File: destinations.hpp
//
// Where to connect next, given a list of addresses with names. Synod's nodes and clients use it.
//
//   synod::Destinations nodes({"a:7201", "b:7201"});
//   const absl::StatusOr<asio::ip::tcp::endpoint> next = nodes.wait_for_current();
//   if (!next.ok() || synod::open_socket(socket, next->protocol()) || !talk(socket, *next)) {
//     nodes.pass();
//   }
#pragma once

#include <sys/socket.h>
#include <unistd.h>

#include <cerrno>
#include <chrono>
#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include <absl/status/statusor.h>
#include <asio/error.hpp>
#include <asio/ip/tcp.hpp>

namespace synod {

// Goes round every IP address of every name in a list. It looks a name up in each lap, on a thread
// of its own, for which nothing waits longer than 100 ms. A name keeps the addresses of its last
// answer while lookups fail or hang. Use it from one thread at a time; the destructor never blocks.
class Destinations {
 public:
  using Endpoint = asio::ip::tcp::endpoint;  // An IP address and a port.
  // A good pause between two calls of current().
  static constexpr std::chrono::milliseconds kPause{2};

  // Each address is "host:port" or "[address]:port".
  explicit Destinations(const std::vector<std::string>& addresses = {});
  ~Destinations();
  Destinations(Destinations&& other) noexcept;
  Destinations& operator=(Destinations&& other) noexcept;

  // The endpoint to try, or why the current address has none. Empty while a lookup is worth waiting
  // for. It never blocks. Requires: the list is not empty.
  [[nodiscard]] std::optional<absl::StatusOr<Endpoint>> current();
  // The same, but it waits.
  [[nodiscard]] absl::StatusOr<Endpoint> wait_for_current();
  // Goes on to the next endpoint. Returns true if that ends a lap.
  bool pass();
  // Begins a new lap. Among the addresses of its name, `worked` comes first from now on.
  void rewind(const std::optional<Endpoint>& worked = std::nullopt);

  // The place of the current address in the list.
  [[nodiscard]] std::size_t index() const { return index_; }
  // The length of a lap, as far as it is known.
  [[nodiscard]] std::size_t size() const;
  // The current address, followed by the endpoint if it is a name: "a:7201 (10.0.0.1:7201)".
  [[nodiscard]] std::string text() const;

 private:
  struct Host;

  std::vector<Host> hosts_;
  std::size_t index_ = 0;
  std::size_t endpoint_ = 0;   // Among those of the current host.
  bool is_looked_up_ = false;  // The current host's endpoints are fixed for this lap.
};

// Like `socket.open(protocol)`, but no program that this process starts inherits the socket.
template <class Socket>
[[nodiscard]] asio::error_code open_socket(Socket& socket,
                                           const typename Socket::protocol_type& protocol) {
  const int opened =
      ::socket(protocol.family(), protocol.type() | SOCK_CLOEXEC, protocol.protocol());
  if (opened < 0) return {errno, asio::error::get_system_category()};
  asio::error_code error;
  socket.assign(protocol, opened, error);
  if (error) ::close(opened);
  return error;
}

}  // namespace synod
