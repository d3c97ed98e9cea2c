#include "client/link_output.hpp"

#include <poll.h>
#include <sys/socket.h>

#include <algorithm>
#include <cerrno>
#include <utility>

#include <absl/container/inlined_vector.h>

namespace synod::client_detail {

LinkOutput::LinkOutput(int descriptor, TlsSession* session, Bytes encrypted)
    : descriptor_(descriptor), session_(session), encrypted_(std::move(encrypted)) {}

void LinkOutput::add(Bytes frame) {
  const std::lock_guard lock(mutex_);
  const std::size_t bytes = frame.size();
  // Small frames share a buffer, so that one system call sends hundreds of them.
  if (frames_.empty() || frames_.back().bytes.size() + bytes > kClientTlsBufferBytes)
    return frames_.push_back({std::move(frame), bytes});
  frames_.back().bytes.append_range(frame);
  frames_.back().counted_bytes += bytes;
}

LinkOutput::Progress LinkOutput::write() {
  const std::lock_guard lock(mutex_);
  return write_frames();
}

std::size_t LinkOutput::take_written_bytes() {
  const std::lock_guard lock(mutex_);
  return std::exchange(written_bytes_, 0);
}

int LinkOutput::error() const {
  const std::lock_guard lock(mutex_);
  return error_;
}

// The frame must leave at once, and not wait for the next one as with MSG_MORE. Input can still
// arrive, and if a process ends with unread input, Linux discards what it has not sent.
bool LinkOutput::deposit(Bytes frame) {
  const std::lock_guard lock(mutex_);
  if (!is_open()) return false;
  frames_.push_back({std::move(frame)});
  if (write_frames() == Progress::kBroken) return false;
  pollfd input = {descriptor_, POLLRDHUP, 0};
  (void)::poll(&input, 1, 0);
  return (input.revents & POLLRDHUP) == 0;
}

void LinkOutput::close() {
  const std::lock_guard lock(mutex_);
  descriptor_ = -1;
  frames_.clear();
}

LinkOutput::Progress LinkOutput::write_frames() {
  if (!is_open()) return Progress::kBroken;
  return session_ != nullptr ? write_encrypted() : write_plain();
}

LinkOutput::Progress LinkOutput::write_plain() {
  constexpr std::size_t kAtOnceMax = 64;
  while (!frames_.empty()) {
    absl::InlinedVector<iovec, kAtOnceMax> parts;
    for (std::size_t place = 0; place < std::min(frames_.size(), kAtOnceMax); ++place) {
      const auto rest = std::span(frames_[place].bytes).subspan(place == 0 ? consumed_ : 0);
      parts.push_back({rest.data(), rest.size()});
    }
    const std::size_t sent = send(parts);
    if (sent == 0) return stalled();
    consume(sent);
  }
  return Progress::kWritten;
}

LinkOutput::Progress LinkOutput::write_encrypted() {
  Bytes record;  // Small frames share one.
  while (true) {
    while (!encrypted_.empty()) {
      iovec all = {encrypted_.data(), encrypted_.size()};
      const auto sent = static_cast<std::ptrdiff_t>(send({&all, 1}));
      if (sent == 0) return stalled();
      encrypted_.erase(encrypted_.begin(), encrypted_.begin() + sent);
    }
    if (session_->phase() == TlsSession::Phase::kEnded) {
      break_off();
      return Progress::kBroken;
    }
    if (frames_.empty()) return Progress::kWritten;
    record.clear();
    while (!frames_.empty() && record.size() < kClientTlsBufferBytes) {
      const auto rest = std::span(frames_.front().bytes).subspan(consumed_);
      const auto part = rest.first(std::min(rest.size(), kClientTlsBufferBytes - record.size()));
      record.append_range(part);
      consume(part.size());
    }
    session_->write(record);
    session_->take_output(encrypted_);
  }
}

// Returns 0 if the socket is full or broken.
std::size_t LinkOutput::send(std::span<iovec> parts) {
  msghdr message = {};
  message.msg_iov = parts.data();
  message.msg_iovlen = parts.size();
  const ssize_t sent = ::sendmsg(descriptor_, &message, MSG_NOSIGNAL | MSG_DONTWAIT);
  if (sent >= 0) return static_cast<std::size_t>(sent);
  if (errno != EAGAIN && errno != EINTR) {
    error_ = errno;
    break_off();
  }
  return 0;
}

void LinkOutput::consume(std::size_t bytes) {
  consumed_ += bytes;
  while (!frames_.empty() && consumed_ >= frames_.front().bytes.size()) {
    consumed_ -= frames_.front().bytes.size();
    written_bytes_ += frames_.front().counted_bytes;
    frames_.pop_front();
  }
}

void LinkOutput::break_off() { ::shutdown(std::exchange(descriptor_, -1), SHUT_RDWR); }

}  // namespace synod::client_detail
