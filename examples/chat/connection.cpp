#include "chat/connection.hpp"

#include <algorithm>
#include <chrono>
#include <list>
#include <thread>
#include <utility>

#include <asio/ip/tcp.hpp>
#include <synod/client.hpp>
#include <synod/destinations.hpp>

#include "chat/chat.hpp"
#include "common/switches.hpp"

namespace chat {
namespace {

synod::ClientOptions client_options(const ConnectionOptions& given) {
  synod::ClientOptions options{.cluster = given.name, .timeout = given.timeout};
  for (const Address& server : given.servers) options.nodes.push_back(server.text());
  options.allow_plain = given.allow_plain;
  options.patience = std::min(options.patience, given.timeout / 4);
  if (!given.is_traced) return options;
  options.trace = [name = "client " + std::to_string(given.id) + ": "](const std::string& line) {
    examples::log_line(name + line);
  };
  return options;
}

synod::ClientRequestOptions within(synod::Duration timeout) {
  synod::ClientRequestOptions options;
  options.timeout = timeout;
  return options;
}

}  // namespace

struct Connection::Client : synod::Client<Chat> {
  using synod::Client<Chat>::Client;
};

Connection::Connection(asio::io_context& io, const ConnectionOptions& options)
    : client_(std::make_unique<Client>(io, client_options(options))) {}

Connection::~Connection() = default;

void Connection::put(const std::string& message, synod::Duration timeout,
                     std::function<void(absl::StatusOr<std::uint64_t>)> done) {
  client_->async_append(Put{message}, within(timeout), std::move(done));
}

void Connection::get(synod::Duration timeout, std::function<void(absl::StatusOr<Messages>)> done) {
  client_->async_ask(Get{}, within(timeout), std::move(done));
}

bool is_listening(const Address& address, synod::Duration patience) {
  asio::io_context io(1);
  synod::Destinations destinations({address.text()});
  // Each attempt waits only briefly for a lookup, and the next one takes its late answer.
  const auto end = std::chrono::steady_clock::now() + patience;
  while (!destinations.wait_for_current().ok() && std::chrono::steady_clock::now() < end) {
    std::this_thread::sleep_for(10 * synod::Destinations::kPause);
    destinations.rewind();
  }
  std::list<asio::ip::tcp::socket> sockets;
  bool is_connected = false;
  do {
    const auto next = destinations.wait_for_current();
    if (!next.ok() || synod::open_socket(sockets.emplace_back(io), next->protocol())) continue;
    sockets.back().async_connect(*next, [&](const asio::error_code& failed) {
      is_connected = is_connected || !failed;
      if (is_connected) io.stop();
    });
  } while (!destinations.pass());
  io.run_for(patience);
  return is_connected;
}

}  // namespace chat
