// The part of TcpCommunicator that keeps the node's port open, and watches its name and
// certificate.
#include <chrono>
#include <functional>
#include <utility>

#include <synod/listener.hpp>

#include "host/tcp/tcp_implementation.hpp"

namespace synod {

absl::Status TcpCommunicator::Implementation::listen() {
  const TcpOptions& options = shared_.options;
  return options.listen.empty()
             ? port_.listen_for_calls_to(address_, options.connect_timeout, needs_tls())
             : port_.listen_exactly_at(options.listen);
}

void TcpCommunicator::Implementation::start_accepting() {
  port_.listener().start(
      std::bind_front(&Implementation::on_accepted, shared_from_this()),
      [this] {
        warn_later("cannot accept calls from other nodes: " +
                   port_.listener().accept_error().message());
      },
      std::bind_front(&Implementation::on_other_user, this));
}

void TcpCommunicator::Implementation::warn_of_wide_port() {
  warn_later("this node listens on all interfaces, at " +
             address_text(port_.listener().endpoint()) + (needs_tls() ? "" : " and without TLS") +
             ", because " + port_.why_wide() +
             ". To choose the address, set --listen (TcpOptions::listen)");
}

void TcpCommunicator::Implementation::widen_port() {
  const absl::Status widened = port_.widen();
  start_accepting();
  if (widened.ok()) return warn_of_wide_port();
  warn_later("other machines cannot call this node, whose name leads to a loopback address. " +
             std::string(widened.message()));
}

void TcpCommunicator::Implementation::on_dial(NodeId node, const Tcp::endpoint& endpoint) {
  const Tcp::endpoint& own = port_.listener().endpoint();
  const bool is_far = !endpoint.address().is_loopback() && !endpoint.address().is_unspecified();
  if (!is_far || !own.address().is_loopback() || !shared_.options.listen.empty()) return;
  if (port_.may_widen()) return widen_port();
  warn_later("this node listens only at the loopback address " + address_text(own) + ", so node " +
             to_string(node) +
             " cannot call it from another machine: list this node with the address "
             "at which the others reach it");
}

void TcpCommunicator::Implementation::watch_later() {
  watch_timer_.expires_after(std::chrono::seconds(1));
  watch_timer_.async_wait([self = shared_from_this()](const asio::error_code& stopped) {
    if (stopped || self->receiver_ == nullptr) return;
    self->watch_later();
    if (self->port_.follows_a_name()) self->look_at_address();
    if (self->shared_.options.tls != nullptr) self->look_at_certificate();
  });
}

void TcpCommunicator::Implementation::look_at_address() {
  tcp_detail::NodePort::News news = port_.follow_the_name();
  if (news.has_reopened) start_accepting();
  if (!news.text.empty()) receiver_->warn(std::move(news.text));
}

void TcpCommunicator::Implementation::look_at_certificate() {
  const auto now = std::chrono::floor<std::chrono::seconds>(std::chrono::system_clock::now());
  for (std::string& text : certificate_watch_.look(shared_.options.tls->status(), now)) {
    if (receiver_ != nullptr) receiver_->warn(std::move(text));
  }
}

}  // namespace synod
