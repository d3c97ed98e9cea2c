// Accepts clients.
#pragma once

#include <asio/ip/tcp.hpp>
#include <synod/admin_port.hpp>
#include <synod/listener.hpp>
#include <synod/tls.hpp>

#include "store/server/server.hpp"

namespace store {

class Port {
 public:
  // `tls` may be null. With `allow_plain`, the port serves anyone without TLS too.
  Port(const asio::any_io_executor& executor, Server& server, std::shared_ptr<synod::Tls> tls,
       bool allow_plain, synod::AdminPort& admin)
      : server_(server),
        admin_(admin),
        tls_(std::move(tls)),
        allow_plain_(allow_plain),
        listener_(executor, tls_ != nullptr || allow_plain ? synod::Callers::kAnyone
                                                           : synod::Callers::kOwner) {}

  // Returns the address, with the port that the system chose if it was 0.
  [[nodiscard]] absl::StatusOr<std::string> open(const std::string& address);
  void stop_accepting() { listener_.close(); }
  // Also closes all connections.
  void close();

 private:
  void welcome(asio::ip::tcp::socket socket);

  Server& server_;
  synod::AdminPort& admin_;
  std::shared_ptr<synod::Tls> tls_;
  bool allow_plain_;
  bool has_refused_ = false;
  synod::TcpListener listener_;
};

}  // namespace store
