#include "client/client_gate.hpp"

#include <algorithm>
#include <utility>

#include "host/crowded_host.hpp"

namespace synod::client_detail {

std::string ClientGate::mistake() const {
  if (options_.tls != nullptr) {
    const CertificateName& name = options_.tls->name();
    if (name.node != NodeId() && name.cluster == service_.name()) return {};
    return "ClientPortOptions::tls must name a node of this cluster, but names " + describe(name);
  }
  if (options_.users.has_value())
    return "ClientPortOptions::users needs TLS for the clients: set ClientPortOptions::tls, and "
           "not allow_plain";
  if (options_.allow_plain || !service_.uses_tls()) return {};
  return "the node uses TLS, but its port for clients does not: set ClientPortOptions::tls, or "
         "ClientPortOptions::allow_plain";
}

void ClientGate::admit(Socket socket, Admitted admitted) {
  auto stream = std::make_shared<Stream>(std::move(socket));
  if (const std::string why = mistake(); !why.empty())
    return service_.on_refused(RefusalReason::kStranger, why);
  if (options_.tls == nullptr) return admitted(std::move(stream));
  make_room();
  handshakes_.push_back({stream, stream->address(false), Timer::clock_type::now()});
  auto done = [this, handshake = handshakes_.back(),
               admitted = std::move(admitted)](const asio::error_code& error) mutable {
    if (std::erase(handshakes_, handshake) == 0) return;
    const auto refused = error ? handshake.stream->refusal() : check_user(*handshake.stream);
    if (!error && !refused.has_value()) return admitted(handshake.stream);
    handshake.stream->close();
    if (!refused.has_value()) return;
    service_.on_refused(refused->reason,
                        "no connection with a client at " + handshake.host + ": " + refused->text);
  };
  stream->secure(options_.tls->begin(TlsRole::kAcceptsUser), kClientTlsBufferBytes,
                 std::move(done));
}

void ClientGate::make_room() {
  if (handshakes_.size() < std::clamp<std::size_t>(options_.clients_max / 4, 8, 256)) return;
  const bool is_late =
      Timer::clock_type::now() - handshakes_.front().began > std::chrono::seconds(5);
  const auto dropped = is_late ? handshakes_.begin()
                               : tcp_detail::oldest_of_crowded_host(handshakes_, &Handshake::host);
  dropped->stream->close();
  handshakes_.erase(dropped);
}

std::optional<RefusedConnection> ClientGate::check_user(const Stream& stream) const {
  const CertificateName& name = stream.tls()->peer();
  if (!options_.users.has_value() || options_.users->contains(name.user)) return std::nullopt;
  return RefusedConnection{RefusalReason::kWrongName,
                           describe(name) + " is not in this node's list of users"};
}

absl::Status ClientGate::authorize(const Stream& stream, const Request& request) const {
  std::string why;
  if (stream.tls() == nullptr) {
    why = mistake();  // The client may have connected before the node started with TLS.
  } else if (options_.users.has_value()) {
    const CertificateName& name = stream.tls()->peer();
    const bool writes = !std::holds_alternative<AskRequest>(request.what);
    if (writes && options_.users->at(name.user) == Access::kRead)
      why = describe(name) + " may only read";
  }
  if (why.empty()) return absl::OkStatus();
  // Another node may have taken an earlier copy of an append. After kInvalid the client asks there.
  const auto* const append = std::get_if<AppendMessage>(&request.what);
  const Fate fate = append != nullptr ? append->entry.fate_if_refused() : Fate::kDidNotHappen;
  const auto kind =
      fate == Fate::kUnknown ? AppendErrorKind::kInvalid : AppendErrorKind::kUnacceptable;
  return to_status({.kind = kind, .fate = fate, .detail = std::move(why)});
}

void ClientGate::close() {
  for (const Handshake& each : std::exchange(handshakes_, {})) each.stream->close();
}

}  // namespace synod::client_detail
