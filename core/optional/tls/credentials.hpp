// The contents of a process's three TLS files, which may change while it runs.
#pragma once

#include <array>
#include <chrono>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "tls/certificate.hpp"

namespace synod::tls_detail {

struct CredentialsSource {
  TlsFiles files;
  // If the files are a cluster's one file, this node gets a certificate for these hosts. 0: none.
  NodeId node = {};
  std::vector<std::string> hosts = {};
};

// One version of the files, whose parts fit together. It never changes.
struct Credentials {
  std::array<std::string, 3> texts;  // Authority, certificate, key.
  Owned<SSL_CTX> context;
  Verified own;
  // When the node issued its own certificate. `own.expires` is then the end of the authority.
  std::optional<std::chrono::system_clock::time_point> issued;
};
using CredentialsPtr = std::shared_ptr<const Credentials>;

// Has no thread: the first caller after `read_every` reads the files.
class RenewedCredentials final : public Tls,
                                 public std::enable_shared_from_this<RenewedCredentials> {
 public:
  RenewedCredentials(CredentialsSource source, CredentialsPtr first, std::string password = {})
      : source_(std::move(source)),
        name_(first->own.name),
        password_(std::move(password)),
        current_(std::move(first)) {}

  [[nodiscard]] const CertificateName& name() const override { return name_; }
  [[nodiscard]] TlsStatus status() override;
  [[nodiscard]] std::unique_ptr<TlsSession> begin(TlsRole role) override;
  [[nodiscard]] const std::string& password() const override { return password_; }
  [[nodiscard]] bool accepts(const Users& users, const std::string& user,
                             const std::string& password) const override {
    return authenticate(users, user, password).has_value();
  }
  [[nodiscard]] CredentialsPtr current();

 private:
  void renew();

  const CredentialsSource source_;
  const CertificateName name_;
  const std::string password_;  // If not empty, the authority is the only file.
  std::mutex mutex_;            // Guards the rest.
  CredentialsPtr current_;
  std::chrono::steady_clock::time_point read_at_ = std::chrono::steady_clock::now();
  bool last_read_failed_ = false;
  std::string problem_;
};

}  // namespace synod::tls_detail
