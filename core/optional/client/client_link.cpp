#include "client/client_link.hpp"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include <algorithm>
#include <utility>

#include <asio/buffer.hpp>
#include <asio/post.hpp>
#include <asio/read.hpp>

#include <synod/checksum.hpp>

#include "requests/client_messages.hpp"

namespace synod::client_detail {
namespace {

constexpr std::size_t kFirstReadBytes = 128;

Bytes greeting() {
  const auto bytes = std::as_bytes(std::span(kGreeting));
  return {bytes.begin(), bytes.end()};
}

}  // namespace

ClientLink::ClientLink(std::shared_ptr<Stream> stream, Owner& owner, std::uint32_t frame_bytes_max)
    : stream_(std::move(stream)),
      output_(std::make_shared<LinkOutput>(stream_->descriptor(), stream_->session(),
                                           stream_->take_unsent())),
      owner_(&owner),
      frame_bytes_max_(frame_bytes_max) {
  stream_->send_without_delay();
}

void ClientLink::welcome() {
  greeting_.resize(kGreeting.size());
  asio::async_read(*stream_, asio::buffer(greeting_),
                   [self = shared_from_this()](const asio::error_code& error, std::size_t) {
                     if (self->owner_ == nullptr) return;
                     if (error || self->greeting_ != greeting()) return self->end();
                     self->read();
                   });
}

void ClientLink::welcome_unframed(Bytes early) {
  has_frames_ = false;
  buffer_ = std::move(early);
  filled_ = buffer_.size();
  buffer_.resize(std::max(filled_, kReadBytes));
  wake();
}

void ClientLink::greet() {
  side_ = Side::kClient;
  send(greeting());
  read();
}

// The buffer doubles as bytes arrive. Only a large frame takes
// the buffer beyond kReadBytes, and only to its own end.
std::size_t ClientLink::next_buffer_size() const {
  if (filled_ < kReadBytes) return std::clamp(2 * last_filled_, kFirstReadBytes, kReadBytes);
  return std::min<std::size_t>(2 * filled_, kFrameHeadBytes + decode_head(buffer_).bytes);
}

std::span<std::byte> ClientLink::make_room() {
  if (reading_ || !has_input_) return {};
  if ((filled_ >= kReadBytes || !has_frames_) && !owner_->may_grow(*this)) return {};
  if (buffer_.size() == filled_) {
    buffer_.reserve(next_buffer_size());
    buffer_.resize(next_buffer_size());
  }
  return std::span(buffer_).subspan(filled_);
}

void ClientLink::read() {
  const std::span<std::byte> room = make_room();
  if (room.empty()) return;
  reading_ = true;
  stream_->async_read_some(
      asio::buffer(room.data(), room.size()),
      [self = shared_from_this()](const asio::error_code& error, std::size_t bytes) {
        self->reading_ = false;
        if (self->owner_ == nullptr) return;
        const bool rested = error == asio::error::operation_aborted;
        if (error == asio::error::eof && !self->has_frames_ && self->has_output_) {
          self->has_input_ = false;
          return self->go_on();
        }
        if (error && !rested) return self->fail(error);
        self->on_read(bytes);
      });
}

void ClientLink::on_read(std::size_t bytes) {
  for (std::size_t row_bytes = bytes;; row_bytes += bytes) {
    filled_ += bytes;
    last_filled_ = filled_;
    const bool has_more = filled_ == buffer_.size() && row_bytes < kRowBytesMax;
    if (bytes > 0) owner_->on_heard(*this);
    if (!hand_over()) return end();
    if (owner_ == nullptr || paused_) return;
    if (!has_more || !owner_->may_read_on(*this)) return read();
    const std::span<std::byte> room = make_room();
    bytes = room.empty() ? 0 : stream_->read_now(room);
    if (bytes == 0) return read();
  }
}

void ClientLink::rest() {
  paused_ = true;
  if (!writing_) stream_->cancel_read();
}

void ClientLink::resume() {
  if (std::exchange(paused_, false) && owner_ != nullptr) wake();
}

void ClientLink::wake() {
  asio::post(stream_->get_executor(), [self = shared_from_this()] { self->go_on(); });
}

void ClientLink::go_on() {
  if (reading_ || paused_ || owner_ == nullptr) return;
  if (!hand_over()) return end();
  if (owner_ != nullptr && !paused_) read();
}

bool ClientLink::hand_over() {
  if (!has_frames_) {
    owner_->on_bytes(*this, std::span(buffer_).first(std::exchange(filled_, 0)));
    return true;
  }
  std::size_t start = 0;
  bool sound = true;
  while (sound && !paused_ && owner_ != nullptr) {
    const std::size_t skipped = std::min(skip_, filled_ - start);
    skip_ -= skipped;
    start += skipped;
    const std::span<const std::byte> left(buffer_.data() + start, filled_ - start);
    if (left.size() < kFrameHeadBytes) break;
    const FrameHead head = decode_head(left);
    const bool is_long = head.bytes > frame_bytes_max_;
    sound = head.bytes <= kFrameBytesMax;
    const std::size_t needed = is_long ? kFrameStartBytes : head.bytes;
    if (!sound || left.size() - kFrameHeadBytes < needed) break;
    const std::span<const std::byte> body = left.subspan(kFrameHeadBytes, needed);
    if (is_long) {
      sound = owner_->on_long_frame(*this, body);
      skip_ = kFrameHeadBytes + head.bytes;
    } else {
      sound = crc32c(body) == head.checksum && owner_->on_frame(*this, body);
      start += kFrameHeadBytes + head.bytes;
    }
  }
  if (start > 0) {
    // A new buffer: the old one may have grown for a large frame.
    buffer_ = Bytes(buffer_.data() + start, buffer_.data() + filled_);
    filled_ -= start;
  }
  return sound;
}

void ClientLink::send(Bytes frame) {
  if (owner_ == nullptr) return;
  unsent_ += frame.size();
  output_->add(std::move(frame));
  if (!writing_) write();
}

void ClientLink::finish_writing() {
  has_output_ = false;
  stream_->notify_close();
  stream_->finish_writing();
  if (!has_input_) stream_->strand().post([self = shared_from_this()] { self->end(); });
}

// The socket becomes writable only after a third of its buffer has left, which may take a steady
// reader many seconds. The kernel knows when it has last sent something.
bool ClientLink::has_stalled() const {
  constexpr std::uint32_t kStallMilliseconds = 1000;
  tcp_info connection{};
  socklen_t size = sizeof(connection);
  return is_congested_ &&
         ::getsockopt(stream_->descriptor(), IPPROTO_TCP, TCP_INFO, &connection, &size) == 0 &&
         connection.tcpi_last_data_sent >= kStallMilliseconds;
}

void ClientLink::gather() {
  if (std::exchange(writing_, true)) return;
  stream_->strand().post(
      [self = shared_from_this()] { self->on_written(LinkOutput::Progress::kWritten); });
}

// The frames that come before on_written() leave together.
void ClientLink::write() {
  writing_ = true;
  const LinkOutput::Progress progress = output_->write();
  is_congested_ = progress == LinkOutput::Progress::kNeedsRoom;
  auto then = [self = shared_from_this(), progress,
               bytes = output_->take_written_bytes()](const asio::error_code& = {}) {
    self->unsent_ -= bytes;
    self->on_written(progress);
  };
  if (progress == LinkOutput::Progress::kNeedsRoom) return stream_->wait_for_room(std::move(then));
  stream_->strand().post(std::move(then));
}

void ClientLink::on_written(LinkOutput::Progress progress) {
  writing_ = false;
  if (owner_ == nullptr) return;
  if (progress == LinkOutput::Progress::kBroken) {
    // A client reads on to the end, because a node's last frame may say which query killed it.
    if (side_ == Side::kNode) fail({});
  } else if (progress == LinkOutput::Progress::kNeedsRoom || unsent_ > 0) {
    write();
  } else {
    if (side_ == Side::kClient && paused_) stream_->cancel_read();  // rest() has left it to here.
    owner_->on_drained(*this);
  }
}

void ClientLink::fail(const asio::error_code& error) {
  stream_->note_error({output_->error(), asio::error::get_system_category()});
  stream_->note_error(error);
  end();
}

void ClientLink::end() {
  Owner* const owner = owner_;
  if (owner == nullptr) return;
  const std::shared_ptr<ClientLink> kept = shared_from_this();
  close();
  owner->on_ended(*this);
}

void ClientLink::hang_up() {
  if (output_->write() == LinkOutput::Progress::kWritten && !has_frames_) stream_->notify_close();
  close();
}

void ClientLink::close() {
  owner_ = nullptr;
  output_->close();
  stream_->close();
}

}  // namespace synod::client_detail
