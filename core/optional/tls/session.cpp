#include "tls/session.hpp"

#include <algorithm>
#include <utility>

#include <openssl/err.h>

#include <synod/detail/check.hpp>

namespace synod::tls_detail {
namespace {

// AES-GCM may protect about 2^24 records with one key (RFC 8446, section 5.5). A write has a few.
constexpr std::uint64_t kWritesPerKey = 1u << 16;
// OpenSSL replies to each request for a new key, but the replies leave only with the next write.
constexpr std::size_t kUnsentRepliesBytesMax = 4096;

// The error selects the alert that the peer gets.
int verify_error_of(const Verified& peer) {
  const RefusalReason reason = peer.refusal->reason;
  if (reason == RefusalReason::kExpiredCertificate) return X509_V_ERR_CERT_HAS_EXPIRED;
  if (reason == RefusalReason::kWrongName) return X509_V_ERR_CERT_REJECTED;
  return peer.lacks_trust ? X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT : X509_V_ERR_INVALID_PURPOSE;
}

struct KnownFailure {
  int code;
  RefusalReason reason;
  const char* what;
  const char* remedy;
};
constexpr KnownFailure kKnownFailures[] = {
    {SSL_R_PEER_DID_NOT_RETURN_A_CERTIFICATE, RefusalReason::kNoCertificate,
     "it has no certificate", "make one with `synod cert`"},
    {SSL_R_SSLV3_ALERT_CERTIFICATE_EXPIRED, RefusalReason::kByPeer,
     "it rejects this side's certificate as expired or not yet valid",
     "renew the certificate or its authority, or correct the clocks"},
    {SSL_R_TLSV1_ALERT_UNKNOWN_CA, RefusalReason::kByPeer,
     "it does not trust this side's authority",
     "use the same authority everywhere, and put intermediates after the certificate in its file"},
    {SSL_R_SSLV3_ALERT_BAD_CERTIFICATE, RefusalReason::kByPeer,
     "it refuses the name in this side's certificate",
     "check the cluster and the port. Only a cluster's file gives a certificate host names"},
    {SSL_R_SSLV3_ALERT_UNSUPPORTED_CERTIFICATE, RefusalReason::kByPeer,
     "it finds this side's certificate unfit, for instance by its key or its uses",
     "its log has the reason"},
    {SSL_R_TLSV13_ALERT_CERTIFICATE_REQUIRED, RefusalReason::kByPeer, "it demands a certificate",
     "a password works only at the client port"},
    {SSL_R_TLSV1_ALERT_PROTOCOL_VERSION, RefusalReason::kStranger, "it refuses TLS 1.3",
     "check the address, and any proxy before it"},
    {SSL_R_UNSUPPORTED_PROTOCOL, RefusalReason::kStranger, "it offers only versions before TLS 1.3",
     "allow TLS 1.3 there"},
    {SSL_R_HTTP_REQUEST, RefusalReason::kStranger, "it sends HTTP, not TLS 1.3",
     "point probes and browsers at the monitor"},
    {SSL_R_WRONG_VERSION_NUMBER, RefusalReason::kStranger,
     "it does not complete a TLS 1.3 handshake", "configure TLS on both sides"},
    {SSL_R_EXCESSIVE_MESSAGE_SIZE, RefusalReason::kStranger, "its handshake is too long",
     "keep its file of certificates below 16 KiB"},
};

RefusedConnection take_refusal(TlsSession::Phase phase) {
  const int code = ERR_GET_REASON(ERR_peek_error());
  const bool is_of_tls = ERR_GET_LIB(ERR_peek_error()) == ERR_LIB_SSL;
  const std::string said = " (" + take_error() + ")";
  const bool is_open = phase == TlsSession::Phase::kOpen;
  const bool is_alert =
      is_of_tls && code >= SSL_AD_REASON_OFFSET && code < SSL_AD_REASON_OFFSET + 256;
  // A caller's handshake is over before the other side has checked its certificate.
  const auto* const known = std::ranges::find(kKnownFailures, code, &KnownFailure::code);
  if (is_of_tls && known != std::end(kKnownFailures) && (is_alert || !is_open))
    return {known->reason, known->what + said + ": " + known->remedy};
  if (is_alert) return {RefusalReason::kByPeer, "it has ended TLS" + said + ": read its log"};
  if (is_open) return {RefusalReason::kStranger, "TLS failed" + said + ": check the network"};
  return {RefusalReason::kStranger, "it does not complete a TLS 1.3 handshake" + said +
                                        ": check that it uses TLS, and its settings"};
}

// A caller asks for administration with this protocol name (ALPN), which follows its length.
constexpr unsigned char kAdminProtocol[] = "\x0bsynod-admin";
constexpr unsigned kAdminProtocolBytes = sizeof(kAdminProtocol) - 1;

bool is_dialler(TlsRole role) {
  return role == TlsRole::kDialsNode || role == TlsRole::kDialsAdmin;
}

}  // namespace

Owned<SSL_CTX> OpenSslSession::make_context() {
  Owned<SSL_CTX> owned(SSL_CTX_new(TLS_method()));
  SSL_CTX* const context = owned.get();
  if (context == nullptr || SSL_CTX_set_min_proto_version(context, TLS1_3_VERSION) != 1)
    return nullptr;
  SSL_CTX_set_verify(context, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, nullptr);
  SSL_CTX_set_cert_verify_callback(context, on_certificate, nullptr);
  SSL_CTX_set_alpn_select_cb(context, on_protocols, nullptr);
  SSL_CTX_set_max_cert_list(context, 16 << 10);
  // A resumed session would skip the check of the certificate.
  SSL_CTX_set_session_cache_mode(context, SSL_SESS_CACHE_OFF);
  SSL_CTX_set_options(context, SSL_OP_NO_TICKET);
  SSL_CTX_set_num_tickets(context, 0);
  SSL_CTX_set_mode(context, SSL_MODE_NO_AUTO_CHAIN);
  return owned;
}

OpenSslSession::OpenSslSession(std::shared_ptr<RenewedCredentials> source, TlsRole role)
    : source_(std::move(source)),
      role_(role),
      credentials_(source_->current()),
      ssl_(SSL_new(credentials_->context.get())) {
  BIO* const input = input_.make_bio();
  BIO* const output = output_.make_bio();
  SYNOD_CHECK(ssl_ != nullptr && input != nullptr && output != nullptr, "out of memory");
  SSL_set_bio(ssl_.get(), input, output);
  SSL_set_app_data(ssl_.get(), this);
  if (role == TlsRole::kAcceptsUser) SSL_set_verify(ssl_.get(), SSL_VERIFY_PEER, nullptr);
  if (role == TlsRole::kDialsAdmin)
    SSL_set_alpn_protos(ssl_.get(), kAdminProtocol, kAdminProtocolBytes);
  is_dialler(role) ? SSL_set_connect_state(ssl_.get()) : SSL_set_accept_state(ssl_.get());
}

int OpenSslSession::on_protocols(SSL* ssl, const unsigned char** chosen,
                                 unsigned char* chosen_bytes, const unsigned char* offer,
                                 unsigned offer_bytes, void* /*unused*/) {
  const auto& self = *static_cast<OpenSslSession*>(SSL_get_app_data(ssl));
  const bool asks = std::ranges::equal(std::span(offer, offer_bytes),
                                       std::span(kAdminProtocol, kAdminProtocolBytes));
  if (!asks || self.role_ != TlsRole::kAcceptsUser) return SSL_TLSEXT_ERR_NOACK;
  *chosen = kAdminProtocol + 1;
  *chosen_bytes = kAdminProtocol[0];
  return SSL_TLSEXT_ERR_OK;
}

bool OpenSslSession::is_for_admin() const {
  const unsigned char* protocol = nullptr;
  unsigned bytes = 0;
  SSL_get0_alpn_selected(ssl_.get(), &protocol, &bytes);
  return bytes > 0;
}

int OpenSslSession::on_certificate(X509_STORE_CTX* offer, void* /*unused*/) {
  auto* const ssl =
      static_cast<SSL*>(X509_STORE_CTX_get_ex_data(offer, SSL_get_ex_data_X509_STORE_CTX_idx()));
  auto& self = *static_cast<OpenSslSession*>(SSL_get_app_data(ssl));
  self.peer_ =
      self.verify_peer(X509_STORE_CTX_get0_cert(offer), X509_STORE_CTX_get0_untrusted(offer));
  self.refusal_ = self.peer_.refusal;
  if (!self.refusal_.has_value()) return 1;
  X509_STORE_CTX_set_error(offer, verify_error_of(self.peer_));
  return 0;
}

Verified OpenSslSession::verify_peer(X509* certificate, Chain* intermediates) const {
  Verified peer =
      verify(SSL_CTX_get_cert_store(credentials_->context.get()), certificate, intermediates,
             is_dialler(role_) ? X509_PURPOSE_SSL_SERVER : X509_PURPOSE_SSL_CLIENT);
  if (peer.refusal.has_value()) return peer;
  const std::string found = "its certificate names " + describe(peer.name);
  if (peer.name.cluster != source_->name().cluster) {
    peer.refusal = {RefusalReason::kWrongName, found + ", but this is " +
                                                   describe(source_->name()) +
                                                   ": correct the address or the certificate"};
  } else if (peer.name.user.empty() == (role_ == TlsRole::kAcceptsUser)) {
    peer.refusal = {RefusalReason::kWrongName,
                    found + ": users must call the client port, and nodes the port for nodes"};
  }
  return peer;
}

// The session ends without a refusal, because the peer has usually renewed its certificate by now.
// If it has not, the next handshake reports that.
bool OpenSslSession::stays_open() {
  if (phase_ != Phase::kOpen) return false;
  ERR_clear_error();
  if (role_ == TlsRole::kAcceptsUser && SSL_get0_peer_certificate(ssl_.get()) == nullptr)
    return true;
  CredentialsPtr current = source_->current();
  const auto now = std::chrono::floor<std::chrono::seconds>(std::chrono::system_clock::now());
  if (current == credentials_ && now < peer_.expires) return true;
  credentials_ = std::move(current);
  const Verified again =
      verify_peer(SSL_get0_peer_certificate(ssl_.get()), SSL_get_peer_cert_chain(ssl_.get()));
  peer_.expires = again.expires;
  if (again.refusal.has_value()) phase_ = Phase::kEnded;
  return phase_ == Phase::kOpen;
}

void OpenSslSession::on_failure(int result) {
  const int error = SSL_get_error(ssl_.get(), result);
  if (error == SSL_ERROR_WANT_READ) return;
  if (error == SSL_ERROR_SSL && !refusal_.has_value()) refusal_ = take_refusal(phase_);
  ERR_clear_error();
  phase_ = Phase::kEnded;
}

void OpenSslSession::add_input(std::span<const std::byte> encrypted) { input_.push(encrypted); }

void OpenSslSession::take_output(Bytes& encrypted) { output_.pop_all(encrypted); }

void OpenSslSession::shake_hands() {
  if (phase_ != Phase::kHandshake) return;
  ERR_clear_error();
  if (const int result = SSL_do_handshake(ssl_.get()); result != 1) return on_failure(result);
  phase_ = Phase::kOpen;
}

std::size_t OpenSslSession::read(std::span<std::byte> plain) {
  const auto has_input = [this] { return SSL_pending(ssl_.get()) > 0 || input_.size() > 0; };
  if (!has_input() || !stays_open()) return 0;
  std::size_t filled = 0;
  while (filled < plain.size() && has_input()) {
    std::size_t bytes = 0;
    if (SSL_read_ex(ssl_.get(), plain.data() + filled, plain.size() - filled, &bytes) != 1) {
      on_failure(0);
      break;
    }
    filled += bytes;
  }
  if (output_.size() > kUnsentRepliesBytesMax) {
    refusal_ = {RefusalReason::kStranger, "it keeps asking for new TLS keys: stop that program"};
    phase_ = Phase::kEnded;
  }
  return filled;
}

// A second call of SSL_shutdown() would wait for the peer's alert.
void OpenSslSession::notify_close() {
  if (phase_ != Phase::kOpen || (SSL_get_shutdown(ssl_.get()) & SSL_SENT_SHUTDOWN) != 0) return;
  SSL_shutdown(ssl_.get());
  ERR_clear_error();
}

void OpenSslSession::write(std::span<const std::byte> plain) {
  if (!stays_open() || plain.empty()) return;
  if (++writes_ % kWritesPerKey == 0) SSL_key_update(ssl_.get(), SSL_KEY_UPDATE_NOT_REQUESTED);
  std::size_t bytes = 0;
  if (SSL_write_ex(ssl_.get(), plain.data(), plain.size(), &bytes) == 1) return;
  on_failure(0);
  phase_ = Phase::kEnded;  // Even if OpenSSL only wants to read first: these bytes are lost.
}

}  // namespace synod::tls_detail
