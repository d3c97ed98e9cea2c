// The send queue for one peer: encoded frames, shared with the other receivers.
#pragma once

#include <synod/bytes.hpp>

#include <sys/uio.h>

#include <cstddef>
#include <cstdint>
#include <deque>
#include <memory>
#include <span>

namespace synod::tcp_detail {

using Frame = std::shared_ptr<const Bytes>;

// Above either limit the queue drops its oldest frames, which matter least. It keeps the newest
// frame, and a partly written one, whose loss would break the stream.
class TcpSendQueue {
 public:
  TcpSendQueue(std::uint64_t bytes_max, std::uint32_t frames_max)
      : bytes_max_(bytes_max), frames_max_(frames_max) {}

  // Both return the number of dropped frames.
  std::size_t push(Frame frame);
  std::size_t trim(std::uint64_t bytes_max);

  struct Gathered {
    std::size_t parts = 0;
    std::size_t bytes = 0;
  };
  // Fills `parts` with the next bytes to write.
  [[nodiscard]] Gathered gather(std::span<iovec> parts) const;
  // Removes the written bytes. Returns the number of completed frames.
  std::size_t written(std::size_t bytes);
  // The next connection starts with a whole frame.
  void start_anew() { first_written_ = 0; }
  void clear();

  [[nodiscard]] bool empty() const { return frames_.empty(); }
  [[nodiscard]] std::size_t size() const { return frames_.size(); }
  [[nodiscard]] std::uint64_t bytes() const { return bytes_; }
  [[nodiscard]] std::uint64_t bytes_written() const { return bytes_written_; }

 private:
  std::uint64_t bytes_max_;
  std::uint32_t frames_max_;
  std::deque<Frame> frames_;
  std::uint64_t bytes_written_ = 0;
  std::uint64_t bytes_ = 0;        // Including the written part of the first frame.
  std::size_t first_written_ = 0;  // Bytes of the first frame already written.
};

}  // namespace synod::tcp_detail
