// One connection between a client and a node, from either side: whole frames, both ways.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>

#include <synod/bytes.hpp>

#include "client/link_output.hpp"
#include "host/tcp/stream.hpp"

namespace synod::client_detail {

using tcp_detail::Socket;
using tcp_detail::Stream;
using tcp_detail::Timer;

// A client's first bytes. No text starts with a zero byte, so one port can serve both this protocol
// and a text protocol.
inline constexpr std::string_view kGreeting{"\0synod\0\1", 8};

// The number of the answer with which a full port closes a connection. Older clients ignore it.
inline constexpr std::uint64_t kFullNumber = UINT64_MAX - 2;

// How many bytes a link reads at a time. A longer request needs the leave of Owner::may_grow().
inline constexpr std::size_t kReadBytes = 4u << 10;
// While its reads fill the buffer, a link reads on before other handlers run, until it has so many
// bytes. Then a node proposes the appends of a busy client together, although the buffer is small.
inline constexpr std::size_t kRowBytesMax = 256u << 10;

class ClientLink : public std::enable_shared_from_this<ClientLink> {
 public:
  // Called from handlers only: never from inside a call to a link. False ends the link.
  class Owner {
   public:
    virtual ~Owner() = default;
    virtual bool on_frame(ClientLink& link, std::span<const std::byte> body) = 0;
    // A frame exceeds the limit. `start` holds the first kFrameStartBytes of its body.
    virtual bool on_long_frame(ClientLink& /*link*/, std::span<const std::byte> /*start*/) {
      return false;
    }
    // After welcome_unframed(): takes all bytes that have come. They are none after a wake(),
    // and when has_input() has become false.
    virtual void on_bytes(ClientLink& /*link*/, std::span<const std::byte> /*bytes*/) {}
    // Some bytes came, perhaps a part of a frame.
    virtual void on_heard(ClientLink& /*link*/) {}
    // Whether the link may buffer a frame that is larger than one read. After false it reads
    // nothing until wake(). A link without frames asks before each read.
    virtual bool may_grow(ClientLink& /*link*/) { return true; }
    // Whether the link may read again before other handlers run.
    virtual bool may_read_on(ClientLink& /*link*/) { return true; }
    // The link has written all queued frames.
    virtual void on_drained(ClientLink& /*link*/) {}
    // The link ended without a call to close(). This is the last callback.
    virtual void on_ended(ClientLink& link) = 0;
  };

  ClientLink(std::shared_ptr<Stream> stream, Owner& owner, std::uint32_t frame_bytes_max);
  ~ClientLink() { output_->close(); }
  ClientLink(const ClientLink&) = delete;
  ClientLink& operator=(const ClientLink&) = delete;

  // The node's side: reads the client's greeting first.
  void welcome();
  // The node's side, for another protocol. `early` are the bytes that were read before.
  void welcome_unframed(Bytes early);
  // The client's side: greets.
  void greet();
  // The link delivers no frame until resume().
  void pause() { paused_ = true; }
  // Like pause(), but also cancels the read, so that an idle link keeps no executor busy.
  void rest();
  void resume();
  void wake();
  void send(Bytes frame);
  // The peer reads the end of the stream. The link ends once the peer has finished writing too.
  // Requires: no bytes are unsent.
  void finish_writing();
  // False once the peer of a link without frames has finished writing. It may still be reading.
  [[nodiscard]] bool has_input() const { return has_input_; }
  // Whether bytes wait because the peer has not read the earlier ones.
  [[nodiscard]] bool is_congested() const { return is_congested_; }
  // Whether it is congested, and the peer has taken nothing for a second.
  [[nodiscard]] bool has_stalled() const;
  // Makes the frames of this turn of the strand leave together, after it.
  void gather();
  [[nodiscard]] std::size_t unsent_bytes() const { return unsent_; }
  [[nodiscard]] const Stream& stream() const { return *stream_; }
  [[nodiscard]] int descriptor() const { return stream_->descriptor(); }
  // Other threads may use the output, even after the link has gone.
  [[nodiscard]] const std::shared_ptr<LinkOutput>& output() const { return output_; }
  // Closes the socket and forgets the owner.
  void close();
  // Sends what the socket takes at once, and then closes. With TLS, a link without frames sends the
  // closing alert if all other bytes have left.
  void hang_up();

 private:
  enum class Side : std::uint8_t { kNode, kClient };

  [[nodiscard]] std::size_t next_buffer_size() const;
  // Where the next bytes go. It is empty if the link may not read now.
  [[nodiscard]] std::span<std::byte> make_room();
  void read();
  void on_read(std::size_t bytes);
  void go_on();
  // Delivers all complete frames. Returns false if the link must end.
  [[nodiscard]] bool hand_over();
  void write();
  void on_written(LinkOutput::Progress progress);
  void fail(const asio::error_code& error);
  void end();

  std::shared_ptr<Stream> stream_;
  std::shared_ptr<LinkOutput> output_;
  Side side_ = Side::kNode;
  Owner* owner_;  // Null once the link has ended.
  std::uint32_t frame_bytes_max_;
  Bytes greeting_;
  Bytes buffer_;                 // Grows with the bytes received, not with a claimed length.
  std::size_t filled_ = 0;       // Of the buffer.
  std::size_t last_filled_ = 0;  // Right after the last read.
  std::size_t skip_ = 0;         // Bytes of an oversized frame still to discard.
  std::size_t unsent_ = 0;
  bool has_frames_ = true;
  bool has_input_ = true;
  bool has_output_ = true;
  bool is_congested_ = false;
  bool writing_ = false;
  bool reading_ = false;
  bool paused_ = false;
};

}  // namespace synod::client_detail
