#include "tls/credentials.hpp"

#include <filesystem>
#include <utility>

#include <openssl/err.h>

#include <synod/log.hpp>
#include <synod/text.hpp>

#include "tls/issuing.hpp"
#include "tls/pem.hpp"
#include "tls/session.hpp"

namespace synod {
namespace tls_detail {
namespace {

absl::Status build_context(const TlsFiles& files, Credentials& made) {
  const auto roots = parse_certificates(made.texts[0], files.authority);
  if (!roots.ok()) return roots.status();
  made.context = OpenSslSession::make_context();
  if (made.context == nullptr) return absl::InternalError("cannot set up TLS 1.3: " + take_error());
  X509_STORE* const store = SSL_CTX_get_cert_store(made.context.get());
  for (int i = 0; i < sk_X509_num(roots->get()); ++i) {
    if (X509_STORE_add_cert(store, sk_X509_value(roots->get(), i)) == 1) continue;
    return wrong_file(files.authority, "OpenSSL refuses a certificate (" + take_error() + ")");
  }
  return absl::OkStatus();
}

// Before the check of the chain, which would blame the names or uses of the wrong certificate.
absl::Status check_key(const TlsFiles& files, const Chain* chain, const EVP_PKEY* key) {
  if (X509_check_private_key(sk_X509_value(chain, 0), key) == 1) return absl::OkStatus();
  const std::string error = take_error();
  for (int i = 1; i < sk_X509_num(chain); ++i) {
    const bool matches = X509_check_private_key(sk_X509_value(chain, i), key) == 1;
    ERR_clear_error();
    if (!matches) continue;
    return wrong_file(files.certificate, "the key belongs to certificate " + std::to_string(i + 1) +
                                             " of the file: put that one first");
  }
  return wrong_file(files.key, "the key does not match " + printable_text(files.certificate) +
                                   " (" + error + "): replace both files together");
}

// OpenSSL loads such a key, and every handshake then fails as if the peer were at fault.
absl::Status check_key_type(const TlsFiles& files, const EVP_PKEY* key) {
  char curve[80] = {};
  if (EVP_PKEY_is_a(key, "EC") == 1) EVP_PKEY_get_group_name(key, curve, sizeof(curve), nullptr);
  const std::string kind = EVP_PKEY_is_a(key, "DSA") == 1 ? "DSA" : curve;
  if (kind.empty() || kind == "prime256v1" || kind == "secp384r1" || kind == "secp521r1" ||
      kind.starts_with("brainpool")) {
    return absl::OkStatus();
  }
  return wrong_file(files.key, "TLS 1.3 cannot use a key of the kind " + kind +
                                   ": use P-256, P-384, Ed25519 or RSA");
}

absl::Status add_issued(const CredentialsSource& source, const Issued& authority,
                        Credentials& made) {
  made.own.name = {made.own.name.cluster, source.node};
  made.issued = std::chrono::system_clock::now();
  const auto own =
      issue_certificate(authority, made.own.name, kClockTolerance, host_names(source.hosts));
  if (!own.ok()) return own.status();
  if (SSL_CTX_use_cert_and_key(made.context.get(), own->certificate.get(), own->key.get(), nullptr,
                               1) != 1) {
    return absl::InternalError("OpenSSL refuses the node's new certificate: " + take_error());
  }
  return absl::OkStatus();
}

// Also after the clock has jumped back, because the certificate may then not be valid yet.
bool needs_new_certificate(const Credentials& credentials) {
  return credentials.issued.has_value() &&
         std::chrono::abs(std::chrono::system_clock::now() - *credentials.issued) >=
             std::chrono::days(1);
}

absl::Status add_certificate(const CredentialsSource& source, Credentials& made) {
  const TlsFiles& files = source.files;
  const auto chain = parse_certificates(made.texts[1], files.certificate);
  if (!chain.ok()) return chain.status();
  auto key = parse_key(made.texts[2], files.key);
  if (files.key == files.authority && !made.texts[2].contains("PRIVATE KEY")) {
    return wrong_file(files.key,
                      "it has certificates but no key: use the secret file that `synod cert "
                      "cluster` has made, not the public one, and copy all of it");
  }
  if (!key.ok()) return key.status();
  if (absl::Status fits = check_key(files, chain->get(), key->get()); !fits.ok()) return fits;
  if (absl::Status fits = check_key_type(files, key->get()); !fits.ok()) return fits;
  X509_STORE* const store = SSL_CTX_get_cert_store(made.context.get());
  Owned<X509> own(sk_X509_shift(chain->get()));
  made.own = verify(store, own.get(), chain->get(), X509_PURPOSE_SSL_CLIENT);
  if (made.own.name.node != NodeId())
    made.own = verify(store, own.get(), chain->get(), X509_PURPOSE_SSL_SERVER);
  if (made.own.refusal.has_value()) {
    const std::string trusted = ". The trusted ones are in " + printable_text(files.authority);
    return wrong_file(files.certificate,
                      made.own.refusal->text + (made.own.lacks_trust ? trusted : ""));
  }
  if (source.node != NodeId() && made.own.name.user == kOperator && X509_check_ca(own.get()) == 1)
    return add_issued(source, {std::move(own), *std::move(key)}, made);
  if (SSL_CTX_use_cert_and_key(made.context.get(), own.get(), key->get(), chain->get(), 1) != 1) {
    return wrong_file(files.certificate,
                      "OpenSSL refuses a certificate of the file (" + take_error() + ")");
  }
  return absl::OkStatus();
}

absl::StatusOr<CredentialsPtr> make_credentials(const CredentialsSource& source,
                                                std::array<std::string, 3> texts) {
  auto made = std::make_shared<Credentials>();
  made->texts = std::move(texts);
  if (const absl::Status built = build_context(source.files, *made); !built.ok()) return built;
  if (const absl::Status added = add_certificate(source, *made); !added.ok()) return added;
  return made;
}

// Returns `before` if the files are unchanged.
absl::StatusOr<CredentialsPtr> read_credentials(const CredentialsSource& source,
                                                const CredentialsPtr& before) {
  const TlsFiles& files = source.files;
  std::array<std::string, 3> texts;
  auto text = texts.begin();
  for (const std::string& path : {files.authority, files.certificate, files.key}) {
    absl::StatusOr<std::string> read = read_small_file(path);
    if (!read.ok()) return read.status();
    *text++ = *std::move(read);
  }
  if (before != nullptr && texts == before->texts) return before;
  absl::StatusOr<CredentialsPtr> made = make_credentials(source, std::move(texts));
  if (!made.ok() || before == nullptr || (*made)->own.name == before->own.name) return made;
  return wrong_file(files.certificate, "the certificate names " + describe((*made)->own.name) +
                                           ", but must name " + describe(before->own.name));
}

// The same for a user without a certificate.
absl::StatusOr<CredentialsPtr> read_authority(const TlsFiles& files, const CertificateName& user,
                                              const CredentialsPtr& before) {
  absl::StatusOr<std::string> read = read_small_file(files.authority);
  if (!read.ok()) return read.status();
  if (before != nullptr && *read == before->texts[0]) return before;
  auto made = std::make_shared<Credentials>();
  made->texts[0] = *std::move(read);
  made->own = {user, std::chrono::sys_seconds::max(), std::nullopt};
  if (const absl::Status built = build_context(files, *made); !built.ok()) return built;
  return made;
}

}  // namespace

void RenewedCredentials::renew() {
  const auto now = std::chrono::steady_clock::now();
  if (std::chrono::floor<Duration>(now - read_at_) < source_.files.read_every) return;
  read_at_ = now;
  const absl::StatusOr<CredentialsPtr> read = password_.empty()
                                                  ? read_credentials(source_, current_)
                                                  : read_authority(source_.files, name_, current_);
  if (read.ok()) current_ = *read;
  // The texts in memory suffice, so a file that has become unusable lets nothing expire.
  if (needs_new_certificate(*current_))
    current_ = make_credentials(source_, current_->texts).value_or(current_);
  // One failure is normal: the three files are replaced one after the other.
  if (std::exchange(last_read_failed_, !read.ok())) problem_ = std::string(read.status().message());
}

CredentialsPtr RenewedCredentials::current() {
  const std::lock_guard lock(mutex_);
  renew();
  return current_;
}

TlsStatus RenewedCredentials::status() {
  const std::lock_guard lock(mutex_);
  renew();
  return {name_, current_->own.expires, problem_};
}

std::unique_ptr<TlsSession> RenewedCredentials::begin(TlsRole role) {
  return std::make_unique<OpenSslSession>(shared_from_this(), role);
}

}  // namespace tls_detail

absl::StatusOr<std::shared_ptr<Tls>> load_tls(TlsFiles files) {
  tls_detail::CredentialsSource source{std::move(files)};
  auto first = tls_detail::read_credentials(source, nullptr);
  if (!first.ok()) return first.status();
  return std::make_shared<tls_detail::RenewedCredentials>(std::move(source), *std::move(first));
}

absl::StatusOr<std::shared_ptr<Tls>> load_tls(TlsFiles files, CertificateName node,
                                              std::vector<std::string> hosts) {
  tls_detail::CredentialsSource source{std::move(files), node.node, std::move(hosts)};
  auto first = tls_detail::read_credentials(source, nullptr);
  if (!first.ok()) return first.status();
  std::error_code unknown;
  const auto rights = std::filesystem::status(source.files.key, unknown).permissions();
  // Kubernetes mounts a Secret like that by default, where no other user runs. So it is no error.
  if (!unknown && (rights & std::filesystem::perms::others_read) != std::filesystem::perms::none) {
    write_log({.level = LogLevel::kWarning,
               .text = "every user of this machine can read the secret key in " +
                       quote_text(source.files.key) + ": run `chmod o-r` on it"});
  }
  const CertificateName& found = (*first)->own.name;
  if (found == node)
    return std::make_shared<tls_detail::RenewedCredentials>(std::move(source), *std::move(first));
  const bool is_of_cluster = (*first)->issued.has_value();
  return tls_detail::wrong_file(
      source.files.certificate,
      is_of_cluster
          ? "the file is for the cluster " + quote_text(found.cluster) + ", but this is " +
                describe(node) + ": correct the cluster's name, or use its own file"
          : "the certificate names " + describe(found) + ", but this is " + describe(node) +
                ": give the node its own certificate");
}

absl::StatusOr<std::shared_ptr<Tls>> load_login(TlsLogin login) {
  for (const auto& [part, bytes] :
       {std::pair("cluster", login.cluster.size()), std::pair("user", login.user.size()),
        std::pair("password", login.password.size())}) {
    if (bytes > 0 && bytes <= 256) continue;
    return absl::InvalidArgumentError(std::string("the ") + part +
                                      " of a login needs 1 to 256 bytes, but has " +
                                      std::to_string(bytes));
  }
  const TlsFiles files{.authority = login.authority};
  auto first = tls_detail::read_authority(files, {login.cluster, {}, login.user}, nullptr);
  if (!first.ok()) return first.status();
  return std::make_shared<tls_detail::RenewedCredentials>(
      tls_detail::CredentialsSource{files}, *std::move(first), std::move(login.password));
}

}  // namespace synod
