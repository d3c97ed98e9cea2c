#include "host/tcp/tcp_connection.hpp"

#include <synod/wire.hpp>

#include <asio/buffer.hpp>
#include <asio/read.hpp>

#include <netinet/tcp.h>
#include <sys/socket.h>

#include <algorithm>
#include <cerrno>
#include <utility>

#include "host/shared/owner_check.hpp"
#include "host/tcp/socket_error.hpp"

namespace synod::tcp_detail {
namespace {

constexpr std::size_t kGatherMax = 1024;  // IOV_MAX on Linux.
// A socket seldom takes more at once, and the system reads the whole list of each write.
constexpr std::size_t kWriteBytes = 1u << 20;
// How long this side waits for the peer to close a retired connection.
constexpr Duration kRetiredMax = std::chrono::seconds(1);
constexpr std::size_t kTlsBufferBytes = 128u << 10;
constexpr int kKeepaliveSeconds = 5;

bool set_option(int socket, int level, int name, int value) {
  return setsockopt(socket, level, name, &value, sizeof(value)) == 0;
}

}  // namespace

TcpConnection::TcpConnection(std::shared_ptr<Stream> stream, const Hello& self,
                             const TcpOptions& options, TcpStats& stats, TcpConnectionOwner& owner)
    : stream_(std::move(stream)),
      timer_(stream_->get_executor()),
      self_(self),
      options_(options),
      stats_(stats),
      owner_(&owner),
      frames_(options.limits, options.read_bytes) {}

void TcpConnection::dial(NodeId peer, const asio::ip::tcp::endpoint& endpoint) {
  dialled_ = true;
  expected_ = peer;
  ++stats_.dialled;
  end_after(std::min(options_.connect_timeout, options_.handshake_timeout));
  endpoint_ = endpoint;
  call(stream_);
}

void TcpConnection::call_again() {
  if (!calls_.empty()) call(std::make_shared<Stream>(stream_->get_executor()));
}

void TcpConnection::call(const std::shared_ptr<Stream>& stream) {
  calls_.push_back(stream);
  stream->connect(endpoint_, [self = shared_from_this(), stream](const asio::error_code& error) {
    self->on_dialled(stream, error);
  });
}

void TcpConnection::end_calls() {
  for (const std::shared_ptr<Stream>& each : std::exchange(calls_, {})) {
    if (each != stream_) each->close();
  }
}

void TcpConnection::on_dialled(const std::shared_ptr<Stream>& stream, asio::error_code error) {
  if (!std::ranges::contains(calls_, stream)) return;
  stream_ = stream;
  end_calls();
  if (!error) error = prepare_socket();
  if (error) {
    lacked_descriptor_ = has_error_number(socket_failure(error), EMFILE);
    return end_because(error.message());
  }
  end_after(options_.handshake_timeout);
  address_ = stream_->address(true);
  if (tries_tls_) return secure();
  if (check_owner()) exchange_hellos();
}

// Any user can take the port of a node that has stopped.
bool TcpConnection::check_owner() {
  if (options_.allow_plain) return true;
  const OwnerCheck check;
  const auto objection = check.of_dialled(stream_->descriptor());
  if (!objection.has_value()) return true;
  lacked_descriptor_ = has_error_number(socket_failure(check.shortage()), EMFILE);
  if (objection->has_left || check.shortage()) {
    end_because(objection->text);
  } else {
    refuse({RefusalReason::kStranger, objection->text});
  }
  return false;
}

void TcpConnection::accept() {
  ++stats_.accepted;
  end_after(options_.handshake_timeout);
  // After an error the read fails, which ends the connection.
  if (prepare_socket()) stream_->close();
  address_ = stream_->address(false);
  if (options_.tls == nullptr) return exchange_hellos();
  if (!options_.allow_plain) return secure();
  stream_->await_first_byte([self = shared_from_this()](const asio::error_code& error) {
    if (self->owner_ == nullptr) return;
    if (error) return self->fail(error);
    self->stream_->begins_tls() ? self->secure() : self->exchange_hellos();
  });
}

void TcpConnection::secure() {
  stream_->secure(options_.tls->begin(dialled_ ? TlsRole::kDialsNode : TlsRole::kAcceptsNode),
                  kTlsBufferBytes, [self = shared_from_this()](const asio::error_code& error) {
                    if (self->owner_ == nullptr) return;
                    if (error) return self->fail(error);
                    if (!self->dialled_ || self->check_certificate(self->expected_))
                      self->exchange_hellos();
                  });
}

void TcpConnection::exchange_hellos() {
  if (dialled_) send_hello();
  read_hello();
}

bool TcpConnection::check_certificate(NodeId node) {
  const TlsSession* const tls = stream_->tls();
  if (tls == nullptr || tls->peer().node == node) return true;
  const std::string found = "its certificate names " + describe(tls->peer());
  refuse({RefusalReason::kWrongName, dialled_
                                         ? found + ": correct the address in this node's list"
                                         : found + ", but it calls itself node " + to_string(node) +
                                               ": check whether that certificate was stolen"});
  return false;
}

void TcpConnection::refuse(const RefusedConnection& why) {
  ++stats_.refusals[why.reason];
  owner_->on_refused(*this, why);
  end_because(why.text);
}

void TcpConnection::fail(const asio::error_code& error) {
  if (dialled_ && tries_tls_ && options_.allow_plain && !up_) return dial_without_tls();
  if (const std::optional<RefusedConnection> why = stream_->refusal()) return refuse(*why);
  stream_->note_error(error);
  // A process that ends with unread bytes resets its connections.
  const bool is_closed =
      !stream_->error() || (up_ && stream_->error() == asio::error::connection_reset);
  end_because(is_closed ? "" : stream_->error().message());
}

// A node without TLS just hangs up. A wrong certificate must not stop the cluster in the middle of
// its move either, but the operator must learn of it before the move ends.
void TcpConnection::dial_without_tls() {
  if (const std::optional<RefusedConnection> why = stream_->refusal()) {
    ++stats_.refusals[why->reason];
    owner_->on_refused(*this, *why);
  }
  tries_tls_ = false;
  stream_->close();
  call(std::make_shared<Stream>(stream_->get_executor()));
}

void TcpConnection::end_because(std::string failure) {
  failure_ = std::move(failure);
  end();
}

asio::error_code TcpConnection::prepare_socket() {
  const int native = stream_->descriptor();
  const auto unacknowledged = std::chrono::milliseconds(
      std::chrono::duration_cast<std::chrono::milliseconds>(options_.unacknowledged_max));
  const bool is_set =
      set_option(native, IPPROTO_TCP, TCP_NODELAY, 1) &&
      set_option(native, IPPROTO_TCP, TCP_USER_TIMEOUT, static_cast<int>(unacknowledged.count())) &&
      set_option(native, SOL_SOCKET, SO_KEEPALIVE, 1) &&
      set_option(native, IPPROTO_TCP, TCP_KEEPIDLE, kKeepaliveSeconds) &&
      set_option(native, IPPROTO_TCP, TCP_KEEPINTVL, kKeepaliveSeconds);
  return {is_set ? 0 : errno, asio::error::get_system_category()};
}

ssize_t TcpConnection::peek() {
  std::byte next;
  return ::recv(stream_->descriptor(), &next, 1, MSG_PEEK | MSG_DONTWAIT);
}

bool TcpConnection::is_left() {
  const ssize_t there = peek();
  return there == 0 || (there < 0 && errno != EAGAIN && errno != EWOULDBLOCK);
}

// Writes that the socket takes at once prove nothing, because a proxy may swallow them. Unread
// bytes count, because this process may be the one that has paused.
bool TcpConnection::has_moved_since(std::chrono::steady_clock::time_point since) {
  return up_since_ > since || fragment_at_ > since || (writing_ && room_at_ > since) || peek() > 0;
}

void TcpConnection::send_hello(Verdict verdict) {
  Hello self = self_;
  self.verdict = verdict;
  std::array<std::byte, kHelloBytes> hello = encode_hello(self);
  iovec all = {hello.data(), hello.size()};
  // A new socket's buffer has room for the hello. If the send still fails, make the read fail.
  if (stream_->write_now({&all, 1}) != hello.size()) ::shutdown(stream_->descriptor(), SHUT_RDWR);
}

void TcpConnection::read_hello() {
  asio::async_read(*stream_, asio::buffer(hello_.data(), hello_.size()),
                   [self = shared_from_this()](const asio::error_code& error, std::size_t) {
                     self->on_hello(error);
                   });
}

void TcpConnection::on_hello(const asio::error_code& error) {
  if (owner_ == nullptr) return;
  if (error) return fail(error);
  switch (decode_hello(hello_, peer_)) {
    case HelloStatus::kSound:
      break;
    case HelloStatus::kNone:
      if (const std::string why = describe_other_protocol(hello_); !why.empty()) {
        return refuse({RefusalReason::kStranger, why});
      }
      ++stats_.refusals[RefusalReason::kStranger];
      return end_because("it is not the port of a node");
    case HelloStatus::kOtherVersion:
      ++stats_.other_versions;
      owner_->on_refused(
          *this, {RefusalReason::kStranger,
                  "it uses another version of Synod's messages: upgrade one release at a time. If "
                  "it runs Synod 0.1 after a migration, stop it: its cluster may still serve"});
      return end();
  }
  if (!check_certificate(peer_.id)) return;
  const Verdict verdict = owner_->on_hello(*this);
  if (owner_ == nullptr) return;
  if (!dialled_) send_hello(verdict);
  if (verdict != Verdict::kWelcome) return end();
  timer_.cancel();
  up_ = true;
  has_parts_ = wants_parts(self_.session) && wants_parts(peer_.session);
  // A beat cannot overtake what the system has taken, which would otherwise be megabytes.
  if (has_parts_) {
    set_option(stream_->descriptor(), IPPROTO_TCP, TCP_NOTSENT_LOWAT, kPartBytes);
  }
  up_since_ = std::chrono::steady_clock::now();
  ++stats_.handshakes_completed;
  owner_->on_up(*this);
  if (owner_ != nullptr) read(shared_from_this());
}

void TcpConnection::read(std::shared_ptr<TcpConnection>&& self) {
  const std::span<std::byte> room = frames_.room();
  const std::size_t counted = std::exchange(counted_buffer_bytes_, buffer_bytes());
  if (buffer_bytes() > counted) owner_->on_grown();
  if (frames_.has_calmed_down()) received_.shrink_to_fit();
  if (owner_ == nullptr) return;
  stream_->async_read_some(
      asio::buffer(room.data(), room.size()),
      [self = std::move(self)](const asio::error_code& error, std::size_t bytes) mutable {
        self->on_read(error, bytes);
        const auto read_on = [&self] {
          if (TcpConnection& open = *self; open.owner_ != nullptr) open.read(std::move(self));
        };
        // Asio begins a read with a system call, which nearly always finds nothing. So completions
        // and their appends go first.
        try {
          self->stream_->strand().catch_up();
        } catch (...) {
          read_on();
          throw;
        }
        read_on();
      });
}

void TcpConnection::on_read(const asio::error_code& error, std::size_t bytes) {
  if (owner_ == nullptr) return;
  if (error) return fail(error);
  ++stats_.reads;
  stats_.bytes_received += bytes;
  bytes_received_ += bytes;
  frames_.filled(bytes);
  const TcpFrames::Taken taken = frames_.take(peer_.id, received_);
  // A whole message ends a silence by itself, so most reads need no clock.
  if (received_.empty()) fragment_at_ = std::chrono::steady_clock::now();
  stats_.frames_unknown += taken.unknown;
  stats_.frames_too_long += taken.too_long;
  if (taken.too_long > 0) owner_->on_long_frame(*this);
  if (owner_ == nullptr) return;  // The warning may have been all that a stopping node waited for.
  if (taken.arriving.has_value()) owner_->on_arriving(*this, *taken.arriving);
  count(taken.fault);
  hand_over();
  if (owner_ == nullptr) return;
  if (taken.fault == StreamFault::kDamaged) return end_because("a message was damaged");
  if (taken.fault != StreamFault::kNone) end_because("a message has an unknown format");
}

void TcpConnection::hand_over() {
  stats_.frames_received += received_.size();
  if (!received_.empty()) owner_->on_received(*this, received_);
  received_.clear();
}

void TcpConnection::count(StreamFault fault) {
  switch (fault) {
    case StreamFault::kNone:
      break;
    case StreamFault::kDamaged:
      ++stats_.frames_damaged;
      break;
    case StreamFault::kOtherVersion:
      ++stats_.other_versions;
      break;
  }
}

void TcpConnection::write(TcpSendQueue& queue) {
  if (!may_write()) return;
  // TLS takes all that it gets into a buffer, where nothing can overtake it.
  const std::size_t bytes_wanted =
      has_parts_ && stream_->tls() != nullptr ? kPartBytes : kWriteBytes;
  while (!queue.empty()) {
    std::array<iovec, kGatherMax> parts;
    const TcpSendQueue::Gathered gathered = queue.gather(parts, bytes_wanted);
    const auto written = stream_->write_now(std::span(parts).first(gathered.parts));
    if (!written.has_value()) return;  // The read fails, and its handler ends the connection.
    count_write(*written, queue.written(*written));
    if (*written < gathered.bytes) return wait_writable();
  }
}

std::size_t TcpConnection::write(std::span<const std::byte> frame) {
  if (!may_write()) return 0;
  // iovec needs a non-const pointer, but the stream only reads.
  iovec all = {const_cast<std::byte*>(frame.data()), frame.size()};
  const std::size_t written = stream_->write_now({&all, 1}).value_or(0);
  count_write(written, written == all.iov_len ? 1 : 0);
  return written;
}

void TcpConnection::count_write(std::size_t bytes, std::size_t frames) {
  if (bytes > 0) ++stats_.writes;
  stats_.bytes_sent += bytes;
  stats_.frames_sent += frames;
}

void TcpConnection::wait_writable() {
  writing_ = true;
  stream_->wait_writable([self = shared_from_this()](const asio::error_code& error) {
    self->writing_ = false;
    if (error || self->owner_ == nullptr) return;
    self->room_at_ = std::chrono::steady_clock::now();
    self->owner_->on_writable(*self);
  });
}

void TcpConnection::retire() {
  if (retired_ || owner_ == nullptr) return;
  retired_ = true;
  stream_->finish_writing();
  end_after(kRetiredMax);
}

void TcpConnection::end_after(Duration time) {
  timer_.expires_after(time);
  timer_.async_wait([self = shared_from_this()](const asio::error_code& error) {
    if (error || self->owner_ == nullptr) return;
    if (self->retired_) return self->end();
    if (self->up_) return;
    ++self->stats_.handshakes_timed_out;
    self->end_because(self->address_.empty()
                          ? "no answer: the machine is off, or a firewall drops the call"
                          : "it takes the call, but does not answer");
  });
}

void TcpConnection::end() {
  // The owner may hold the last reference.
  const std::shared_ptr<TcpConnection> kept = shared_from_this();
  TcpConnectionOwner* const owner = owner_;
  close();
  owner->on_ended(*this);
}

void TcpConnection::close() {
  if (owner_ == nullptr) return;
  owner_ = nullptr;
  ++stats_.closed;
  timer_.cancel();
  end_calls();
  stream_->close();
}

}  // namespace synod::tcp_detail
