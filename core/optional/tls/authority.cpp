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

#include <synod/text.hpp>

#include "base/dangling_link.hpp"
#include "tls/certificate.hpp"
#include "tls/issuing.hpp"
#include "tls/pem.hpp"

namespace synod {
namespace tls_detail {
namespace {

constexpr mode_t kPublicMode = 0644;
constexpr mode_t kPrivateMode = 0600;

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
absl::Status fill_file(const NewFile& file, int out) {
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
  absl::Status status = fill_file(file, out);
  ::close(out);
  return status;
}

// Replaces no file, and leaves none behind if it fails.
absl::Status create_files(const std::vector<NewFile>& files) {
  absl::Status status;
  std::vector<std::string> created;
  for (const NewFile& file : files) {
    const int out = ::open(file.path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, file.mode);
    if (out < 0) {
      status = errno == EEXIST ? absl::AlreadyExistsError(printable_text(file.path) +
                                                          " exists: use it, or choose another name")
                               : system_failure("create", file.path, errno);
      break;
    }
    created.push_back(file.path);
    status = fill_file(file, out);
    ::close(out);
    if (!status.ok()) break;
  }
  if (status.ok()) return status;
  for (const std::string& path : created) ::unlink(path.c_str());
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

absl::Status check_cluster(const std::string& cluster) {
  if (trim_blanks(cluster) == cluster) return check_name({cluster, {}, kOperator});
  return absl::InvalidArgumentError("the cluster's name " + quote_text(cluster) +
                                    " begins or ends with a blank");
}

}  // namespace
}  // namespace tls_detail

using namespace tls_detail;

absl::StatusOr<Authority> Authority::create(const std::string& directory,
                                            const std::string& cluster,
                                            std::chrono::seconds lifetime) {
  if (const absl::Status named = check_cluster(cluster); !named.ok()) return named;
  for (const char* const name : {"/ca.key", "/ca.crt", "/cluster"}) {
    if (::access((directory + name).c_str(), F_OK) != 0) continue;
    return absl::AlreadyExistsError(directory + name +
                                    " exists: use that authority, or choose another directory");
  }
  const auto made = issue_authority(lifetime);
  if (!made.ok()) return made.status();
  const absl::Status written = replace_files(
      directory, {{directory + "/ca.key", pem_of(made->key.get()), kPrivateMode},
                  {directory + "/ca.crt", pem_of(made->certificate.get()), kPublicMode},
                  {directory + "/cluster", cluster + "\n", kPublicMode}});
  return written.ok() ? open(directory) : written;
}

absl::StatusOr<Authority> Authority::create_file(const std::string& file,
                                                 const std::string& public_file,
                                                 const std::string& cluster,
                                                 std::chrono::seconds lifetime) {
  if (const absl::Status named = check_cluster(cluster); !named.ok()) return named;
  const auto made = issue_authority(lifetime, cluster);
  if (!made.ok()) return made.status();
  const std::string certificate = pem_of(made->certificate.get());
  const absl::Status written =
      create_files({{file, certificate + pem_of(made->key.get()), kPrivateMode},
                    {public_file, certificate, kPublicMode}});
  return written.ok() ? open_file(file) : written;
}

absl::StatusOr<Authority> Authority::open_file(const std::string& file) {
  const auto holder = load_tls({file, file, file});
  if (!holder.ok()) return holder.status();
  if ((*holder)->name().user != kOperator)
    return wrong_file(file, "it is not from `synod cert cluster`");
  const absl::StatusOr<std::string> text = read_small_file(file);
  if (!text.ok()) return text.status();
  const auto trusted = parse_certificates(*text, file);
  if (!trusted.ok()) return trusted.status();
  Authority found;
  found.cluster_ = (*holder)->name().cluster;
  found.key_ = *text;
  // Users get a copy of these, so the key must not be among them.
  for (int i = 0; i < sk_X509_num(trusted->get()); ++i)
    found.certificate_ += pem_of(sk_X509_value(trusted->get(), i));
  return found;
}

absl::StatusOr<Authority> Authority::open(const std::string& path) {
  if (TlsFiles::in(path).key == path) return open_file(path);
  Authority found;
  for (const auto& [name, text] :
       {std::pair("/ca.key", &found.key_), std::pair("/ca.crt", &found.certificate_),
        std::pair("/cluster", &found.cluster_)}) {
    const absl::StatusOr<std::string> read = read_small_file(path + name);
    if (!read.ok())
      return absl::UnavailableError(std::string(read.status().message()) +
                                    ". Name the directory that `synod cert init` created, "
                                    "or the file from `synod cert cluster`");
    *text = *read;
  }
  found.cluster_ = std::string(trim_blanks(found.cluster_));
  return found;
}

absl::Status Authority::issue(const CertificateName& name, std::chrono::seconds lifetime,
                              const std::string& directory) const {
  if (const absl::Status named = check_name(name); !named.ok()) return named;
  const auto chain = parse_certificates(certificate_, "the authority's ca.crt");
  auto key = parse_key(key_, "the authority's ca.key");
  if (!chain.ok()) return absl::DataLossError(chain.status().message());
  if (!key.ok()) return absl::DataLossError(key.status().message());
  const Issued authority{Owned<X509>(sk_X509_shift(chain->get())), *std::move(key)};
  const X509* const issuer = authority.certificate.get();
  if (X509_check_private_key(issuer, authority.key.get()) != 1) {
    return absl::DataLossError(
        "the authority's ca.key does not match the first certificate in its ca.crt (" +
        take_error() + "): restore both");
  }
  const auto made = issue_certificate(authority, name, lifetime);
  if (!made.ok()) return made.status();
  const TlsFiles paths = TlsFiles::in(directory);
  std::vector<NewFile> files = {{paths.key, pem_of(made->key.get()), kPrivateMode},
                                {paths.certificate, pem_of(made->certificate.get()), kPublicMode}};
  if (::access(paths.authority.c_str(), F_OK) != 0) {
    files.push_back({paths.authority, certificate_, kPublicMode});
  } else if (absl::Status trusts = check_trusts(paths.authority, issuer); !trusts.ok()) {
    return trusts;
  }
  return replace_files(directory, files);
}

}  // namespace synod
