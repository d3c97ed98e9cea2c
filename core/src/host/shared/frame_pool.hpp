// The buffers of frames that have left, for the next ones.
#pragma once

#include <array>
#include <cstddef>
#include <memory>

#include "wire/gathered_frame.hpp"

namespace synod::tcp_detail {

// It has few buffers, so that a small frame in a large one cannot hide much memory from the limits
// of a send queue. Use it and its buffers on one strand.
class FramePool {
 public:
  static constexpr std::size_t kBuffers = 8;
  static constexpr std::size_t kBufferBytesMax = 2u << 20;

  // A buffer that no other holds, with any content. The pool has it back with its last pointer.
  // A buffer that grows is zeroed first, so frames `with_cargo` take theirs from the other end.
  [[nodiscard]] std::shared_ptr<wire::GatheredFrame> take(bool with_cargo = false) {
    for (std::size_t place = 0; place < kBuffers; ++place) {
      std::shared_ptr<wire::GatheredFrame>& buffer =
          buffers_[with_cargo ? kBuffers - 1 - place : place];
      if (buffer == nullptr) buffer = std::make_shared<wire::GatheredFrame>();
      if (buffer.use_count() == 1) return buffer;
    }
    return std::make_shared<wire::GatheredFrame>();
  }
  // Call it after filling a buffer. In the pool, a frame that borrows would keep its payloads
  // alive.
  void drop_if_large(const std::shared_ptr<wire::GatheredFrame>& filled) {
    if (!filled->borrows() && filled->capacity() <= kBufferBytesMax) return;
    for (std::shared_ptr<wire::GatheredFrame>& buffer : buffers_) {
      if (buffer == filled) buffer = nullptr;
    }
  }

 private:
  std::array<std::shared_ptr<wire::GatheredFrame>, kBuffers> buffers_;
};

}  // namespace synod::tcp_detail
