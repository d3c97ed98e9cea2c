// A TlsSession with OpenSSL.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>

#include "tls/byte_queue.hpp"
#include "tls/credentials.hpp"

namespace synod::tls_detail {

// Invariant: bytes pass only while the peer's certificate is valid under the current authorities.
// Only in the role kAcceptsUser may the peer have none. The owner must then demand a password.
class OpenSslSession final : public TlsSession {
 public:
  // The settings of all sessions, without certificates. Null after an error.
  [[nodiscard]] static Owned<SSL_CTX> make_context();

  OpenSslSession(std::shared_ptr<RenewedCredentials> source, TlsRole role);

  void add_input(std::span<const std::byte> encrypted) override;
  void take_output(Bytes& encrypted) override;
  void shake_hands() override;
  std::size_t read(std::span<std::byte> plain) override;
  void write(std::span<const std::byte> plain) override;
  void notify_close() override;

  [[nodiscard]] Phase phase() const override { return phase_; }
  [[nodiscard]] const CertificateName& peer() const override { return peer_.name; }
  [[nodiscard]] const std::optional<RefusedConnection>& refusal() const override {
    return refusal_;
  }
  [[nodiscard]] bool is_for_admin() const override;

 private:
  static int on_protocols(SSL* ssl, const unsigned char** chosen, unsigned char* chosen_bytes,
                          const unsigned char* offer, unsigned offer_bytes, void* unused);
  static int on_certificate(X509_STORE_CTX* offer, void* unused);
  [[nodiscard]] Verified verify_peer(X509* certificate, Chain* intermediates) const;
  [[nodiscard]] bool stays_open();
  void on_failure(int result);

  const std::shared_ptr<RenewedCredentials> source_;
  const TlsRole role_;
  CredentialsPtr credentials_;  // Those that last verified the peer.
  ByteQueue input_;
  ByteQueue output_;
  Owned<SSL> ssl_;
  Phase phase_ = Phase::kHandshake;
  Verified peer_;
  std::optional<RefusedConnection> refusal_;
  std::uint64_t writes_ = 0;
};

}  // namespace synod::tls_detail
