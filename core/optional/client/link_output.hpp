// The frames that wait to leave through a connection between a client and a node.
#pragma once

#include <sys/uio.h>

#include <cstddef>
#include <cstdint>
#include <deque>
#include <mutex>
#include <span>

#include <synod/bytes.hpp>
#include <synod/tls_session.hpp>

namespace synod::client_detail {

inline constexpr std::size_t kClientTlsBufferBytes = 16u << 10;

// Writes whole frames in order, and never waits for the socket. Any thread may call it.
class LinkOutput {
 public:
  enum class Progress : std::uint8_t { kWritten, kNeedsRoom, kBroken };

  // It uses the socket and `session` until close(). Without TLS, `session` is null. `encrypted` is
  // what the handshake has left unsent. The socket must have TCP_NODELAY.
  LinkOutput(int descriptor, TlsSession* session, Bytes encrypted);

  // Queues a frame. The caller must call write() soon.
  void add(Bytes frame);
  // Sends what the socket takes. After kBroken, reads from the socket come to an end too.
  [[nodiscard]] Progress write();
  // Returns the size of the frames of add() that the socket has taken since the last call.
  [[nodiscard]] std::size_t take_written_bytes();
  // Returns the errno of the write that failed, or 0.
  [[nodiscard]] int error() const;
  // Sends a frame now, so that it arrives even if this process hangs or dies next. That may fail if
  // the connection is congested, and a full socket leaves the frame to write(). Returns false if
  // the peer has gone.
  bool deposit(Bytes frame);
  void close();

 private:
  struct Frame {
    Bytes bytes;
    std::size_t counted_bytes = 0;  // A frame of deposit() counts as nothing.
  };

  [[nodiscard]] Progress write_frames();
  [[nodiscard]] Progress write_plain();
  [[nodiscard]] Progress write_encrypted();
  [[nodiscard]] std::size_t send(std::span<iovec> parts);
  void consume(std::size_t bytes);
  void break_off();
  [[nodiscard]] bool is_open() const { return descriptor_ >= 0; }
  [[nodiscard]] Progress stalled() const {
    return is_open() ? Progress::kNeedsRoom : Progress::kBroken;
  }

  mutable std::mutex mutex_;
  int descriptor_;  // It is -1 once the output is closed or broken.
  TlsSession* const session_;
  std::deque<Frame> frames_;
  std::size_t consumed_ = 0;  // This many bytes of the first frame are sent or encrypted.
  Bytes encrypted_;           // The socket has not taken these bytes yet.
  std::size_t written_bytes_ = 0;
  int error_ = 0;
};

}  // namespace synod::client_detail
