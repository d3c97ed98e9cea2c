// Splits a byte stream into frames.
#pragma once

#include <synod/communicator.hpp>
#include <synod/limits.hpp>
#include <synod/types.hpp>

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "host/tcp/joined_frame.hpp"
#include "wire/frame.hpp"

namespace synod::tcp_detail {

// Why the rest of a stream is unreadable.
enum class StreamFault : std::uint8_t { kNone, kDamaged, kOtherVersion };

// The buffer grows only when received bytes fill it, whatever length a frame claims. A large
// frame that comes in parts goes past the buffer: it is read into the memory where it will stay.
class TcpFrames {
 public:
  TcpFrames(const Limits& limits, std::size_t read_bytes);

  // Where the next bytes go; never empty.
  [[nodiscard]] std::span<std::byte> room();
  // The caller has written `bytes` bytes into room().
  void filled(std::size_t bytes) {
    end_ += bytes;
    was_too_small_ = borrowed_ == nullptr && end_ == capacity_ && bytes >= capacity_ / 2;
    if (borrowed_ == nullptr && bytes >= glance_bytes()) expects_large_frame_ = false;
    short_reads_ = bytes < read_bytes_ / 2 ? short_reads_ + 1 : 0;
  }
  // Whether the last read has shown that a backlog is over, so that its memory may go.
  [[nodiscard]] bool has_calmed_down() const { return short_reads_ == kCalmReads; }

  struct Taken {
    StreamFault fault = StreamFault::kNone;
    std::uint64_t unknown = 0;  // Sound frames of a kind that this version does not know.
    std::uint64_t too_long =
        0;  // Skipped: otherwise the other side would send them again for ever.
    std::optional<Cargo> arriving = std::nullopt;  // Of a frame of which a part has come.
  };
  // Appends the messages of all complete frames to `received`. All must be from `from`.
  [[nodiscard]] Taken take(NodeId from, std::vector<Received>& received);

  [[nodiscard]] std::size_t capacity() const { return capacity_ + joined_.capacity(); }

 private:
  static constexpr std::uint64_t kCalmReads = 16;

  // A large frame takes a read of its own. Smaller ones cost less if one read brings several.
  [[nodiscard]] bool is_in_large_frame() const {
    return joined_.claimed_bytes() >= 4 * read_bytes_;
  }
  // After a large frame, a read into the buffer takes only this much, to see what comes next.
  [[nodiscard]] std::size_t glance_bytes() const { return read_bytes_ / 16; }
  [[nodiscard]] std::span<std::byte> room_in_buffer();
  void return_to_buffer();

  // Each handles the start of the unread bytes. False if that needs more of them.
  bool take_frame(NodeId from, std::vector<Received>& received, Taken& taken);
  bool begin_part(Taken& taken);
  void join_part(NodeId from, std::vector<Received>& received, Taken& taken);
  [[nodiscard]] std::span<const std::byte> unread() const {
    return {stream_ + start_, end_ - start_};
  }
  // Without an `owner`, the payloads get a copy of the body.
  StreamFault take_one(const wire::Header& header, std::shared_ptr<const void> owner,
                       const std::byte* body, NodeId from, std::vector<Received>& received,
                       std::uint64_t& unknown) const;
  // Moves the unread bytes to the front of the buffer, and reallocates if the capacity changes.
  void move_into(std::size_t capacity);

  Limits limits_;
  std::size_t read_bytes_;
  std::unique_ptr<std::byte[]> buffer_;
  std::size_t capacity_ = 0;
  // Where reads go: the buffer, or from room() until take() the room that `borrowed_` owns.
  std::byte* stream_ = nullptr;
  std::shared_ptr<const void> borrowed_;
  std::uint64_t skip_ = 0;      // Bytes of an oversized frame still to discard.
  std::size_t start_ = 0;       // The start of the unread bytes.
  std::size_t end_ = 0;         // Their end.
  bool was_too_small_ = false;  // For the last read.
  bool wants_more_ = false;
  bool expects_large_frame_ = false;
  std::uint64_t short_reads_ = 0;  // In a row, up to the last.
  // The bytes of all parts form a second stream of frames.
  JoinedFrame joined_;
  std::size_t part_left_ = 0;
};

}  // namespace synod::tcp_detail
