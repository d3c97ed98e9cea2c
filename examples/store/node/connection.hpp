// Moves bytes between a client's socket and its conversation, through TLS if the port has it.
#pragma once

#include <array>
#include <memory>

#include <asio/ip/tcp.hpp>
#include <asio/steady_timer.hpp>
#include <synod/admin_port.hpp>
#include <synod/tls_session.hpp>

#include "store/server/conversation.hpp"

namespace store {

class Connection final : public Link, public std::enable_shared_from_this<Connection> {
 public:
  // `tls` may be null. With `allow_plain`, the first byte decides whether the connection uses it.
  Connection(Server& server, asio::ip::tcp::socket socket, std::unique_ptr<synod::TlsSession> tls,
             bool allow_plain, synod::AdminPort& admin);
  // From now on, the connection owns itself until its client is dropped.
  void start();

  void update() override;
  void update_soon() override;
  void set_alarm(std::int64_t milliseconds) override;

 private:
  [[nodiscard]] Client& client() { return conversation_->client(); }
  void check_certificate();
  void read();
  void decrypt(std::span<const std::byte> encrypted);
  void hand_over();
  [[nodiscard]] ByteQueue& next_output();
  void write();
  void linger();
  void close();

  Server& server_;
  synod::AdminPort& admin_;
  asio::ip::tcp::socket socket_;
  asio::steady_timer timer_;
  std::unique_ptr<synod::TlsSession> tls_;
  bool may_be_plain_;  // Until the first byte.
  std::shared_ptr<Conversation> conversation_;
  std::shared_ptr<Connection> self_;
  ByteQueue encrypted_;
  bool is_reading_ = false;
  bool is_writing_ = false;
  bool is_update_posted_ = false;
  bool is_lingering_ = false;
  bool has_tls_ended_ = false;
  std::array<char, 16u << 10> buffer_;
};

}  // namespace store
