#include "store/node/port.hpp"

#include <netinet/tcp.h>

#include "store/node/connection.hpp"

namespace store {

using asio::ip::tcp;

absl::StatusOr<std::string> Port::open(const std::string& address) {
  if (const absl::Status status = listener_.listen(address); !status.ok()) {
    return absl::UnavailableError("cannot listen for clients at " + address + ": " +
                                  std::string(status.message()));
  }
  const tcp::endpoint& endpoint = listener_.endpoint();
  if (!endpoint.address().is_loopback() && allow_plain_) {
    server_.settings.log(
        server_.settings.accounts.needs_login
            ? "warning: passwords cross the network unencrypted: use TLS for clients"
            : "warning: any client may write and change the members: use --users, or TLS for "
              "clients");
  }
  // It reports only the first refusal, so that another user cannot fill the log.
  const auto report = [this](const std::string& why) {
    if (!std::exchange(has_refused_, true))
      server_.settings.log("warning: refused a client: " + why);
  };
  listener_.start([this](tcp::socket socket) { welcome(std::move(socket)); }, nullptr, report);
  return synod::address_text(endpoint);
}

void Port::close() {
  listener_.close();
  for (const auto& [id, client] : std::map(server_.clients.by_id())) server_.clients.drop(*client);
}

void Port::welcome(tcp::socket socket) {
  asio::error_code ignored;
  socket.non_blocking(true, ignored);
  if (!server_.clients.make_room()) {
    ++server_.counters.rejected_connections;
    constexpr Text kFull = "-ERR max number of clients reached\r\n";
    if (tls_ == nullptr || allow_plain_) socket.write_some(asio::buffer(kFull), ignored);
    return;
  }
  socket.set_option(tcp::no_delay(true), ignored);
  socket.set_option(tcp::socket::keep_alive(true), ignored);
  const int idle_seconds = 60;
  setsockopt(socket.native_handle(), IPPROTO_TCP, TCP_KEEPIDLE, &idle_seconds,
             sizeof(idle_seconds));
  auto session = tls_ != nullptr ? tls_->begin(synod::TlsRole::kAcceptsUser) : nullptr;
  std::make_shared<Connection>(server_, std::move(socket), std::move(session), allow_plain_, admin_)
      ->start();
}

}  // namespace store
