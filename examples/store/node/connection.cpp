#include "store/node/connection.hpp"

#include <asio/post.hpp>
#include <synod/listener.hpp>
#include <synod/text.hpp>

namespace store {

using TlsPhase = synod::TlsSession::Phase;

Connection::Connection(Server& server, asio::ip::tcp::socket socket,
                       std::unique_ptr<synod::TlsSession> tls, bool allow_plain,
                       synod::AdminPort& admin)
    : server_(server),
      admin_(admin),
      socket_(std::move(socket)),
      timer_(socket_.get_executor()),
      tls_(std::move(tls)),
      may_be_plain_(allow_plain) {}

void Connection::start() {
  asio::error_code ignored;
  const std::string address = synod::address_text(socket_.remote_endpoint(ignored));
  conversation_ = std::make_shared<Conversation>(server_, *this, address);
  client().local_address = synod::address_text(socket_.local_endpoint(ignored));
  self_ = shared_from_this();
  update();
}

void Connection::update() {
  if (self_ == nullptr) return;
  check_certificate();
  conversation_->advance();
  const bool was_stopped = !conversation_->can_advance();
  write();
  if (was_stopped && conversation_->can_advance()) update_soon();  // The output has room again.
  // With nine bytes, a stranger can make OpenSSL reserve this much.
  client().link_bytes = tls_ != nullptr && client().rights == Rights::kNone ? 256u << 10 : 0;
  server_.clients.count_memory(client());
  if (tls_ != nullptr && tls_->phase() == TlsPhase::kEnded) {
    // After write(), so that the client gets the alert.
    if (tls_->refusal().has_value()) server_.clients.evict(client(), tls_->refusal()->text);
    if (!std::exchange(has_tls_ended_, true)) update_soon();
    conversation_->on_input_ended();
  }
  if (client().phase == Client::Phase::kEnding && !is_writing_) linger();
  if (client().phase == Client::Phase::kDropped) return close();
  if (!is_reading_ && conversation_->wants_input()) read();
}

// A waiting client must not pop an element that TLS would then refuse to send.
void Connection::check_certificate() {
  if (tls_ == nullptr || tls_->phase() != TlsPhase::kOpen) return;
  tls_->write({});
  if (tls_->phase() == TlsPhase::kOpen) return;
  server_.clients.evict(client(), "its certificate is no longer valid");
}

void Connection::update_soon() {
  if (std::exchange(is_update_posted_, true)) return;
  asio::post(socket_.get_executor(), [this, alive = shared_from_this()] {
    is_update_posted_ = false;
    update();
  });
}

void Connection::set_alarm(std::int64_t milliseconds) {
  constexpr std::int64_t kCentury = 3'155'760'000'000;
  timer_.expires_after(
      std::chrono::milliseconds(milliseconds == 0 ? kCentury : std::min(milliseconds, kCentury)));
  if (milliseconds == 0) return;
  timer_.async_wait([this, alive = shared_from_this()](const asio::error_code& cancelled) {
    // An alarm can be replaced after it has gone off.
    if (cancelled || self_ == nullptr || timer_.expiry() > std::chrono::steady_clock::now()) return;
    is_lingering_ ? server_.clients.drop(client()) : conversation_->on_alarm();
    update();
  });
}

void Connection::read() {
  is_reading_ = true;
  const auto on_read = [this, alive = shared_from_this()](const asio::error_code& error,
                                                          std::size_t size) {
    is_reading_ = false;
    if (self_ == nullptr) return;
    constexpr char kTlsHandshake = 0x16;  // The first byte that a client of TLS sends.
    if (!error && std::exchange(may_be_plain_, false) && buffer_[0] != kTlsHandshake) tls_.reset();
    if (error) {
      conversation_->on_input_ended();
    } else if (tls_ != nullptr) {
      decrypt(std::as_bytes(std::span(buffer_).first(size)));
    } else {
      conversation_->receive({buffer_.data(), size});
    }
    update();
  };
  socket_.async_read_some(asio::buffer(buffer_), on_read);
}

void Connection::decrypt(std::span<const std::byte> encrypted) {
  check_certificate();
  tls_->add_input(encrypted);
  if (tls_->phase() == TlsPhase::kHandshake) {
    tls_->shake_hands();
    if (tls_->phase() != TlsPhase::kOpen) return;
    client().certified_user = tls_->peer().user;
    server_.log_in(client(), client().certified_user);
    if (tls_->is_for_admin()) return hand_over();
  }
  while (const std::size_t size = tls_->read(std::as_writable_bytes(std::span(buffer_)))) {
    conversation_->receive({buffer_.data(), size});
  }
}

// The caller is `synod --connect`, which speaks the admin port's lines.
void Connection::hand_over() {
  if (client().rights == Rights::kAdmin && !is_writing_) {
    admin_.serve(std::move(socket_), std::move(tls_), [&server = server_, user = client().user] {
      return server.settings.accounts.rights_of(user) == Rights::kAdmin;
    });
    return server_.clients.drop(client());
  }
  client().output.back() +=
      "failed user " + synod::quote_text(client().user) +
      " may not administer: give them the right `admin` in this node's list of users\n";
  client().phase = Client::Phase::kEnding;
}

ByteQueue& Connection::next_output() {
  if (client().awaits_report()) return encrypted_;  // Without TLS, that is empty.
  if (tls_ == nullptr) return client().output;
  if (encrypted_.size() > 0) return encrypted_;
  const Text plain = client().output.front().substr(0, 4 * buffer_.size());
  if (!plain.empty()) tls_->write(std::as_bytes(std::span(plain)));
  client().output.take(tls_->phase() == TlsPhase::kEnded ? client().output.size() : plain.size());
  synod::Bytes bytes;
  tls_->take_output(bytes);
  encrypted_.back() += as_text(bytes);
  return encrypted_;
}

void Connection::write() {
  while (!is_writing_ && client().phase != Client::Phase::kDropped) {
    ByteQueue& output = next_output();
    if (output.size() == 0) break;
    asio::error_code error;
    output.take(socket_.write_some(asio::buffer(output.front()), error));
    if (error == asio::error::would_block) {
      is_writing_ = true;
      socket_.async_wait(socket_.wait_write,
                         [this, alive = shared_from_this()](const asio::error_code&) {
                           is_writing_ = false;
                           update();
                         });
    } else if (error) {
      server_.clients.drop(client());
    }
  }
}

// Closing a socket with unread input resets it, and the client could miss the last error reply.
void Connection::linger() {
  if (!conversation_->wants_input()) return server_.clients.drop(client());
  if (std::exchange(is_lingering_, true)) return;
  asio::error_code ignored;
  socket_.shutdown(socket_.shutdown_send, ignored);
  set_alarm(5000);
}

void Connection::close() {
  conversation_->close();
  asio::error_code ignored;
  socket_.close(ignored);
  timer_.cancel();
  self_.reset();  // The update that the drop has posted still holds this object.
}

}  // namespace store
