#include "tls/credentials.hpp"

#include <utility>

#include "tls/session.hpp"

namespace synod {
namespace tls_detail {
namespace {

absl::Status wrong_file(const std::string& path, const std::string& why) {
  return absl::InvalidArgumentError(path + ": " + why);
}

constexpr const char* kNoCertificates =
    "the file must contain complete certificates in the PEM format";

absl::Status build_context(const TlsFiles& files, Credentials& made) {
  const Owned<Chain> roots = parse_certificates(made.texts[0]);
  if (roots == nullptr) return wrong_file(files.authority, kNoCertificates);
  made.context = OpenSslSession::make_context();
  if (made.context == nullptr) return absl::InternalError("OpenSSL failed: " + take_error());
  X509_STORE* const store = SSL_CTX_get_cert_store(made.context.get());
  for (int i = 0; i < sk_X509_num(roots.get()); ++i)
    X509_STORE_add_cert(store, sk_X509_value(roots.get(), i));
  return absl::OkStatus();
}

absl::Status add_certificate(const TlsFiles& files, Credentials& made) {
  const Owned<Chain> chain = parse_certificates(made.texts[1]);
  const Owned<EVP_PKEY> key = parse_key(made.texts[2]);
  if (chain == nullptr) return wrong_file(files.certificate, kNoCertificates);
  if (key == nullptr)
    return wrong_file(files.key,
                      "the file must contain a private key in the PEM format, without a password");
  X509_STORE* const store = SSL_CTX_get_cert_store(made.context.get());
  const Owned<X509> own(sk_X509_shift(chain.get()));
  made.own = verify(store, own.get(), chain.get(), X509_PURPOSE_SSL_CLIENT);
  if (made.own.name.node != NodeId())
    made.own = verify(store, own.get(), chain.get(), X509_PURPOSE_SSL_SERVER);
  if (made.own.refusal.has_value()) return wrong_file(files.certificate, made.own.refusal->text);
  if (SSL_CTX_use_cert_and_key(made.context.get(), own.get(), key.get(), chain.get(), 1) != 1) {
    return wrong_file(files.key, "the key does not match " + files.certificate + " (" +
                                     take_error() + "): replace both files together");
  }
  return absl::OkStatus();
}

// Returns `before` if the files are unchanged.
absl::StatusOr<CredentialsPtr> read_credentials(const TlsFiles& files,
                                                const CredentialsPtr& before) {
  auto made = std::make_shared<Credentials>();
  auto text = made->texts.begin();
  for (const std::string& path : {files.authority, files.certificate, files.key}) {
    absl::StatusOr<std::string> read = read_small_file(path);
    if (!read.ok()) return read.status();
    *text++ = *std::move(read);
  }
  if (before != nullptr && made->texts == before->texts) return before;
  if (const absl::Status built = build_context(files, *made); !built.ok()) return built;
  if (const absl::Status added = add_certificate(files, *made); !added.ok()) return added;
  if (before != nullptr && made->own.name != before->own.name) {
    return wrong_file(files.certificate, "the certificate names " + describe(made->own.name) +
                                             ", but must name " + describe(before->own.name));
  }
  return made;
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
  if (std::chrono::floor<Duration>(now - read_at_) < files_.read_every) return;
  read_at_ = now;
  const absl::StatusOr<CredentialsPtr> read = password_.empty()
                                                  ? read_credentials(files_, current_)
                                                  : read_authority(files_, name_, current_);
  if (read.ok()) current_ = *read;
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
  auto first = tls_detail::read_credentials(files, nullptr);
  if (!first.ok()) return first.status();
  return std::make_shared<tls_detail::RenewedCredentials>(std::move(files), *std::move(first));
}

absl::StatusOr<std::shared_ptr<Tls>> load_login(TlsLogin login) {
  for (const std::size_t bytes : {login.cluster.size(), login.user.size(), login.password.size()}) {
    if (bytes > 0 && bytes <= 256) continue;
    return absl::InvalidArgumentError(
        "a login needs a cluster, a user and a password, each of 1 to 256 bytes");
  }
  const TlsFiles files{.authority = login.authority};
  auto first = tls_detail::read_authority(files, {login.cluster, {}, login.user}, nullptr);
  if (!first.ok()) return first.status();
  return std::make_shared<tls_detail::RenewedCredentials>(files, *std::move(first),
                                                          std::move(login.password));
}

}  // namespace synod
