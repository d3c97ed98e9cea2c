// Decides which clients a port serves, and what each of them may do.
#pragma once

#include <deque>
#include <memory>
#include <optional>
#include <string>

#include <synod/client_port.hpp>
#include <synod/listener.hpp>

#include "client/admin/admin_talks.hpp"
#include "client/client_link.hpp"
#include "client/port_protocol.hpp"
#include "requests/client_messages.hpp"

namespace synod::client_detail {

// A handshake lasts until the caller has proved a user's name. Handshakes have limits of their own,
// so strangers cannot displace users.
class ClientGate {
 public:
  // `user` is empty without TLS. `early` are the bytes of another protocol that the gate has read.
  using Admitted = absl::AnyInvocable<void(std::shared_ptr<Stream>, std::string user, Bytes early)>;

  ClientGate(const ClientPortOptions& options, ClientService& service);

  // Why the port must serve no client with these options; empty if it may. On any thread.
  [[nodiscard]] std::string mistake() const;
  // Whom the port's listener for `protocol` must pass on to admit().
  [[nodiscard]] Callers callers(const PortProtocol* protocol) const;
  // Reports a caller whom Callers::kOwner excludes.
  void on_other_user(const std::string& why);
  // Calls `admitted`, perhaps at once, or drops it. It must keep the gate alive. `protocol` is null
  // for Synod's own.
  void admit(Socket socket, const PortProtocol* protocol, Admitted admitted);
  // Sends a caller whom it has admitted these last bytes. `keeper` must keep the gate alive.
  void turn_away(const std::shared_ptr<Stream>& stream, const PortProtocol* protocol,
                 Bytes last_words, std::shared_ptr<void> keeper);
  // For a further login on a connection that was admitted with a password. It reports a wrong one.
  [[nodiscard]] bool accepts(const Stream& stream, const Login& login);
  // An error if the admitted `user` may not make this request. serve() checks the right to follow.
  [[nodiscard]] absl::Status authorize(const std::string& user, const Request& request) const;
  [[nodiscard]] FollowRight follow_right(const std::string& user) const;
  // Empty if the caller whose certificate names `user` may administer.
  [[nodiscard]] std::string why_no_administrator(const std::string& user) const;
  void close();

 private:
  struct Handshake {
    std::shared_ptr<Stream> stream;
    std::string host;
    Timer::time_point began;
    std::shared_ptr<Timer> deadline;
    friend bool operator==(const Handshake&, const Handshake&) = default;
  };
  // Only handlers own it, because `admitted` owns the gate.
  struct Caller {
    Handshake handshake;
    const PortProtocol* protocol;
    Admitted admitted;
    Bytes input = {};
    bool is_denied = false;
  };
  using CallerPtr = std::shared_ptr<Caller>;
  using Step = void (ClientGate::*)(const CallerPtr&);

  // Empty if the options name none.
  [[nodiscard]] std::shared_ptr<const Users> users() const;
  [[nodiscard]] bool allows_plain(const PortProtocol* protocol) const;
  // What `user` may do; empty if the port does not serve them.
  [[nodiscard]] std::optional<Access> access_of(const std::string& user) const;
  [[nodiscard]] CallerPtr begin_handshake(const std::shared_ptr<Stream>& stream,
                                          const PortProtocol* protocol, Admitted admitted);
  void make_room();
  // Adds `bytes` to the caller's input, and then takes the next step, if there is one.
  void read(const CallerPtr& caller, std::size_t bytes, Step next);
  void proceed(const CallerPtr& caller, const asio::error_code& error, Step next);
  void on_first_byte(const CallerPtr& caller);
  void secure(const CallerPtr& caller);
  void on_secured(const CallerPtr& caller);
  void on_administrator(const CallerPtr& caller);
  void on_login_head(const CallerPtr& caller);
  void on_login(const CallerPtr& caller);
  // Reads until the caller of another protocol has said who it is.
  void on_introduction(const CallerPtr& caller);
  void check_login(const CallerPtr& caller, const Login& login);
  [[nodiscard]] RefusedConnection wrong_password(const Login& login) const;
  void let_in(const CallerPtr& caller, const std::string& user);
  // Reports `why` to the operator, and sends `answer` to the caller.
  void deny(const CallerPtr& caller, const RefusedConnection& why, std::string answer);
  void hang_up(const CallerPtr& caller, Bytes last_words);
  void report(const Caller& caller, const RefusedConnection& why);
  // False if the handshake had already ended.
  bool forget(const Handshake& handshake);
  void drop(Handshake handshake);

  const ClientPortOptions& options_;
  ClientService& service_;
  const std::string users_mistake_;
  const std::shared_ptr<const Users> first_users_;
  std::deque<Handshake> handshakes_;  // The oldest first.
  AdminTalks administrators_;
};

}  // namespace synod::client_detail
