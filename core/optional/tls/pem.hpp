// Certificates and keys in the PEM format.
#pragma once

#include <string>

#include <absl/status/statusor.h>

#include "tls/openssl.hpp"

namespace synod::tls_detail {

// Reads a regular file of at most 1 MiB, with read_text_file().
[[nodiscard]] absl::StatusOr<std::string> read_small_file(const std::string& path);

// These two name the file as `path` in their errors, and say what the text contains instead.
// At least one certificate. If any is malformed, that is an error; other blocks are ignored.
[[nodiscard]] absl::StatusOr<Owned<Chain>> parse_certificates(const std::string& text,
                                                              const std::string& path);
// The first private key. One with a password is an error.
[[nodiscard]] absl::StatusOr<Owned<EVP_PKEY>> parse_key(const std::string& text,
                                                        const std::string& path);

[[nodiscard]] std::string pem_of(const X509* certificate);
[[nodiscard]] std::string pem_of(const EVP_PKEY* key);

// An error of the kind kInvalidArgument that begins with the path.
[[nodiscard]] absl::Status wrong_file(const std::string& path, const std::string& why);

}  // namespace synod::tls_detail
