// One connection: handshake, reading and writing. Its owner makes all decisions.
#pragma once

#include <synod/asio_runtime.hpp>
#include <synod/communicator.hpp>
#include <synod/tcp_communicator.hpp>

#include "host/tcp/stream.hpp"
#include "host/tcp/tcp_frames.hpp"
#include "host/tcp/tcp_hello.hpp"
#include "host/tcp/tcp_send_queue.hpp"

#include <asio/basic_socket_acceptor.hpp>
#include <asio/ip/tcp.hpp>

#include <array>
#include <chrono>
#include <memory>
#include <span>
#include <string>
#include <vector>

namespace synod::tcp_detail {

class TcpConnection;

// Called from handlers only: never from inside a call to a connection.
class TcpConnectionOwner {
 public:
  virtual ~TcpConnectionOwner() = default;
  // The peer has sent its hello. Returns whether this node admits the peer.
  virtual Verdict on_hello(TcpConnection& connection) = 0;
  // The connection ends, because one side refuses the other's protocol or certificate.
  virtual void on_refused(TcpConnection& connection, const RefusedConnection& why) = 0;
  // Both sides have sent their hellos and may now send frames.
  virtual void on_up(TcpConnection& connection) = 0;
  virtual void on_received(TcpConnection& connection, std::span<Received> received) = 0;
  // A part of a large message has come.
  virtual void on_arriving(TcpConnection& connection, Cargo cargo) = 0;
  // The peer sent a message longer than Limits::frame_bytes_max, which this side skips.
  virtual void on_long_frame(TcpConnection& connection) = 0;
  // A connection's read buffer has grown.
  virtual void on_grown() = 0;
  // A write that was under way has made room for more.
  virtual void on_writable(TcpConnection& connection) = 0;
  // The connection has ended. This is the last callback; close() does not trigger it.
  virtual void on_ended(TcpConnection& connection) = 0;
};

// A connection is dialled or accepted, and is up once both sides have said hello. A retired one
// stops sending but reads until the peer closes it, so that no frame in flight is lost.
class TcpConnection : public std::enable_shared_from_this<TcpConnection> {
 public:
  TcpConnection(std::shared_ptr<Stream> stream, const Hello& self, const TcpOptions& options,
                TcpStats& stats, TcpConnectionOwner& owner);

  // Call one of these first. `peer` is the node that the owner expects at `endpoint`.
  void dial(NodeId peer, const asio::ip::tcp::endpoint& endpoint);
  void accept();
  // While no call of a dial has been answered, makes one more; the first answer wins. The system
  // repeats a lost call only after a second, and the earlier calls may merely have far to go.
  void call_again();

  // Writes as much as the socket takes, in as few system calls as possible. Does nothing while a
  // write is pending.
  void write(TcpSendQueue& queue);
  // Returns how many bytes the socket took. Requires: the queue lets it pass, and gets the rest.
  [[nodiscard]] std::size_t write(std::span<const std::byte> frame);
  void retire();
  // Closes the socket at once and forgets the owner.
  void close();

  // Valid from on_hello() on.
  [[nodiscard]] const Hello& peer() const { return peer_; }
  [[nodiscard]] bool is_dialled() const { return dialled_; }
  [[nodiscard]] NodeId expected() const { return expected_; }
  [[nodiscard]] std::chrono::steady_clock::time_point up_since() const { return up_since_; }
  [[nodiscard]] std::size_t buffer_bytes() const { return frames_.capacity(); }
  // The peer's host:port, or only its host for an accepted connection.
  [[nodiscard]] const std::string& address() const { return address_; }
  // Valid if it is dialled.
  [[nodiscard]] const asio::ip::tcp::endpoint& endpoint() const { return endpoint_; }
  // Whether both sides want large frames in parts. Valid from on_hello() on.
  [[nodiscard]] bool has_parts() const { return has_parts_; }
  // Why it ended, in the system's words if possible. Empty if a side simply closed it.
  [[nodiscard]] const std::string& failure() const { return failure_; }
  // Whether the dial failed because the process has too many open files.
  [[nodiscard]] bool lacked_descriptor() const { return lacked_descriptor_; }
  // The bytes that arrived since the last call.
  [[nodiscard]] std::uint64_t take_bytes_received() { return std::exchange(bytes_received_, 0); }
  // Whether the peer has closed the connection, even if no read has reported that yet.
  [[nodiscard]] bool is_left();
  // Whether it has come up since then, has brought a part of a message, or is working off a
  // backlog.
  [[nodiscard]] bool has_moved_since(std::chrono::steady_clock::time_point since);

 private:
  void call(const std::shared_ptr<Stream>& stream);
  void on_dialled(const std::shared_ptr<Stream>& stream, asio::error_code error);
  // Closes the calls other than `stream_`.
  void end_calls();
  // As recv(), for one byte that stays in the socket.
  [[nodiscard]] ssize_t peek();
  [[nodiscard]] asio::error_code prepare_socket();
  // Ends the connection unless this node may talk to the other end without TLS.
  [[nodiscard]] bool check_owner();
  void secure();
  void exchange_hellos();
  // Refuses the connection unless the peer may speak as `node`.
  [[nodiscard]] bool check_certificate(NodeId node);
  void refuse(const RefusedConnection& why);
  void fail(const asio::error_code& error);
  void dial_without_tls();
  void end_because(std::string failure);
  void send_hello(Verdict verdict = Verdict::kWelcome);
  void read_hello();
  void on_hello(const asio::error_code& error);
  // Until the connection ends. Each read hands `self` to the next.
  void read(std::shared_ptr<TcpConnection>&& self);
  void on_read(const asio::error_code& error, std::size_t bytes);
  void hand_over();
  void count(StreamFault fault);
  [[nodiscard]] bool may_write() const {
    return up_ && !writing_ && !retired_ && owner_ != nullptr;
  }
  void count_write(std::size_t bytes, std::size_t frames);
  void wait_writable();
  void end_after(Duration time);
  void end();

  std::shared_ptr<Stream> stream_;
  std::vector<std::shared_ptr<Stream>> calls_;  // Of a dial, until the first one ends.
  std::string address_;
  Timer timer_;        // For the handshake, and for a retired connection.
  const Hello& self_;  // The owner's, like the next three: valid until the owner is null.
  const TcpOptions& options_;
  TcpStats& stats_;
  TcpConnectionOwner* owner_;  // Null once the connection has ended.
  bool dialled_ = false;
  bool tries_tls_ = options_.tls != nullptr;  // For a dial.
  NodeId expected_;
  asio::ip::tcp::endpoint endpoint_;
  std::string failure_;
  bool lacked_descriptor_ = false;

  Hello peer_;
  std::array<std::byte, kHelloBytes> hello_ = {};
  bool up_ = false;
  bool has_parts_ = false;
  std::chrono::steady_clock::time_point up_since_;
  std::chrono::steady_clock::time_point fragment_at_;  // The last read that completed no message.
  std::chrono::steady_clock::time_point room_at_;      // When the full socket last had room again.

  TcpFrames frames_;
  std::size_t counted_buffer_bytes_ = 0;  // Before the last read.
  std::vector<Received> received_;
  std::uint64_t bytes_received_ = 0;
  bool writing_ = false;  // The socket is full; a handler waits for it to drain.
  bool retired_ = false;
};

}  // namespace synod::tcp_detail
