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
  if (options_.users.has_value()) return "ClientPortOptions::users needs ClientPortOptions::tls";
  if (options_.allow_plain || !service_.uses_tls()) return {};
  return "the node uses TLS, but its port for clients does not: set ClientPortOptions::tls, or "
         "ClientPortOptions::allow_plain";
}

void ClientGate::admit(Socket socket, Admitted admitted) {
  auto stream = std::make_shared<Stream>(std::move(socket));
  if (const std::string why = mistake(); !why.empty())
    return service_.on_refused(RefusalReason::kStranger, why);
  if (options_.tls == nullptr) return admitted(std::move(stream));
  if (handshakes_.size() >= std::clamp<std::size_t>(options_.clients_max / 4, 8, 256)) {
    const auto dropped = tcp_detail::oldest_of_crowded_host(handshakes_, &Handshake::host);
    dropped->stream->close();
    handshakes_.erase(dropped);
  }
  const std::string address = stream->address(false);
  handshakes_.push_back({stream, address});
  auto done = [this, stream, address,
               admitted = std::move(admitted)](const asio::error_code& error) mutable {
    if (std::erase(handshakes_, Handshake{stream, address}) == 0) return;
    if (!error) return admitted(stream);
    stream->close();
    if (const auto refused = stream->refusal()) {
      service_.on_refused(refused->reason,
                          "no connection with a client at " + address + ": " + refused->text);
    }
  };
  stream->secure(options_.tls->begin(TlsRole::kAcceptsUser), kClientTlsBufferBytes,
                 std::move(done));
}

absl::Status ClientGate::authorize(const Stream& stream, const Request& request) const {
  std::string why;
  if (stream.tls() == nullptr) {
    why = mistake();  // The client may have connected before the node started with TLS.
  } else if (options_.users.has_value()) {
    const CertificateName& name = stream.tls()->peer();
    const auto found = options_.users->find(name.user);
    if (found == options_.users->end()) {
      why = describe(name) + " is not in this node's list of users";
    } else if (found->second == Access::kRead &&
               !std::holds_alternative<AskRequest>(request.what)) {
      why = describe(name) + " may only read";
    }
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
