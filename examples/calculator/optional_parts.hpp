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

}  // namespace calculator
