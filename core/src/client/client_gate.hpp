// Decides which clients a port serves, and what each of them may do.
#pragma once

#include <deque>
#include <memory>
#include <string>

#include <synod/client_port.hpp>

#include "client/client_link.hpp"
#include "requests/client_messages.hpp"

namespace synod::client_detail {

// Handshakes have a limit of their own, so callers without a certificate cannot displace users.
class ClientGate {
 public:
  using Admitted = absl::AnyInvocable<void(std::shared_ptr<Stream>)>;

  ClientGate(const ClientPortOptions& options, ClientService& service)
      : options_(options), service_(service) {}

  // Why the port must serve no client with these options; empty if it may. On any thread.
  [[nodiscard]] std::string mistake() const;
  // Calls `admitted`, perhaps at once, or drops it. It must keep the gate alive.
  void admit(Socket socket, Admitted admitted);
  // An error if the user at `stream` may not make this request.
  [[nodiscard]] absl::Status authorize(const Stream& stream, const Request& request) const;
  void close();

 private:
  struct Handshake {
    std::shared_ptr<Stream> stream;
    std::string host;
    Timer::time_point began;
    friend bool operator==(const Handshake&, const Handshake&) = default;
  };

  void make_room();
  [[nodiscard]] std::optional<RefusedConnection> check_user(const Stream& stream) const;

  const ClientPortOptions& options_;
  ClientService& service_;
  std::deque<Handshake> handshakes_;  // The oldest first.
};

}  // namespace synod::client_detail
