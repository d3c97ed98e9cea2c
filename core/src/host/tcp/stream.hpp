// A TCP socket, with or without TLS. Nodes and clients use the same one.
#pragma once

#include <sys/uio.h>

#include <chrono>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <utility>

#include <absl/functional/any_invocable.h>
#include <asio/basic_stream_socket.hpp>
#include <asio/basic_waitable_timer.hpp>
#include <asio/ip/tcp.hpp>

#include <synod/asio_runtime.hpp>

#include <synod/tls_session.hpp>

#include "host/shared/quick_strand.hpp"

namespace synod::tcp_detail {

using Socket = asio::basic_stream_socket<asio::ip::tcp, Strand>;
using Timer = asio::basic_waitable_timer<std::chrono::steady_clock,
                                         asio::wait_traits<std::chrono::steady_clock>, Strand>;

// At most one read and one write may be pending. Handlers run on the strand, never inside a call.
// With TLS the stream buffers about `buffer_bytes` in each direction.
class Stream : public std::enable_shared_from_this<Stream> {
 public:
  using executor_type = Strand;
  using Done = absl::AnyInvocable<void(const asio::error_code&)>;
  using Transferred = absl::AnyInvocable<void(const asio::error_code&, std::size_t)>;

  // For connect().
  explicit Stream(const Strand& strand) : strand_(strand), socket_(strand.get_inner_executor()) {}
  // If the system refuses to watch the socket, the stream is closed.
  explicit Stream(Socket connected);

  void connect(const asio::ip::tcp::endpoint& endpoint, Done done);
  // For a port that takes both kinds of caller. The byte stays unread; begins_tls() is then valid.
  void await_first_byte(Done done);
  [[nodiscard]] bool begins_tls() const { return first_byte_ == kTlsHandshakeRecord; }
  // Call this before any read or write. All later bytes are encrypted.
  void secure(std::unique_ptr<TlsSession> session, std::size_t buffer_bytes, Done done);
  // Null without TLS.
  [[nodiscard]] const TlsSession* tls() const { return session_.get(); }
  [[nodiscard]] std::optional<RefusedConnection> refusal() const {
    return session_ != nullptr ? session_->refusal() : std::nullopt;
  }

  // These three let asio::async_read() and asio::async_write() use the stream.
  [[nodiscard]] Strand get_executor() const { return strand_.strand(); }
  template <class Handler>
  void async_read_some(asio::mutable_buffer room, Handler&& done) {
    if (session_ == nullptr) return read_socket(room, std::forward<Handler>(done));
    read_tls({static_cast<std::byte*>(room.data()), room.size()}, std::forward<Handler>(done));
  }
  template <class Buffers, class Handler>
  void async_write_some(const Buffers& parts, Handler&& done) {
    if (session_ == nullptr) {
      return strand_.with_handler(std::forward<Handler>(done), [&](auto bound) {
        socket_.async_write_some(parts, std::move(bound));
      });
    }
    for (const asio::const_buffer& part : parts) stage(part.data(), part.size());
    write_tls(std::forward<Handler>(done));
  }

  // Reads only bytes that have already come, and returns their number. If the stream has ended, it
  // returns 0, and the next async_read_some() fails. Requires: no read is pending.
  [[nodiscard]] std::size_t read_now(std::span<std::byte> room);
  // Returns how many bytes the stream took without blocking; nullopt if it is broken. A pending
  // read then fails.
  [[nodiscard]] std::optional<std::size_t> write_now(std::span<iovec> parts);
  // Calls `done` when write_now() can take more.
  void wait_writable(Done done);
  // The peer reads the end of the stream after all bytes that the stream took.
  void finish_writing();
  // With TLS, it sends the alert close_notify. Only finish_writing() may follow, and reads.
  void notify_close();
  // The pending read ends, with operation_aborted unless it has a result already.
  void cancel_read();
  void close();
  // Keeps the first error that says more than that the stream has ended.
  void note_error(const asio::error_code& error);
  [[nodiscard]] const asio::error_code& error() const { return error_; }

  // These three serve an owner that does all writing itself, once the handshake is over.
  [[nodiscard]] TlsSession* session() { return session_.get(); }
  [[nodiscard]] Bytes take_unsent() { return std::exchange(output_, {}); }
  void wait_for_room(Done done);

  [[nodiscard]] const QuickStrand& strand() const { return strand_; }
  [[nodiscard]] int descriptor() { return socket_.native_handle(); }
  void send_without_delay();
  // The peer's host, and optionally its port.
  [[nodiscard]] std::string address(bool with_port) const;

 private:
  // No hello, no greeting of a client and no request of HTTP begins with it.
  static constexpr std::byte kTlsHandshakeRecord{0x16};

  template <class Handler>
  void read_socket(asio::mutable_buffer room, Handler done) {
    strand_.with_handler(std::move(done),
                         [&](auto bound) { socket_.async_read_some(room, std::move(bound)); });
  }
  // A call to a closed port of this machine reaches itself if the system gives it that very port.
  // This frees the port at once, and returns connection_refused.
  [[nodiscard]] asio::error_code refuse_itself();
  void shake_hands(Done done);
  void receive(Done done);
  [[nodiscard]] std::size_t receive_now(std::span<std::byte> room);
  void read_tls(std::span<std::byte> room, Transferred done);
  void read_record(std::span<std::byte> room, Transferred done);
  void write_tls(Transferred done);
  void stage(const void* plain, std::size_t size);
  std::size_t encrypt_staged();
  void flush();
  [[nodiscard]] std::optional<std::size_t> send(std::span<iovec> parts);
  [[nodiscard]] asio::error_code tls_error() const;
  void complete_later(Done done);

  QuickStrand strand_;
  // With the strand as its executor, it would copy that several times for each read.
  asio::ip::tcp::socket socket_;
  std::unique_ptr<TlsSession> session_;
  Bytes input_;            // Encrypted.
  Bytes staged_;           // Plain. Small frames are gathered here, so that they share a record.
  Bytes output_;           // Encrypted; the socket has not taken it yet.
  std::size_t taken_ = 0;  // The plain bytes of the current write, staged or encrypted.
  asio::error_code error_;
  std::byte first_byte_ = {};
  bool awaits_room_ = false;
  bool is_finishing_ = false;
  bool is_read_cancelled_ = false;
  bool is_broken_ = false;  // No more bytes can leave.
};

}  // namespace synod::tcp_detail
