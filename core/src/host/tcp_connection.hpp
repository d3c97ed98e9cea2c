// One connection: handshake, reading, writing. What to do with it is its owner's business.
#pragma once

#include <synod/asio_runtime.hpp>
#include <synod/communicator.hpp>
#include <synod/tcp_communicator.hpp>

#include "host/tcp_frames.hpp"
#include "host/tcp_hello.hpp"
#include "host/tcp_send_queue.hpp"

#include <asio/basic_socket_acceptor.hpp>
#include <asio/basic_stream_socket.hpp>
#include <asio/basic_waitable_timer.hpp>
#include <asio/ip/tcp.hpp>

#include <array>
#include <chrono>
#include <memory>
#include <span>
#include <string>
#include <vector>

namespace synod::tcp_detail {

using Socket = asio::basic_stream_socket<asio::ip::tcp, Strand>;
using Timer = asio::basic_waitable_timer<std::chrono::steady_clock,
                                         asio::wait_traits<std::chrono::steady_clock>, Strand>;

class TcpConnection;

// Called from handlers only: never from inside a call to a connection.
class TcpConnectionOwner {
 public:
  virtual ~TcpConnectionOwner() = default;
  // The other side has sent its hello. The verdict, which this side sends back, lets it in or not.
  virtual Verdict on_hello(TcpConnection& connection) = 0;
  virtual void on_other_version(TcpConnection& connection) = 0;  // Instead of on_hello().
  // Both sides have: frames may go, and will come.
  virtual void on_up(TcpConnection& connection) = 0;
  virtual void on_received(TcpConnection& connection, std::span<Received> received) = 0;
  // It sent a message that is longer than Limits::frame_bytes_max; this side does not read it.
  virtual void on_long_frame(TcpConnection& connection) = 0;
  // Its read buffer has grown.
  virtual void on_grown() = 0;
  // A write that was under way has made room for more.
  virtual void on_writable(TcpConnection& connection) = 0;
  // It ended by itself; the last call. Not called after close().
  virtual void on_ended(TcpConnection& connection) = 0;
};

// Dialled or accepted, then up once both have said hello, then perhaps retired: one that is retired
// sends no more and reads until the other side ends it, so that nothing under way is lost.
class TcpConnection : public std::enable_shared_from_this<TcpConnection> {
 public:
  TcpConnection(Socket socket, const Hello& self, const TcpOptions& options, TcpStats& stats,
                TcpConnectionOwner& owner);

  // One of these comes first. `peer` is the node that the owner expects at `endpoint`.
  void dial(NodeId peer, const asio::ip::tcp::endpoint& endpoint);
  void accept();

  // Writes as much as the socket takes, with one system call for as much as one can carry; does
  // nothing where a write is under way.
  void write(TcpSendQueue& queue);
  void retire();
  // Ends it at once and forgets the owner.
  void close();

  // Valid from on_hello() on.
  [[nodiscard]] const Hello& peer() const { return peer_; }
  [[nodiscard]] bool is_dialled() const { return dialled_; }
  [[nodiscard]] NodeId expected() const { return expected_; }
  [[nodiscard]] std::chrono::steady_clock::time_point up_since() const { return up_since_; }
  [[nodiscard]] std::size_t buffer_bytes() const { return frames_.capacity(); }
  // Where the other side is, as host:port; of an accepted one the port says nothing.
  [[nodiscard]] std::string address() const;
  // Whether the other side has closed it, also where that is not read yet.
  [[nodiscard]] bool is_left();

 private:
  void on_dialled(const asio::error_code& error);
  bool prepare_socket();
  void send_hello(Verdict verdict = Verdict::kWelcome);
  void read_hello();
  void on_hello(const asio::error_code& error);
  void read();
  void on_read(const asio::error_code& error, std::size_t bytes);
  void hand_over();
  void count(StreamFault fault);
  void wait_writable();
  void end_after(Duration time);
  void end();

  Socket socket_;
  Timer timer_;        // For the handshake, and for a retired connection.
  const Hello& self_;  // The owner's, like the next three: valid until the owner is null.
  const TcpOptions& options_;
  TcpStats& stats_;
  TcpConnectionOwner* owner_;  // Null once the connection has ended.
  bool dialled_ = false;
  NodeId expected_;

  Hello peer_;
  std::array<std::byte, kHelloBytes> hello_ = {};
  bool up_ = false;
  std::chrono::steady_clock::time_point up_since_;

  TcpFrames frames_;
  std::vector<Received> received_;
  bool writing_ = false;  // The socket is full; a handler waits for it to drain.
  bool retired_ = false;
};

}  // namespace synod::tcp_detail
