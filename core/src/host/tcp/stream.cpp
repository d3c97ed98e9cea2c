#include "host/tcp/stream.hpp"

#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>

#include <asio/post.hpp>

#include <synod/destinations.hpp>

#include "host/tcp/tcp_address.hpp"

namespace synod::tcp_detail {
namespace {

// A shorter piece costs less to copy than a record of its own would.
constexpr std::size_t kOwnRecordBytesMin = 8u << 10;

}  // namespace

Stream::Stream(Socket connected) : Stream(connected.get_executor()) {
  asio::error_code error;
  const asio::ip::tcp::endpoint local = connected.local_endpoint(error);
  const int taken = error ? -1 : connected.release(error);
  if (error) return;
  socket_.assign(local.protocol(), taken, error);
  if (error) ::close(taken);
}

void Stream::connect(const asio::ip::tcp::endpoint& endpoint, Done done) {
  auto on_dialled = [self = shared_from_this(),
                     done = std::move(done)](const asio::error_code& error) mutable {
    done(error ? error : self->refuse_itself());
  };
  if (const asio::error_code error = open_socket(socket_, endpoint.protocol())) {
    return strand_.post(
        [on_dialled = std::move(on_dialled), error]() mutable { on_dialled(error); });
  }
  strand_.with_handler(std::move(on_dialled),
                       [&](auto bound) { socket_.async_connect(endpoint, std::move(bound)); });
}

void Stream::send_without_delay() {
  asio::error_code ignored;
  socket_.set_option(asio::ip::tcp::no_delay(true), ignored);
}

void Stream::await_first_byte(Done done) {
  auto on_byte = [self = shared_from_this(), done = std::move(done)](
                     const asio::error_code& error, std::size_t) mutable { done(error); };
  strand_.with_handler(std::move(on_byte), [this](auto bound) {
    socket_.async_receive(asio::buffer(&first_byte_, 1), Socket::message_peek, std::move(bound));
  });
}

void Stream::secure(std::unique_ptr<TlsSession> session, std::size_t buffer_bytes, Done done) {
  session_ = std::move(session);
  input_.resize(buffer_bytes);
  send_without_delay();
  shake_hands(std::move(done));
}

void Stream::shake_hands(Done done) {
  session_->shake_hands();
  flush();
  if (session_->phase() != TlsSession::Phase::kHandshake) return complete_later(std::move(done));
  receive([this, done = std::move(done)](const asio::error_code& error) mutable {
    error ? done(error) : shake_hands(std::move(done));
  });
}

// --- Reading -------------------------------------------------------------------------------------

void Stream::receive(Done done) {
  read_socket(asio::buffer(input_), [self = shared_from_this(), done = std::move(done)](
                                        const asio::error_code& error, std::size_t bytes) mutable {
    if (!error) self->session_->add_input(std::span(self->input_).first(bytes));
    done(error);
  });
}

// The session may still hold bytes of an earlier receive().
void Stream::read_tls(std::span<std::byte> room, Transferred done) {
  is_read_cancelled_ = false;
  const std::size_t bytes = session_->read(room);
  if (bytes == 0 && !tls_error()) return read_record(room, std::move(done));
  complete_later([bytes, done = std::move(done)](const asio::error_code& error) mutable {
    done(bytes > 0 ? asio::error_code() : error, bytes);
  });
}

void Stream::read_record(std::span<std::byte> room, Transferred done) {
  receive([this, room, done = std::move(done)](const asio::error_code& error) mutable {
    if (error) return done(error, 0);
    if (const std::size_t bytes = session_->read(room); bytes > 0) return done({}, bytes);
    if (tls_error()) return done(tls_error(), 0);
    if (is_read_cancelled_) return done(asio::error::operation_aborted, 0);
    read_record(room, std::move(done));
  });
}

std::size_t Stream::read_now(std::span<std::byte> room) {
  if (session_ == nullptr) return receive_now(room);
  const std::size_t bytes = session_->read(room);
  if (bytes > 0 || tls_error()) return bytes;
  const std::size_t received = receive_now(input_);
  if (received == 0) return 0;
  session_->add_input(std::span(input_).first(received));
  return session_->read(room);
}

std::size_t Stream::receive_now(std::span<std::byte> room) {
  const ssize_t received = ::recv(descriptor(), room.data(), room.size(), MSG_DONTWAIT);
  if (received >= 0) return static_cast<std::size_t>(received);
  if (errno != EAGAIN && errno != EINTR) note_error({errno, asio::error::get_system_category()});
  return 0;
}

void Stream::cancel_read() {
  is_read_cancelled_ = true;
  asio::error_code ignored;
  socket_.cancel(ignored);
}

// --- Writing -------------------------------------------------------------------------------------

std::optional<std::size_t> Stream::write_now(std::span<iovec> parts) {
  if (session_ == nullptr) return send(parts);
  if (awaits_room_) return 0;
  for (const iovec& part : parts) stage(part.iov_base, part.iov_len);
  const std::size_t bytes = encrypt_staged();
  return is_broken_ ? std::nullopt : std::optional(bytes);
}

void Stream::write_tls(Transferred done) {
  const std::size_t bytes = encrypt_staged();
  wait_writable([this, bytes, done = std::move(done)](const asio::error_code&) mutable {
    is_broken_ ? done(asio::error::broken_pipe, 0) : done({}, bytes);
  });
}

void Stream::stage(const void* plain, std::size_t size) {
  const std::span piece(static_cast<const std::byte*>(plain),
                        std::min(size, input_.size() - taken_));
  taken_ += piece.size();
  if (piece.size() < kOwnRecordBytesMin) {
    staged_.append_range(piece);
    return;
  }
  if (!staged_.empty()) session_->write(staged_);
  staged_.clear();
  session_->write(piece);
}

std::size_t Stream::encrypt_staged() {
  const std::size_t bytes = std::exchange(taken_, 0);
  session_->write(staged_);
  staged_.clear();
  flush();
  if (tls_error()) {
    is_broken_ = true;
    ::shutdown(socket_.native_handle(), SHUT_RDWR);
  }
  return bytes;
}

void Stream::flush() {
  session_->take_output(output_);
  if (awaits_room_) return;
  if (!output_.empty()) {
    iovec all = {output_.data(), output_.size()};
    const std::size_t gone = send({&all, 1}).value_or(output_.size());
    output_.erase(output_.begin(), output_.begin() + static_cast<std::ptrdiff_t>(gone));
  }
  if (output_.empty()) {
    if (is_finishing_) finish_writing();
    return;
  }
  awaits_room_ = true;
  // After an error the next send fails too.
  wait_for_room([self = shared_from_this()](const asio::error_code&) {
    self->awaits_room_ = false;
    self->flush();
  });
}

std::optional<std::size_t> Stream::send(std::span<iovec> parts) {
  msghdr message = {};
  message.msg_iov = parts.data();
  message.msg_iovlen = parts.size();
  constexpr int kFlags = MSG_NOSIGNAL | MSG_DONTWAIT;
  // The system copies in no header and no list for send().
  const ssize_t sent = parts.size() == 1
                           ? ::send(descriptor(), parts[0].iov_base, parts[0].iov_len, kFlags)
                           : ::sendmsg(descriptor(), &message, kFlags);
  if (sent >= 0) return static_cast<std::size_t>(sent);
  if (errno == EAGAIN || errno == EINTR) return 0;
  note_error({errno, asio::error::get_system_category()});
  is_broken_ = true;
  ::shutdown(socket_.native_handle(), SHUT_RDWR);
  return std::nullopt;
}

void Stream::wait_writable(Done done) {
  if (session_ == nullptr) return wait_for_room(std::move(done));
  if (!awaits_room_) return complete_later(std::move(done));
  wait_for_room([self = shared_from_this(), done = std::move(done)](
                    const asio::error_code&) mutable { self->wait_writable(std::move(done)); });
}

void Stream::wait_for_room(Done done) {
  strand_.with_handler(std::move(done), [this](auto bound) {
    socket_.async_wait(Socket::wait_write, std::move(bound));
  });
}

void Stream::notify_close() {
  if (session_ == nullptr) return;
  session_->notify_close();
  flush();
}

void Stream::finish_writing() {
  is_finishing_ = true;
  if (output_.empty()) ::shutdown(socket_.native_handle(), SHUT_WR);
}

// --- The rest ------------------------------------------------------------------------------------

void Stream::close() {
  asio::error_code ignored;
  socket_.close(ignored);
}

asio::error_code Stream::refuse_itself() {
  asio::error_code error;
  if (socket_.local_endpoint(error) != socket_.remote_endpoint(error) || error) return {};
  socket_.set_option(asio::socket_base::linger(true, 0), error);
  close();
  return asio::error::connection_refused;
}

// The system reports an error once, to the read or the write. The other then sees a plain end.
void Stream::note_error(const asio::error_code& error) {
  const bool is_plain_end = error == asio::error::eof || error == asio::error::broken_pipe ||
                            error == asio::error::connection_aborted;
  if (!error_ && !is_plain_end) error_ = error;
}

asio::error_code Stream::tls_error() const {
  if (session_->phase() != TlsSession::Phase::kEnded) return {};
  return asio::error::connection_aborted;
}

void Stream::complete_later(Done done) {
  asio::post(get_executor(), [self = shared_from_this(), done = std::move(done)]() mutable {
    done(self->tls_error());
  });
}

std::string Stream::address(bool with_port) const {
  asio::error_code gone;
  const asio::ip::tcp::endpoint other = socket_.remote_endpoint(gone);
  if (gone) return "an unknown address";
  return with_port ? text_of(other) : unmapped(other.address()).to_string();
}

}  // namespace synod::tcp_detail
