// File: tls_session.hpp
//
// One end of a TLS connection, without I/O. Tls::begin() makes one. A server with its own protocol
// can use it to share the certificates of its node, and their renewal.
#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <string>

#include <synod/bytes.hpp>
#include <synod/network_status.hpp>
#include <synod/tls.hpp>

namespace synod {

struct RefusedConnection {
  RefusalReason reason;
  std::string text;  // What is wrong and what to do. "It" is the peer.
  SYNOD_PRINTED(reason, text);
};

class TlsSession {
 public:
  enum class Phase : std::uint8_t { kHandshake, kOpen, kEnded };

  virtual ~TlsSession() = default;
  virtual void add_input(std::span<const std::byte> encrypted) = 0;
  // Appends the bytes that must go to the peer. Each of the next three calls can add some.
  virtual void take_output(Bytes& encrypted) = 0;
  virtual void shake_hands() = 0;
  // Returns how many bytes it decrypted: 0 if it needs more input, or has ended.
  virtual std::size_t read(std::span<std::byte> plain) = 0;
  // Ends the session instead if the peer's certificate is no longer valid, even without any bytes.
  virtual void write(std::span<const std::byte> plain) = 0;

  [[nodiscard]] virtual Phase phase() const = 0;
  // Valid once the session is open. Empty if a caller of kAcceptsUser has no certificate.
  [[nodiscard]] virtual const CertificateName& peer() const = 0;
  // Set if the session ended for a reason that the operator should know.
  [[nodiscard]] virtual const std::optional<RefusedConnection>& refusal() const = 0;
  // Valid once the session is open: whether a caller of kDialsAdmin has reached a port for users.
  // Such a caller speaks to AdminPort::serve(), not the port's own protocol.
  [[nodiscard]] virtual bool is_for_admin() const { return false; }
  // Adds the alert close_notify to the output, as HTTPS demands. Write nothing afterwards.
  virtual void notify_close() {}
};

SYNOD_PRINTS_NAMES(TlsSession::Phase);

}  // namespace synod
