#include "host/tcp/tcp_frames.hpp"

#include <synod/wire.hpp>

#include "host/tcp/tcp_parts.hpp"

#include <algorithm>
#include <cstring>
#include <utility>

namespace synod::tcp_detail {
namespace {

// A buffer larger than this many reads is freed once it is empty.
constexpr std::size_t kKeptReads = 16;

StreamFault fault_of(FrameStatus status) {
  switch (status) {
    case FrameStatus::kNeedMore:
    case FrameStatus::kTooLong:
    case FrameStatus::kReady:
      return StreamFault::kNone;
    case FrameStatus::kOtherVersion:
      return StreamFault::kOtherVersion;
    case FrameStatus::kNoFrame:
    case FrameStatus::kDamaged:
      return StreamFault::kDamaged;
  }
  return StreamFault::kDamaged;
}

}  // namespace

TcpFrames::TcpFrames(const Limits& limits, std::size_t read_bytes)
    : limits_(limits), read_bytes_(std::max(read_bytes, kFrameHeaderBytes)) {}

std::span<std::byte> TcpFrames::room() {
  if (start_ == end_ && is_in_large_frame()) {
    if (JoinedFrame::Room room = joined_.room(); room.bytes.size() >= glance_bytes()) {
      borrowed_ = std::move(room.owner);
      stream_ = room.bytes.data();
      start_ = end_ = 0;
      return room.bytes;
    }
  }
  const std::span<std::byte> room = room_in_buffer();
  return expects_large_frame_ ? room.first(std::min(room.size(), glance_bytes())) : room;
}

std::span<std::byte> TcpFrames::room_in_buffer() {
  const std::size_t left = end_ - start_;
  if (std::exchange(wants_more_, false) && capacity_ < kKeptReads * read_bytes_) {
    move_into(std::min(2 * capacity_, kKeptReads * read_bytes_));
  } else if (left == 0) {
    start_ = end_ = 0;
    const std::size_t kept = short_reads_ < kCalmReads ? kKeptReads * read_bytes_ : read_bytes_;
    if (capacity_ == 0 || capacity_ > kept) move_into(read_bytes_);
  } else if (capacity_ - end_ < read_bytes_ / 2) {
    // The remaining bytes belong to one frame, so the maximum capacity leaves room for a read.
    const std::size_t capacity_max = std::size_t{limits_.frame_bytes_max} + read_bytes_;
    const bool grows = left > capacity_ / 2 && capacity_ < capacity_max;
    move_into(grows ? std::min(2 * capacity_, capacity_max) : capacity_);
  }
  return {buffer_.get() + end_, capacity_ - end_};
}

void TcpFrames::move_into(std::size_t capacity) {
  std::unique_ptr<std::byte[]> larger;
  if (capacity != capacity_) larger = std::make_unique_for_overwrite<std::byte[]>(capacity);
  std::byte* const to = larger ? larger.get() : buffer_.get();
  if (end_ > start_) std::memmove(to, stream_ + start_, end_ - start_);
  end_ -= start_;
  start_ = 0;
  if (larger) buffer_ = std::move(larger);
  stream_ = to;
  capacity_ = capacity;
}

// What is left is the start of one frame or part.
void TcpFrames::return_to_buffer() {
  move_into(std::max(capacity_, end_ - start_));
  borrowed_.reset();
}

[[gnu::flatten]] TcpFrames::Taken TcpFrames::take(NodeId from, std::vector<Received>& received) {
  Taken taken;
  while (start_ < end_ && taken.fault == StreamFault::kNone) {
    if (part_left_ > 0) {
      join_part(from, received, taken);
      continue;
    }
    const bool is_part = skip_ == 0 && starts_as_part(unread());
    if (!(is_part ? begin_part(taken) : take_frame(from, received, taken))) break;
  }
  if (borrowed_ != nullptr) return_to_buffer();
  // Each read costs a turn, and an answer. Notes may even feed thousands of nodes, whose timers
  // would run while their messages, and this node's beats, wait in the socket.
  wants_more_ = was_too_small_ && !received.empty();
  return taken;
}

bool TcpFrames::take_frame(NodeId from, std::vector<Received>& received, Taken& taken) {
  if (skip_ > 0) {
    const std::size_t skipped = std::min<std::uint64_t>(skip_, end_ - start_);
    start_ += skipped;
    skip_ -= skipped;
    return true;
  }
  wire::Header header;
  const FrameStatus status = wire::peek_header(unread(), limits_, header);
  const std::size_t size = header.frame_bytes();
  taken.fault = fault_of(status);
  if (status == FrameStatus::kTooLong) {
    ++taken.too_long;
    skip_ = size;
    return true;
  }
  if (status != FrameStatus::kReady || unread().size() < size) return false;
  // Pass no owner: a long-lived payload must not pin the buffer.
  taken.fault =
      take_one(header, nullptr, unread().data() + kFrameHeaderBytes, from, received, taken.unknown);
  start_ += size;
  return taken.fault == StreamFault::kNone;
}

bool TcpFrames::begin_part(Taken& taken) {
  if (unread().size() < kPartHeadBytes) return false;
  part_left_ = decode_part_head(unread());
  start_ += kPartHeadBytes;
  if (part_left_ == 0 || part_left_ > kPartBytes) taken.fault = StreamFault::kDamaged;
  return true;
}

void TcpFrames::join_part(NodeId from, std::vector<Received>& received, Taken& taken) {
  std::span<const std::byte> bytes = unread().first(std::min(unread().size(), part_left_));
  const std::size_t before = bytes.size();
  const FrameStatus status = joined_.add(bytes, limits_);
  start_ += before - bytes.size();
  part_left_ -= before - bytes.size();
  if (!joined_.head().empty()) taken.arriving = cargo_of_frame(joined_.head());
  if (is_in_large_frame()) expects_large_frame_ = true;
  taken.fault = fault_of(status);
  if (status == FrameStatus::kTooLong) ++taken.too_long;
  if (status != FrameStatus::kReady) return;
  const std::shared_ptr<const std::byte[]> body = joined_.take_body();
  taken.fault = take_one(joined_.header(), body, body.get(), from, received, taken.unknown);
}

StreamFault TcpFrames::take_one(const wire::Header& header, std::shared_ptr<const void> owner,
                                const std::byte* body, NodeId from, std::vector<Received>& received,
                                std::uint64_t& unknown) const {
  Received& one = received.emplace_back();
  one.from = header.envelope.from;
  one.incarnation = header.envelope.incarnation;
  one.cluster = header.envelope.cluster;
  const std::span bytes(body, header.body_bytes);
  const absl::Status read =
      wire::read_body(header, bytes, {std::move(owner), bytes}, limits_, one.message);
  if (read.ok() && one.from == from) return StreamFault::kNone;
  received.pop_back();
  if (read.code() != absl::StatusCode::kUnimplemented) return StreamFault::kDamaged;
  ++unknown;
  return StreamFault::kNone;
}

}  // namespace synod::tcp_detail
