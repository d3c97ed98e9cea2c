#include "host/tcp/joined_frame.hpp"

#include <algorithm>
#include <cstring>
#include <utility>

namespace synod::tcp_detail {
namespace {

std::span<const std::byte> take_front(std::span<const std::byte>& bytes, std::size_t size_max) {
  const std::span<const std::byte> front = bytes.first(std::min(bytes.size(), size_max));
  bytes = bytes.subspan(front.size());
  return front;
}

// With this much room behind a large body, one read can bring all of it, the heads of its parts, a
// few small frames, and the start of the next large one.
std::size_t slack_behind(std::size_t body_bytes) { return body_bytes / 256; }

}  // namespace

FrameStatus JoinedFrame::add(std::span<const std::byte>& bytes, const Limits& limits) {
  skip_ -= take_front(bytes, skip_).size();
  if (head_bytes_ < head_.size()) {
    const std::span<const std::byte> more = take_front(bytes, head_.size() - head_bytes_);
    std::ranges::copy(more, head_.begin() + head_bytes_);
    head_bytes_ += more.size();
    const FrameStatus status = wire::peek_header(head(), limits, header_);
    if (status == FrameStatus::kTooLong) {
      skip_ = header_.body_bytes;
      head_bytes_ = 0;
    }
    if (status != FrameStatus::kReady) return status;
  }
  add_to_body(take_front(bytes, header_.body_bytes - body_bytes_));
  return body_bytes_ == header_.body_bytes ? FrameStatus::kReady : FrameStatus::kNeedMore;
}

void JoinedFrame::add_to_body(std::span<const std::byte> bytes) {
  if (bytes.empty()) return;
  if (const std::size_t needed = body_bytes_ + bytes.size(); needed > capacity_) {
    capacity_ = std::min<std::size_t>(header_.body_bytes, 2 * std::max(needed, largest_body_));
    auto larger = std::make_shared_for_overwrite<std::byte[]>(capacity_ + slack_behind(capacity_));
    if (body_bytes_ > 0) std::memcpy(larger.get(), body_.get(), body_bytes_);
    body_ = std::move(larger);
  }
  std::memmove(body_.get() + body_bytes_, bytes.data(), bytes.size());
  body_bytes_ += bytes.size();
}

JoinedFrame::Room JoinedFrame::room() const {
  if (body_ == nullptr) return {};
  return {body_, std::span(body_.get(), capacity_ + slack_behind(capacity_)).subspan(body_bytes_)};
}

std::shared_ptr<const std::byte[]> JoinedFrame::take_body() {
  largest_body_ = std::max(largest_body_, body_bytes_);
  head_bytes_ = body_bytes_ = capacity_ = 0;
  return std::move(body_);
}

}  // namespace synod::tcp_detail
