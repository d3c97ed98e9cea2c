// One connection between a client and a node, from either side: whole frames, both ways.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <memory>
#include <span>
#include <string>

#include <asio/basic_stream_socket.hpp>
#include <asio/basic_waitable_timer.hpp>
#include <asio/ip/tcp.hpp>

#include <synod/asio_runtime.hpp>
#include <synod/bytes.hpp>

namespace synod::client_detail {

using Socket = asio::basic_stream_socket<asio::ip::tcp, Strand>;
using Timer = asio::basic_waitable_timer<std::chrono::steady_clock,
                                         asio::wait_traits<std::chrono::steady_clock>, Strand>;

// The first bytes of a client. The first of all is none that a text begins with, so that both can
// be served on one port.
inline constexpr std::string_view kGreeting{"\0synod\0\1", 8};

class ClientLink : public std::enable_shared_from_this<ClientLink> {
 public:
  // Called from handlers only: never from inside a call to a link. False ends the link.
  class Owner {
   public:
    virtual ~Owner() = default;
    virtual bool on_frame(ClientLink& link, std::span<const std::byte> body) = 0;
    // A frame is longer than it may be: only `start` of its body is kept, kFrameStartBytes.
    virtual bool on_long_frame(ClientLink& /*link*/, std::span<const std::byte> /*start*/) {
      return false;
    }
    // Some bytes came, perhaps a part of a frame.
    virtual void on_heard(ClientLink& /*link*/) {}
    // Whether the link may buffer a frame that is larger than one read. After false it reads
    // nothing until wake().
    virtual bool may_grow(ClientLink& /*link*/) { return true; }
    // What was to be sent is on its way.
    virtual void on_drained(ClientLink& /*link*/) {}
    // It ended by itself; the last call.
    virtual void on_ended(ClientLink& link) = 0;
  };

  ClientLink(Socket socket, Owner& owner, std::uint32_t frame_bytes_max);

  // The node's side: reads the client's greeting first.
  void welcome();
  // The client's side: greets.
  void greet();
  // No frame is handed over between these two.
  void pause() { paused_ = true; }
  // As pause(), and keeps no executor at work until then.
  void rest();
  void resume();
  void wake();
  void send(Bytes frame);
  [[nodiscard]] std::size_t unsent_bytes() const { return unsent_; }
  // Ends it and forgets the owner.
  void close();

 private:
  [[nodiscard]] std::size_t next_buffer_size() const;
  void read();
  void on_read(std::size_t bytes);
  void go_on();
  // Hands over what is complete; false where it cannot go on.
  [[nodiscard]] bool hand_over();
  void write();
  void end();

  Socket socket_;
  Owner* owner_;  // Null once it has ended.
  std::uint32_t frame_bytes_max_;
  Bytes greeting_;
  Bytes buffer_;                 // Grows with what comes, whatever a frame says of its length.
  std::size_t filled_ = 0;       // Of the buffer.
  std::size_t last_filled_ = 0;  // Right after the last read.
  std::size_t skip_ = 0;         // So much of what comes belongs to a frame that is too long.
  std::deque<Bytes> frames_;
  std::size_t unsent_ = 0;
  bool writing_ = false;
  bool reading_ = false;
  bool paused_ = false;
};

}  // namespace synod::client_detail
