#include "client/client_gate.hpp"

#include <algorithm>
#include <utility>

#include <asio/read.hpp>

#include <synod/checksum.hpp>

#include "client/client_router.hpp"
#include "client/locked_tls_session.hpp"
#include "host/shared/crowded_host.hpp"

namespace synod::client_detail {
namespace {

const std::string kNoLogin = "it has no certificate, and sent no valid login";

bool has_passwords(const Users& users) {
  return std::ranges::any_of(users,
                             [](const auto& user) { return !user.second.password_hashes.empty(); });
}

// The text omits the wrong hash, which may be a password.
std::string mistake_in(const Users& users) {
  for (const auto& [name, user] : users) {
    if (name.empty()) return "ClientPortOptions::users contains an empty name";
    for (const std::string& hash : user.password_hashes) {
      if (hash.size() == 64 && hash.find_first_not_of("0123456789abcdef") == hash.npos) continue;
      return "a password hash of user \"" + name +
             "\" is malformed: use the 64 digits that `synod password` prints";
    }
  }
  return {};
}

}  // namespace

ClientGate::ClientGate(const ClientPortOptions& options, ClientService& service)
    : options_(options),
      service_(service),
      users_mistake_(options.users.has_value() ? mistake_in(*options.users) : ""),
      first_users_(std::make_shared<const Users>(options.users.value_or(Users()))) {}

std::shared_ptr<const Users> ClientGate::users() const {
  return options_.users.has_value() && options_.current_users ? options_.current_users()
                                                              : first_users_;
}

std::string ClientGate::mistake() const {
  if (options_.tls != nullptr) {
    const CertificateName& name = options_.tls->name();
    if (name.node != NodeId() && name.cluster == service_.name()) return users_mistake_;
    return "ClientPortOptions::tls must name a node of this cluster, but names " + describe(name);
  }
  if (options_.users.has_value())
    return "ClientPortOptions::users needs TLS for the clients: set ClientPortOptions::tls";
  if (options_.allow_plain || !service_.uses_tls()) return {};
  return "the node uses TLS, but its client port does not: set ClientPortOptions::tls, or "
         "ClientPortOptions::allow_plain";
}

bool ClientGate::allows_plain(const PortProtocol* protocol) const {
  return protocol != nullptr ? options_.http.allow_plain.value_or(options_.allow_plain)
                             : options_.allow_plain;
}

Callers ClientGate::callers(const PortProtocol* protocol) const {
  return options_.tls != nullptr || allows_plain(protocol) ? Callers::kAnyone : Callers::kOwner;
}

void ClientGate::on_other_user(const std::string& why) {
  service_.on_refused(RefusalReason::kStranger, "no connection with a client: " + why);
}

std::optional<Access> ClientGate::access_of(const std::string& user) const {
  if (user == kOperator) return Access::kAdmin;
  // Only a caller without TLS has no name.
  if (user.empty() || !options_.users.has_value()) return Access::kReadWrite;
  const std::shared_ptr<const Users> listed = users();
  const auto found = listed->find(user);
  return found == listed->end() ? std::nullopt : std::optional(found->second.access);
}

void ClientGate::admit(Socket socket, const PortProtocol* protocol, Admitted admitted) {
  auto stream = std::make_shared<Stream>(std::move(socket));
  if (const std::string why = mistake(); !why.empty())
    return service_.on_refused(RefusalReason::kStranger, why);
  if (options_.tls == nullptr) return admitted(std::move(stream), "", {});
  const CallerPtr caller = begin_handshake(stream, protocol, std::move(admitted));
  if (!allows_plain(protocol)) return secure(caller);
  stream->await_first_byte([this, caller](const asio::error_code& error) {
    proceed(caller, error, &ClientGate::on_first_byte);
  });
}

void ClientGate::turn_away(const std::shared_ptr<Stream>& stream, const PortProtocol* protocol,
                           Bytes last_words, std::shared_ptr<void> keeper) {
  hang_up(begin_handshake(stream, protocol, [keeper = std::move(keeper)](const auto&...) {}),
          std::move(last_words));
}

ClientGate::CallerPtr ClientGate::begin_handshake(const std::shared_ptr<Stream>& stream,
                                                  const PortProtocol* protocol, Admitted admitted) {
  make_room();
  const auto deadline = std::make_shared<Timer>(stream->get_executor(), options_.login_timeout);
  handshakes_.push_back({stream, stream->address(false), Timer::clock_type::now(), deadline});
  auto caller = std::make_shared<Caller>(Caller{handshakes_.back(), protocol, std::move(admitted)});
  deadline->async_wait([this, caller](const asio::error_code&) {
    if (!forget(caller->handshake)) return;
    report(*caller, {RefusalReason::kStranger,
                     "it did not prove its name within ClientPortOptions::login_timeout"});
    caller->handshake.stream->close();
  });
  return caller;
}

void ClientGate::on_first_byte(const CallerPtr& caller) {
  caller->handshake.stream->begins_tls() ? secure(caller) : let_in(caller, "");
}

void ClientGate::secure(const CallerPtr& caller) {
  caller->handshake.stream->secure(
      std::make_unique<LockedTlsSession>(options_.tls->begin(TlsRole::kAcceptsUser)),
      kClientTlsBufferBytes, [this, caller](const asio::error_code& error) {
        proceed(caller, error, &ClientGate::on_secured);
      });
}

void ClientGate::make_room() {
  if (handshakes_.size() < std::clamp<std::size_t>(options_.clients_max / 4, 8, 256)) return;
  const bool is_late =
      Timer::clock_type::now() - handshakes_.front().began > std::chrono::seconds(5);
  const auto dropped = is_late ? handshakes_.begin()
                               : tcp_detail::oldest_of_crowded_host(handshakes_, &Handshake::host);
  drop(*dropped);
}

void ClientGate::read(const CallerPtr& caller, std::size_t bytes, Step next) {
  const std::size_t filled = caller->input.size();
  caller->input.resize(filled + bytes);
  asio::async_read(*caller->handshake.stream, asio::buffer(caller->input) + filled,
                   [this, caller, next](const asio::error_code& error, std::size_t) {
                     proceed(caller, error, next);
                   });
}

void ClientGate::proceed(const CallerPtr& caller, const asio::error_code& error, Step next) {
  if (!std::ranges::contains(handshakes_, caller->handshake)) return;
  if (error) {
    if (const auto refused = caller->handshake.stream->refusal()) report(*caller, *refused);
    drop(caller->handshake);
  } else if (next != nullptr) {
    (this->*next)(caller);
  }
}

void ClientGate::on_secured(const CallerPtr& caller) {
  if (caller->handshake.stream->tls()->is_for_admin()) return on_administrator(caller);
  const CertificateName& name = caller->handshake.stream->tls()->peer();
  if (name.user.empty()) {
    if (caller->protocol != nullptr) return on_introduction(caller);
    if (has_passwords(*users())) return read(caller, kFrameHeadBytes, &ClientGate::on_login_head);
    return deny(
        caller,
        {RefusalReason::kNoCertificate, "it has no certificate: make one with `synod cert`"},
        "this node accepts no passwords: use a certificate");
  }
  if (access_of(name.user).has_value()) return let_in(caller, name.user);
  const std::string why = describe(name) + " is not in this node's list of users";
  deny(caller, {RefusalReason::kWrongName, why}, why);
}

void ClientGate::on_administrator(const CallerPtr& caller) {
  const std::string user = caller->handshake.stream->tls()->peer().user;
  if (const std::string why = why_no_administrator(user); !why.empty()) {
    report(*caller,
           {user.empty() ? RefusalReason::kNoCertificate : RefusalReason::kWrongName, why});
    const std::string line = "failed " + why + '\n';
    const auto bytes = std::as_bytes(std::span(line));
    return hang_up(caller, {bytes.begin(), bytes.end()});
  }
  forget(caller->handshake);
  // The user may lose the right while the connection is open.
  administrators_.admit(caller->handshake.stream, [this, user](const std::string& line, auto done) {
    const std::string why = why_no_administrator(user);
    why.empty() ? service_.administer(user, line, std::move(done)) : done("failed " + why);
  });
}

std::string ClientGate::why_no_administrator(const std::string& user) const {
  if (user.empty()) return "administration needs a certificate: make one with `synod cert`";
  if (access_of(user) == Access::kAdmin) return {};
  return describe(CertificateName{service_.name(), {}, user}) +
         " may not administer: give them the right `admin` in this node's list of users";
}

void ClientGate::on_login_head(const CallerPtr& caller) {
  const std::size_t bytes = decode_head(caller->input).bytes;
  if (bytes == 0 || bytes > kLoginBytesMax)
    return deny(caller, {RefusalReason::kNoCertificate, kNoLogin}, kNoLogin);
  read(caller, bytes, &ClientGate::on_login);
}

void ClientGate::on_login(const CallerPtr& caller) {
  const auto body = std::span<const std::byte>(caller->input).subspan(kFrameHeadBytes);
  Login login;
  if (crc32c(body) != decode_head(caller->input).checksum || !decode(body, login))
    return deny(caller, {RefusalReason::kNoCertificate, kNoLogin}, kNoLogin);
  check_login(caller, login);
}

void ClientGate::on_introduction(const CallerPtr& caller) {
  const std::size_t filled = caller->input.size();
  if (filled >= kIntroductionBytesMax || caller->protocol->is_introduced(caller->input)) {
    const std::optional<Login> login = caller->protocol->login_in(caller->input);
    if (login.has_value()) return check_login(caller, *login);
    if (caller->protocol->precedes_login(caller->input))
      return hang_up(caller, caller->protocol->denial(caller->input, kNoLogin));
    return deny(caller, {RefusalReason::kNoCertificate, kNoLogin}, kNoLogin);
  }
  caller->input.resize(std::min(filled + kReadBytes, kIntroductionBytesMax));
  caller->handshake.stream->async_read_some(
      asio::buffer(caller->input) + filled,
      [this, caller, filled](const asio::error_code& error, std::size_t bytes) {
        caller->input.resize(filled + bytes);
        proceed(caller, error, &ClientGate::on_introduction);
      });
}

void ClientGate::check_login(const CallerPtr& caller, const Login& login) {
  if (options_.tls->accepts(*users(), login.user, login.password))
    return let_in(caller, login.user);
  deny(caller, wrong_password(login), "the user name or the password is wrong");
}

bool ClientGate::accepts(const Stream& stream, const Login& login) {
  if (options_.tls->accepts(*users(), login.user, login.password)) return true;
  const RefusedConnection why = wrong_password(login);
  service_.on_refused(why.reason,
                      "no request of a client at " + stream.address(false) + ": " + why.text);
  return false;
}

// An unknown name may be a password in the wrong field, so the log omits it.
RefusedConnection ClientGate::wrong_password(const Login& login) const {
  const std::string whom = users()->contains(login.user)
                               ? describe(CertificateName{service_.name(), {}, login.user})
                               : "a user who is not listed";
  return {RefusalReason::kWrongName, "it sent a wrong password for " + whom};
}

void ClientGate::let_in(const CallerPtr& caller, const std::string& user) {
  forget(caller->handshake);
  caller->admitted(caller->handshake.stream, user, std::move(caller->input));
}

void ClientGate::deny(const CallerPtr& caller, const RefusedConnection& why, std::string answer) {
  report(*caller, why);
  if (caller->protocol != nullptr)
    return hang_up(caller, caller->protocol->denial(caller->input, answer));
  const AppendError error{.kind = AppendErrorKind::kUnacceptable,
                          .fate = Fate::kDidNotHappen,
                          .detail = std::move(answer)};
  hang_up(caller, frame_of(Answer{kDenialNumber, {}, error, {}}));
}

void ClientGate::hang_up(const CallerPtr& caller, Bytes last_words) {
  caller->is_denied = true;
  iovec all = {last_words.data(), last_words.size()};
  (void)caller->handshake.stream->write_now({&all, 1});
  if (caller->protocol != nullptr) caller->handshake.stream->notify_close();
  caller->handshake.stream->finish_writing();
  // To close a socket with unread requests resets the connection, which can destroy the answer. So
  // the caller hangs up first. One that sends much stays unread until its deadline.
  read(caller, kLoginBytesMax, nullptr);
}

void ClientGate::report(const Caller& caller, const RefusedConnection& why) {
  if (caller.is_denied) return;  // Each connection counts once.
  service_.on_refused(why.reason,
                      "no connection with a client at " + caller.handshake.host + ": " + why.text);
}

bool ClientGate::forget(const Handshake& handshake) {
  handshake.deadline->cancel();
  return std::erase(handshakes_, handshake) > 0;
}

void ClientGate::drop(Handshake handshake) {
  forget(handshake);
  handshake.stream->close();
}

absl::Status ClientGate::authorize(const std::string& user, const Request& request) const {
  std::string why;
  if (options_.tls == nullptr) {
    why = mistake();  // The client may have connected before the node started with TLS.
  } else if (options_.users.has_value()) {
    const bool writes = !request.only_reads();
    const std::optional<Access> access = access_of(user);
    const bool is_gone = !access.has_value();
    if (is_gone || (writes && access == Access::kRead)) {
      why = describe(CertificateName{service_.name(), {}, user}) +
            (is_gone ? " is no longer in this node's list of users" : " may only read");
    }
  }
  if (why.empty()) return absl::OkStatus();
  // Another node may have taken an earlier copy of an append. After kInvalid the client asks there.
  const Fate fate = fate_if_refused(request);
  const auto kind =
      fate == Fate::kUnknown ? AppendErrorKind::kInvalid : AppendErrorKind::kUnacceptable;
  return to_status({.kind = kind, .fate = fate, .detail = std::move(why)});
}

FollowRight ClientGate::follow_right(const std::string& user) const {
  if (user == kOperator || std::ranges::contains(options_.followers, user))
    return FollowRight::kGranted;
  if (!options_.followers.empty()) return FollowRight::kDenied;
  // Without TLS, there are no users to tell apart.
  return options_.tls == nullptr ? FollowRight::kGranted : FollowRight::kUnlessUsersAreToldApart;
}

void ClientGate::close() {
  administrators_.close();
  while (!handshakes_.empty()) drop(handshakes_.front());
}

}  // namespace synod::client_detail
