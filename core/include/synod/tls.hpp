// File: tls.hpp
//
// Mutual TLS 1.3 between nodes, and between clients and nodes. Link synod::tls.
//
//   auto certificates = synod::load_tls(synod::TlsFiles::in("sums.pem"), {"sums", options.id});
//   if (!certificates.ok()) return certificates.status();
//   synod::Node<Sum> node(io, options, synod::tls(address, *certificates), storage);
//
// See docs/how-to/tls.md.
#pragma once

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <memory>
#include <string>
#include <system_error>
#include <vector>

#include <absl/status/statusor.h>

#include <synod/network_status.hpp>
#include <synod/types.hpp>
#include <synod/users.hpp>

namespace synod {

// For example: node 1 of cluster "sums".
[[nodiscard]] std::string describe(const CertificateName& name);

// The paths of three PEM files. The file of a cluster, from `synod cert cluster`, is all three.
struct TlsFiles {
  std::string authority = {};    // The trusted authorities: roots, or intermediates.
  std::string certificate = {};  // This process's certificate, then any intermediate ones.
  std::string key = {};          // Its private key, without a password.
  // How soon the process notices that the files have changed.
  Duration read_every = std::chrono::seconds(1);

  // `path` is the file of a cluster, or a directory with the names that `synod cert` and Kubernetes
  // use. A path that does not exist counts as a file if it ends with ".pem".
  [[nodiscard]] static TlsFiles in(const std::string& path) {
    std::error_code missing;
    const bool is_directory = std::filesystem::is_directory(path, missing);
    if (missing ? path.ends_with(".pem") : !is_directory) return {path, path, path};
    return {path + "/ca.crt", path + "/tls.crt", path + "/tls.key"};
  }
};

// What a client needs if it has a password instead of a certificate.
struct TlsLogin {
  std::string authority = {};  // A path, as in TlsFiles.
  std::string cluster = {};    // Only a node with a certificate of this cluster gets the password.
  std::string user = {};
  std::string password = {};
};

class TlsSession;
enum class TlsRole : std::uint8_t { kDialsNode, kAcceptsNode, kAcceptsUser, kDialsAdmin };

// The certificates of one node or user. Any number of ports, clients and threads may share them.
class Tls {
 public:
  virtual ~Tls() = default;
  [[nodiscard]] virtual const CertificateName& name() const = 0;
  [[nodiscard]] virtual TlsStatus status() = 0;
  // See synod/tls_session.hpp.
  [[nodiscard]] virtual std::unique_ptr<TlsSession> begin(TlsRole role) = 0;
  [[nodiscard]] virtual const std::string& password() const = 0;  // Empty with a certificate.
  // Calls synod::authenticate() for a port, which does not link OpenSSL.
  [[nodiscard]] virtual bool accepts(const Users& users, const std::string& user,
                                     const std::string& password) const = 0;
};

// Reads the files and checks that they fit together. An error names the file, and says what to do.
// With the file of a cluster, the caller is the user kOperator.
[[nodiscard]] absl::StatusOr<std::shared_ptr<Tls>> load_tls(TlsFiles files);
// The same for a node; it fails if the files are for another node or cluster. From the file of a
// cluster, the node issues its own certificate in memory, and renews it daily. That certificate
// lists the machine's name and addresses, and `hosts`, each of which may have a port.
[[nodiscard]] absl::StatusOr<std::shared_ptr<Tls>> load_tls(TlsFiles files, CertificateName node,
                                                            std::vector<std::string> hosts = {});
// For ClientOptions::tls. The cluster, the user and the password must each have 1 to 256 bytes.
[[nodiscard]] absl::StatusOr<std::shared_ptr<Tls>> load_login(TlsLogin login);

SYNOD_PRINTS_NAMES(TlsRole);

}  // namespace synod
