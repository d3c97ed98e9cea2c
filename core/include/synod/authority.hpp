// File: authority.hpp
//
// A small certificate authority, for `synod cert` and for tests. Link synod::tls.
#pragma once

#include <chrono>
#include <string>

#include <absl/status/status.h>
#include <absl/status/statusor.h>

#include <synod/tls.hpp>

namespace synod {

class Authority {
 public:
  // Creates the files `ca.crt`, `ca.key` and `cluster` in `directory`. It never replaces an
  // authority.
  [[nodiscard]] static absl::StatusOr<Authority> create(const std::string& directory,
                                                        const std::string& cluster,
                                                        std::chrono::seconds lifetime);
  // Creates the file of a cluster, which only its owner can read, and writes the certificate alone
  // to `public_file`. It replaces neither.
  [[nodiscard]] static absl::StatusOr<Authority> create_file(const std::string& file,
                                                             const std::string& public_file,
                                                             const std::string& cluster,
                                                             std::chrono::seconds lifetime);
  // `path` is the directory of create(), or the file of a cluster.
  [[nodiscard]] static absl::StatusOr<Authority> open(const std::string& path);

  [[nodiscard]] const std::string& cluster() const { return cluster_; }
  // Writes a new key and its certificate to TlsFiles::in(directory), and replaces earlier ones. It
  // never replaces a `ca.crt`, and fails if that does not contain this authority.
  [[nodiscard]] absl::Status issue(const CertificateName& name, std::chrono::seconds lifetime,
                                   const std::string& directory) const;

 private:
  Authority() = default;
  [[nodiscard]] static absl::StatusOr<Authority> open_file(const std::string& file);

  std::string cluster_;
  std::string certificate_;  // In the PEM format, like the key.
  std::string key_;
};

}  // namespace synod
