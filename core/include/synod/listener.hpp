// File: listener.hpp
//
// Accepts connections, for a server with its own protocol. Synod's own ports use it too.
//
//   synod::TcpListener listener(node.get_executor());
//   const absl::Status listening = listener.listen("127.0.0.1:6379");
//   if (listening.ok()) listener.start([](asio::ip::tcp::socket client) { serve(client); });
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <utility>

#include <absl/functional/any_invocable.h>
#include <absl/status/status.h>
#include <asio/ip/tcp.hpp>
#include <asio/local/stream_protocol.hpp>

#include <synod/detail/printing.hpp>

namespace synod {

// The longest path that a UnixListener takes.
inline constexpr std::size_t kSocketPathBytesMax = 106;

// Whom a TCP port serves. A Unix socket has the permissions of its file instead.
enum class Callers : std::uint8_t {
  // Processes of this machine that run as this process's user or as root. If the kernel cannot name
  // a caller's user, as in some sandboxes, that is every user of the machine; the log says so once.
  kOwner,
  kAnyone,  // For a port that uses TLS, or that the operator has declared insecure.
};

// One listening socket and the loop that accepts from it. Use it as TcpListener or UnixListener.
// All its sockets are closed on exec.
//
// The executor must be a strand or have one thread. Before start(), any one thread may use the
// listener. Afterwards, use and destroy it on the executor, or while nothing runs there.
template <class Socket>
class BasicListener {
 public:
  // Runs the listener's handlers, and those of the sockets that it accepts.
  using Executor = Socket::executor_type;
  // An IP address with a port, or a path.
  using Endpoint = Socket::endpoint_type;

  explicit BasicListener(Executor executor, Callers callers = Callers::kOwner)
      : executor_(std::move(executor)), callers_(callers) {}
  ~BasicListener() { close(); }
  BasicListener(const BasicListener&) = delete;
  BasicListener& operator=(const BasicListener&) = delete;

  // Takes the address. Callers can connect from now on, and wait until start().
  //
  // For TCP, `address` is "host:port", "[address]:port", or ":port" for all interfaces.
  // Resolving a name blocks; the listener takes the first of its addresses that this machine has.
  // For a Unix socket it is the path of a new file, which only this process's user may open. It
  // replaces a socket that a killed process has left, and no other file.
  //
  // Fails with kInvalidArgument if `address` is malformed, with kFailedPrecondition if the listener
  // is open, with kPermissionDenied if it is for Callers::kOwner and the address is not a loopback
  // address, and otherwise with kUnavailable. The message is the reason alone: put the address and
  // the port's purpose before it. After a failure or close(), it may be called again.
  [[nodiscard]] absl::Status listen(const std::string& address);

  // Gives each connection to `on_connection`, until close(). If accepting fails, usually because
  // the process has no file descriptor left, it calls `on_shortage`, which may close an idle
  // connection, and tries again after 50 ms. Both run on the executor, never inside this call, and
  // may close or destroy the listener. The executor owns them, so they may own the listener.
  // An exception from one of them leaves the executor's run(), and the listener goes on.
  //
  // With Callers::kOwner, it closes the connection of any other user, and gives `on_refused` the
  // reason, as refusal_of_caller() words it. It silently drops a caller that has already closed its
  // socket, because that has no user any more. A caller may shut down its sending side.
  //
  // Call it once after each successful listen(). It does nothing unless the listener is open.
  void start(absl::AnyInvocable<void(Socket)> on_connection,
             absl::AnyInvocable<void()> on_shortage = nullptr,
             absl::AnyInvocable<void(const std::string& why)> on_refused = nullptr);

  // Frees the address at once, and removes the file of a Unix socket. No function of start() is
  // called afterwards, and the executor runs out of the listener's work. Accepted connections stay.
  void close();

  // True between a successful listen() and close().
  [[nodiscard]] bool is_open() const { return opening_ != nullptr; }
  // Why accepting last failed; for `on_shortage`.
  [[nodiscard]] asio::error_code accept_error() const;
  // Where it listens or last listened, with the port that the system chose if it was 0.
  [[nodiscard]] const Endpoint& endpoint() const { return endpoint_; }

 private:
  struct Opening;
  class Loop;

  Executor executor_;
  Callers callers_;
  Endpoint endpoint_;
  std::shared_ptr<Opening> opening_;  // Shared with the pending handler.
};

// Listens at a TCP port.
using TcpListener = BasicListener<asio::ip::tcp::socket>;
// Listens at a Unix socket.
using UnixListener = BasicListener<asio::local::stream_protocol::socket>;

// "host:port" or "[address]:port", as TcpListener::listen() reads it.
[[nodiscard]] std::string address_text(const asio::ip::tcp::endpoint& endpoint);

// Why Callers::kOwner excludes the other end of an accepted TCP socket, for the log, with "it" for
// the caller. Empty if that is this process's user or root, on this machine. On any thread.
[[nodiscard]] std::string refusal_of_caller(int socket);

// What TcpListener::listen() would say against `address` for Callers::kOwner: the commands that
// secure a port. Empty for a loopback address, and if `address` is malformed or its name does not
// resolve. Resolving a name blocks.
[[nodiscard]] std::string refusal_to_listen(const std::string& address);

SYNOD_PRINTS_NAMES(Callers);

}  // namespace synod
