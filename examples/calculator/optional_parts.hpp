// File: optional_parts.hpp
//
// The parts of Synod that a build may lack. A function for TLS then fails, and says why.
#pragma once

#include <memory>
#include <string>

#include <synod/client_port.hpp>
#include <synod/tls.hpp>

namespace calculator {

// Null if `directory` is empty.
[[nodiscard]] absl::StatusOr<std::shared_ptr<synod::Tls>> load_certificates(
    const std::string& directory);
// Reads the files `ca.crt` and `password` in `directory`.
[[nodiscard]] absl::StatusOr<std::shared_ptr<synod::Tls>> load_password(
    const std::string& directory, synod::TlsLogin login);
// Without synod::http, the node has no flag --http.
[[nodiscard]] synod::HttpOptions http_options();

}  // namespace calculator
