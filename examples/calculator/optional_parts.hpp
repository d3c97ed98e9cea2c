// File: optional_parts.hpp
//
// The parts of Synod that a build may lack. Each function then fails, and says why.
#pragma once

#include <memory>
#include <string>

#include <synod/tls.hpp>

namespace calculator {

// Null if `directory` is empty.
[[nodiscard]] absl::StatusOr<std::shared_ptr<synod::Tls>> load_certificates(
    const std::string& directory);
// Reads the files `ca.crt` and `password` in `directory`.
[[nodiscard]] absl::StatusOr<std::shared_ptr<synod::Tls>> load_password(
    const std::string& directory, synod::TlsLogin login);

}  // namespace calculator
