// Joins the parts of a large frame.
#pragma once

#include <array>
#include <cstddef>
#include <memory>
#include <span>

#include <synod/limits.hpp>
#include <synod/wire.hpp>

#include "wire/frame.hpp"

namespace synod::tcp_detail {

// The body gets a buffer of nearly its size, so its payloads can share that instead of a copy.
// Whatever length a frame claims, the buffer is at most about twice as large as what has arrived of
// it, or as an earlier body.
class JoinedFrame {
 public:
  struct Room {
    std::shared_ptr<const void> owner;
    std::span<std::byte> bytes;
  };

  // Takes bytes from the front of `bytes`, at most up to the end of the frame. Returns kNeedMore,
  // or kReady for a whole frame, or kTooLong once for a frame that it then skips, or a fault.
  // Requires: after kReady, the caller has called take_body().
  [[nodiscard]] FrameStatus add(std::span<const std::byte>& bytes, const Limits& limits);

  // The unused end of the body's buffer. The caller may read the next bytes of the connection into
  // it, and pass them to add() in their order: that overwrites no byte which it has yet to get.
  [[nodiscard]] Room room() const;
  // The size that the frame under way claims for its body; 0 until some of that has arrived.
  [[nodiscard]] std::size_t claimed_bytes() const { return body_ ? header_.body_bytes : 0; }

  // Valid after kReady.
  [[nodiscard]] const wire::Header& header() const { return header_; }
  // Makes room for the next frame.
  [[nodiscard]] std::shared_ptr<const std::byte[]> take_body();

  // What has arrived of the header; nothing while it skips.
  [[nodiscard]] std::span<const std::byte> head() const { return {head_.data(), head_bytes_}; }
  [[nodiscard]] std::size_t capacity() const { return capacity_; }

 private:
  void add_to_body(std::span<const std::byte> bytes);

  std::array<std::byte, kFrameHeaderBytes> head_ = {};
  std::size_t head_bytes_ = 0;
  wire::Header header_;
  std::size_t skip_ = 0;  // Bytes of an oversized frame still to discard.
  std::shared_ptr<std::byte[]> body_;
  std::size_t body_bytes_ = 0;
  std::size_t capacity_ = 0;
  std::size_t largest_body_ = 0;  // That has arrived whole.
};

}  // namespace synod::tcp_detail
