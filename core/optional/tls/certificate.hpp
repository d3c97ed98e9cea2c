// The name in a certificate, and the check of its chain (ADR 44).
//
// Connections have no session resumption, no early data and no fallback to plain TCP. Only HTTPS
// sends close_notify, because frames show their own length.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>

#include <synod/tls_session.hpp>
#include "tls/openssl.hpp"

namespace synod::tls_detail {

[[nodiscard]] std::string uri_of(const CertificateName& name);
// Accepts only the form that uri_of() writes, so each name has one spelling.
[[nodiscard]] std::optional<CertificateName> parse_uri(std::string_view uri);

struct Verified {
  CertificateName name;
  std::chrono::sys_seconds expires;          // The earliest end in the chain.
  std::optional<RefusedConnection> refusal;  // If set, do not trust the fields above.
  bool lacks_trust = false;                  // The refusal is about the choice of the authority.
};
// `purpose` is X509_PURPOSE_SSL_CLIENT or X509_PURPOSE_SSL_SERVER.
[[nodiscard]] Verified verify(X509_STORE* authorities, X509* certificate, Chain* intermediates,
                              int purpose);

}  // namespace synod::tls_detail
