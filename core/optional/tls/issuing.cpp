#include "tls/issuing.hpp"

#include <ifaddrs.h>
#include <netdb.h>
#include <unistd.h>

#include <algorithm>
#include <climits>
#include <cstdint>
#include <utility>

#include <absl/strings/ascii.h>
#include <openssl/rand.h>

#include <synod/users.hpp>

#include "host/tcp/tcp_address.hpp"
#include "tls/certificate.hpp"

namespace synod::tls_detail {
namespace {

// With these limits, a certificate stays below the 16 KiB that a peer accepts.
constexpr std::size_t kHostsMax = 48;
constexpr std::size_t kHostBytesMax = 253;

using Extensions = std::vector<std::pair<int, std::string>>;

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

// Without an authority, the certificate signs itself.
absl::StatusOr<Issued> make_certificate(const std::string& title, std::chrono::seconds lifetime,
                                        const Extensions& extensions, const Issued* authority) {
  Issued issued{Owned<X509>(X509_new()),
                Owned<EVP_PKEY>(EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", "P-256"))};
  if (authority == nullptr) authority = &issued;
  X509* const made = issued.certificate.get();
  X509* const issuer = authority->certificate.get();
  const bool is_made =
      issued.key && made && X509_set_version(made, X509_VERSION_3) && set_subject(made, title) &&
      X509_set_issuer_name(made, X509_get_subject_name(issuer)) &&
      X509_gmtime_adj(X509_getm_notBefore(made), -std::chrono::seconds(kClockTolerance).count()) &&
      X509_gmtime_adj(X509_getm_notAfter(made), lifetime.count()) &&
      X509_set_pubkey(made, issued.key.get()) && add_extensions(made, issuer, extensions) &&
      X509_sign(made, authority->key.get(), EVP_sha256()) > 0;
  if (!is_made) return absl::InternalError("cannot make a certificate: " + take_error());
  return issued;
}

void add_own_addresses(std::vector<std::string>& addresses) {
  ifaddrs* first = nullptr;
  if (::getifaddrs(&first) != 0) return;
  for (const ifaddrs* each = first; each != nullptr; each = each->ifa_next) {
    const int family = each->ifa_addr == nullptr ? AF_UNSPEC : each->ifa_addr->sa_family;
    if (family != AF_INET && family != AF_INET6) continue;
    const socklen_t bytes = family == AF_INET ? sizeof(sockaddr_in) : sizeof(sockaddr_in6);
    char text[NI_MAXHOST] = {};
    if (::getnameinfo(each->ifa_addr, bytes, text, sizeof(text), nullptr, 0, NI_NUMERICHOST) == 0)
      addresses.emplace_back(text);
  }
  ::freeifaddrs(first);
}

// Empty for a wildcard, for an address that holds on one link only, and for a malformed name.
std::string alternative_name(std::string host) {
  if (host.contains('%')) return {};
  asio::error_code is_name;
  const asio::ip::address address = asio::ip::make_address(host, is_name);
  if (!is_name) return address.is_unspecified() ? "" : "IP:" + address.to_string();
  if (host.ends_with('.')) host.pop_back();
  const auto is_allowed = [](unsigned char c) {
    return absl::ascii_isalnum(c) || c == '-' || c == '.' || c == '_';
  };
  if (host.empty() || host.size() > kHostBytesMax) return {};
  return std::ranges::all_of(host, is_allowed) ? "DNS:" + host : "";
}

}  // namespace

absl::StatusOr<Issued> issue_authority(std::chrono::seconds lifetime, const std::string& cluster) {
  Extensions extensions = {{NID_basic_constraints, "critical,CA:TRUE,pathlen:0"},
                           {NID_key_usage, "critical,keyCertSign,digitalSignature"},
                           {NID_subject_key_identifier, "hash"}};
  if (!cluster.empty())
    extensions.emplace_back(NID_subject_alt_name, "URI:" + uri_of({cluster, {}, kOperator}));
  return make_certificate("Synod authority", lifetime, extensions, nullptr);
}

absl::StatusOr<Issued> issue_certificate(const Issued& authority, const CertificateName& name,
                                         std::chrono::seconds lifetime,
                                         const std::vector<std::string>& hosts) {
  std::string names = "URI:" + uri_of(name);
  for (const std::string& host : hosts) names += "," + host;
  const bool is_node = name.user.empty();
  return make_certificate(is_node ? "Synod node" : "Synod user", lifetime,
                          {{NID_basic_constraints, "critical,CA:FALSE"},
                           {NID_key_usage, "critical,digitalSignature"},
                           {NID_ext_key_usage, is_node ? "serverAuth,clientAuth" : "clientAuth"},
                           {NID_authority_key_identifier, "keyid"},
                           {NID_subject_alt_name, names}},
                          &authority);
}

std::vector<std::string> host_names(std::vector<std::string> addresses) {
  char machine[HOST_NAME_MAX + 1] = {};
  ::gethostname(machine, HOST_NAME_MAX);
  addresses.insert(addresses.end(), {machine, "localhost", "127.0.0.1", "::1"});
  add_own_addresses(addresses);
  std::vector<std::string> names;
  for (const std::string& address : addresses) {
    const auto where = tcp_detail::parse_address(address);
    std::string name = alternative_name(where.has_value() ? where->host : address);
    if (!name.empty() && names.size() < kHostsMax && !std::ranges::contains(names, name))
      names.push_back(std::move(name));
  }
  return names;
}

}  // namespace synod::tls_detail
