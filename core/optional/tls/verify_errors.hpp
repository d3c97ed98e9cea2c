// Words for a chain of certificates that OpenSSL refuses.
#pragma once

#include <string>

#include <synod/tls_session.hpp>

#include "tls/openssl.hpp"

namespace synod::tls_detail {

// Names the certificate of the chain that is at fault, OpenSSL's reason, and the remedy.
// `certificate` describes the first of the chain. `purpose` is that of the failed `check`.
[[nodiscard]] RefusedConnection explain_failure(X509_STORE_CTX* check,
                                                const std::string& certificate, int purpose);

// Whether this result of a check means that no trusted authority has signed the chain.
[[nodiscard]] bool lacks_trust(int error);

}  // namespace synod::tls_detail
