#include <synod/authority.hpp>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <utility>
#include <vector>

#include <openssl/rand.h>

#include <synod/text.hpp>

#include "base/dangling_link.hpp"
#include "tls/certificate.hpp"
#include "tls/pem.hpp"

namespace synod {
namespace tls_detail {
namespace {

// Machines whose clocks are behind must accept a new certificate too.
constexpr long kBackdatedSeconds = 3600;
constexpr mode_t kPublicMode = 0644;
constexpr mode_t kPrivateMode = 0600;

using Extensions = std::vector<std::pair<int, std::string>>;
struct Issued {
  std::string certificate;
  std::string key;
};

// The serial number makes the subject unique, so an old and a new authority can share a file.
bool set_subject(X509* certificate, const std::string& title) {
  std::uint64_t serial = 0;
  if (RAND_bytes(reinterpret_cast<unsigned char*>(&serial), sizeof(serial)) != 1) return false;
  const std::string name = title + " " + std::to_string(serial);
  const std::unique_ptr<X509_NAME, decltype(&X509_NAME_free)> subject(X509_NAME_new(),
                                                                      X509_NAME_free);
  return subject && ASN1_INTEGER_set_uint64(X509_get_serialNumber(certificate), serial) == 1 &&
         X509_NAME_add_entry_by_NID(subject.get(), NID_commonName, MBSTRING_ASC,
                                    reinterpret_cast<const unsigned char*>(name.c_str()), -1, -1,
                                    0) == 1 &&
         X509_set_subject_name(certificate, subject.get()) == 1;
}

bool add_extensions(X509* certificate, X509* issuer, const Extensions& extensions) {
  X509V3_CTX context = {};
  X509V3_set_ctx(&context, issuer, certificate, nullptr, nullptr, 0);
  for (const auto& [kind, value] : extensions) {
    const Owned<X509_EXTENSION> made(X509V3_EXT_nconf_nid(nullptr, &context, kind, value.c_str()));
    if (made == nullptr || X509_add_ext(certificate, made.get(), -1) != 1) return false;
  }
  return true;
}

std::string text_in(const Owned<BIO>& memory) {
  char* text = nullptr;
  const long size = BIO_get_mem_data(memory.get(), &text);
  return {text, static_cast<std::size_t>(size)};
}

// Without an issuer, the certificate signs itself.
absl::StatusOr<Issued> make_certificate(const std::string& title, std::chrono::seconds lifetime,
                                        const Extensions& extensions, X509* issuer,
                                        EVP_PKEY* signer) {
  const Owned<EVP_PKEY> key(EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", "P-256"));
  const Owned<X509> owned(X509_new());
  const Owned<BIO> certificate_text(BIO_new(BIO_s_mem()));
  const Owned<BIO> key_text(BIO_new(BIO_s_mem()));
  X509* const made = owned.get();
  if (issuer == nullptr) {
    issuer = made;
    signer = key.get();
  }
  const bool is_made =
      key && made && certificate_text && key_text && X509_set_version(made, X509_VERSION_3) &&
      set_subject(made, title) && X509_set_issuer_name(made, X509_get_subject_name(issuer)) &&
      X509_gmtime_adj(X509_getm_notBefore(made), -kBackdatedSeconds) &&
      X509_gmtime_adj(X509_getm_notAfter(made), lifetime.count()) &&
      X509_set_pubkey(made, key.get()) && add_extensions(made, issuer, extensions) &&
      X509_sign(made, signer, EVP_sha256()) > 0 &&
      PEM_write_bio_X509(certificate_text.get(), made) &&
      PEM_write_bio_PrivateKey(key_text.get(), key.get(), nullptr, nullptr, 0, nullptr, nullptr);
  if (!is_made) return absl::InternalError("cannot make a certificate: " + take_error());
  return Issued{text_in(certificate_text), text_in(key_text)};
}

struct NewFile {
  std::string path;
  std::string text;
  mode_t mode;
};

absl::Status system_failure(const std::string& what, const std::string& path, int error) {
  return absl::UnavailableError("cannot " + what + " " + printable_text(path) + ": " +
                                std::generic_category().message(error));
}

// A file keeps its owner and mode, because the node often runs as another user than this process.
absl::Status fill_temporary(const NewFile& file, int out) {
  struct stat old = {};
  const bool exists = ::lstat(file.path.c_str(), &old) == 0 && S_ISREG(old.st_mode);
  if (exists && ::fchown(out, old.st_uid, old.st_gid) != 0) {
    return system_failure("keep the owner of", file.path, errno);
  }
  if (::fchmod(out, exists ? old.st_mode & (file.mode | S_IRGRP) : file.mode) != 0) {
    return system_failure("set the mode of", file.path, errno);
  }
  errno = ENOSPC;  // For a short write.
  const bool is_written =
      ::write(out, file.text.data(), file.text.size()) == std::ssize(file.text) &&
      ::fsync(out) == 0;
  return is_written ? absl::OkStatus() : system_failure("write", file.path, errno);
}

absl::Status write_temporary(const NewFile& file, std::string& temporary) {
  const int out = ::mkostemp(temporary.data(), O_CLOEXEC);
  if (out < 0) return system_failure("write", file.path, errno);
  absl::Status status = fill_temporary(file, out);
  ::close(out);
  return status;
}

// Writes all files before it renames any, so a full disk leaves the old set complete.
absl::Status replace_files(const std::string& directory, const std::vector<NewFile>& files) {
  std::error_code error;
  std::filesystem::create_directories(directory, error);
  if (const std::string link = error ? explain_dangling_link(directory) : ""; !link.empty())
    return absl::UnavailableError(printable_text(link));
  if (error) return system_failure("create", directory, error.value());
  absl::Status status;
  std::vector<std::string> temporaries;
  for (const NewFile& file : files) {
    if (status.ok())
      status = write_temporary(file, temporaries.emplace_back(file.path + ".XXXXXX"));
  }
  for (std::size_t i = 0; i < temporaries.size(); ++i) {
    if (status.ok() && ::rename(temporaries[i].c_str(), files[i].path.c_str()) != 0) {
      status = system_failure("replace", files[i].path, errno);
    }
    if (!status.ok()) ::unlink(temporaries[i].c_str());
  }
  return status;
}

// The operator may have removed this authority on purpose.
absl::Status check_trusts(const std::string& path, const X509* authority) {
  const absl::StatusOr<std::string> text = read_small_file(path);
  if (!text.ok()) return text.status();
  const auto all = parse_certificates(*text, path);
  if (!all.ok()) return all.status();
  for (int i = 0; i < sk_X509_num(all->get()); ++i) {
    if (X509_cmp(sk_X509_value(all->get(), i), authority) == 0) return absl::OkStatus();
  }
  return absl::FailedPreconditionError(path +
                                       " does not contain this authority: use the authority that "
                                       "it contains, or add this one to it");
}

absl::Status check_name(const CertificateName& name) {
  if (parse_uri(uri_of(name)) == name) return absl::OkStatus();
  return absl::InvalidArgumentError(
      "a certificate needs the name of a cluster, and either a node id above 0 or a user. Keep the "
      "names below 300 bytes in all");
}

}  // namespace
}  // namespace tls_detail

using namespace tls_detail;

absl::StatusOr<Authority> Authority::create(const std::string& directory,
                                            const std::string& cluster,
                                            std::chrono::seconds lifetime) {
  if (const absl::Status named = check_name({cluster, NodeId(1)}); !named.ok()) return named;
  if (trim_blanks(cluster) != cluster) {
    return absl::InvalidArgumentError("the cluster's name " + quote_text(cluster) +
                                      " begins or ends with a blank");
  }
  for (const char* const name : {"/ca.key", "/ca.crt", "/cluster"}) {
    if (::access((directory + name).c_str(), F_OK) != 0) continue;
    return absl::AlreadyExistsError(directory + name +
                                    " exists: use that authority, or choose another directory");
  }
  const auto made = make_certificate("Synod authority", lifetime,
                                     {{NID_basic_constraints, "critical,CA:TRUE,pathlen:0"},
                                      {NID_key_usage, "critical,keyCertSign"},
                                      {NID_subject_key_identifier, "hash"}},
                                     nullptr, nullptr);
  if (!made.ok()) return made.status();
  const absl::Status written =
      replace_files(directory, {{directory + "/ca.key", made->key, kPrivateMode},
                                {directory + "/ca.crt", made->certificate, kPublicMode},
                                {directory + "/cluster", cluster + "\n", kPublicMode}});
  return written.ok() ? open(directory) : written;
}

absl::StatusOr<Authority> Authority::open(const std::string& directory) {
  Authority found;
  for (const auto& [name, text] :
       {std::pair("/ca.key", &found.key_), std::pair("/ca.crt", &found.certificate_),
        std::pair("/cluster", &found.cluster_)}) {
    const absl::StatusOr<std::string> read = read_small_file(directory + name);
    if (!read.ok())
      return absl::UnavailableError(std::string(read.status().message()) +
                                    ". Name the directory that `synod cert init` created");
    *text = *read;
  }
  found.cluster_ = std::string(trim_blanks(found.cluster_));
  return found;
}

absl::Status Authority::issue(const CertificateName& name, std::chrono::seconds lifetime,
                              const std::string& directory) const {
  if (const absl::Status named = check_name(name); !named.ok()) return named;
  const auto chain = parse_certificates(certificate_, "the authority's ca.crt");
  const auto key = parse_key(key_, "the authority's ca.key");
  if (!chain.ok()) return absl::DataLossError(chain.status().message());
  if (!key.ok()) return absl::DataLossError(key.status().message());
  X509* const issuer = sk_X509_value(chain->get(), 0);
  if (X509_check_private_key(issuer, key->get()) != 1) {
    return absl::DataLossError(
        "the authority's ca.key does not match the first certificate in its ca.crt (" +
        take_error() + "): restore both");
  }
  const bool is_node = name.user.empty();
  const auto made =
      make_certificate(is_node ? "Synod node" : "Synod user", lifetime,
                       {{NID_basic_constraints, "critical,CA:FALSE"},
                        {NID_key_usage, "critical,digitalSignature"},
                        {NID_ext_key_usage, is_node ? "serverAuth,clientAuth" : "clientAuth"},
                        {NID_authority_key_identifier, "keyid"},
                        {NID_subject_alt_name, "URI:" + uri_of(name)}},
                       issuer, key->get());
  if (!made.ok()) return made.status();
  const TlsFiles paths = TlsFiles::in(directory);
  std::vector<NewFile> files = {{paths.key, made->key, kPrivateMode},
                                {paths.certificate, made->certificate, kPublicMode}};
  if (::access(paths.authority.c_str(), F_OK) != 0) {
    files.push_back({paths.authority, certificate_, kPublicMode});
  } else if (absl::Status trusts = check_trusts(paths.authority, issuer); !trusts.ok()) {
    return trusts;
  }
  return replace_files(directory, files);
}

}  // namespace synod
