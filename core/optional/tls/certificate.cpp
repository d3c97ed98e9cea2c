#include "tls/certificate.hpp"

#include <algorithm>
#include <ctime>
#include <vector>

#include <absl/strings/ascii.h>
#include <absl/strings/numbers.h>
#include <absl/strings/str_split.h>
#include <openssl/err.h>

#include <synod/detail/encoding/number_text.hpp>
#include <synod/text.hpp>

#include "tls/verify_errors.hpp"

namespace synod::tls_detail {
namespace {

constexpr std::string_view kUriPrefix = "urn:synod:";
constexpr std::size_t kUriBytesMax = 1024;

std::string percent_encoded(std::string_view text) {
  std::string encoded;
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    const bool stays = absl::ascii_isalnum(byte) || c == '-' || c == '.' || c == '_';
    encoded += stays ? std::string{c} : absl::AsciiStrToUpper(hex_text("%", byte, 2));
  }
  return encoded;
}

std::vector<std::string> own_uris_in(const X509* certificate) {
  const Owned<GENERAL_NAMES> names(static_cast<GENERAL_NAMES*>(
      X509_get_ext_d2i(certificate, NID_subject_alt_name, nullptr, nullptr)));
  std::vector<std::string> uris;
  for (int i = 0; i < sk_GENERAL_NAME_num(names.get()); ++i) {
    const GENERAL_NAME* const name = sk_GENERAL_NAME_value(names.get(), i);
    if (name->type != GEN_URI) continue;
    const std::string_view uri(reinterpret_cast<const char*>(ASN1_STRING_get0_data(name->d.ia5)),
                               ASN1_STRING_length(name->d.ia5));
    if (uri.starts_with(kUriPrefix)) uris.emplace_back(uri);
  }
  return uris;
}

RefusedConnection explain_names(const std::vector<std::string>& uris) {
  const std::string found = uris.size() == 1 ? "the malformed " + quote_text(uris[0].substr(0, 120))
                            : uris.empty()   ? "none"
                                             : std::to_string(uris.size());
  return {RefusalReason::kWrongName,
          "the certificate needs exactly one URI of the form urn:synod:CLUSTER:node:ID or "
          "urn:synod:CLUSTER:user:NAME among its alternative names, but has " +
              found};
}

std::chrono::sys_seconds earliest_end(const Chain* chain) {
  auto earliest = std::chrono::sys_seconds::max();
  for (int i = 0; i < sk_X509_num(chain); ++i) {
    std::tm end = {};
    ASN1_TIME_to_tm(X509_get0_notAfter(sk_X509_value(chain, i)), &end);
    earliest = std::min(earliest, std::chrono::sys_seconds(std::chrono::seconds(timegm(&end))));
  }
  return earliest;
}

}  // namespace

std::string uri_of(const CertificateName& name) {
  return std::string(kUriPrefix) + percent_encoded(name.cluster) +
         (name.user.empty() ? ":node:" + to_string(name.node)
                            : ":user:" + percent_encoded(name.user));
}

std::optional<CertificateName> parse_uri(std::string_view uri) {
  if (uri.size() > kUriBytesMax || std::ranges::count(uri, ':') != 4) return std::nullopt;
  const std::vector<std::string> parts = absl::StrSplit(std::string(uri), ':');
  CertificateName name{.cluster = percent_decoded(parts[2])};
  if (parts[3] == "user") name.user = percent_decoded(parts[4]);
  if (std::uint64_t id = 0; parts[3] == "node" && absl::SimpleAtoi(parts[4], &id))
    name.node = NodeId(id);
  const bool is_complete = !name.cluster.empty() && (name.node != NodeId() || !name.user.empty());
  return is_complete && uri_of(name) == uri ? std::optional(name) : std::nullopt;
}

Verified verify(X509_STORE* authorities, X509* certificate, Chain* intermediates, int purpose) {
  const auto refused = [](RefusedConnection why) { return Verified{{}, {}, std::move(why)}; };
  const Owned<X509_STORE_CTX> check(X509_STORE_CTX_new());
  if (check == nullptr ||
      X509_STORE_CTX_init(check.get(), authorities, certificate, intermediates) != 1 ||
      X509_STORE_CTX_set_purpose(check.get(), purpose) != 1) {
    return refused(
        {RefusalReason::kForeignCertificate, "cannot check the certificate: " + take_error()});
  }
  // Level 2 excludes SHA-1, and RSA keys below 2048 bits.
  X509_VERIFY_PARAM_set_auth_level(X509_STORE_CTX_get0_param(check.get()), 2);
  // Each certificate in the file is trusted, also one that a root has signed. To trust that root
  // instead would admit every other authority below it.
  X509_STORE_CTX_set_flags(check.get(), X509_V_FLAG_PARTIAL_CHAIN);
  const std::vector<std::string> uris = own_uris_in(certificate);
  const std::optional<CertificateName> name = uris.size() == 1 ? parse_uri(uris[0]) : std::nullopt;
  const bool is_trusted = X509_verify_cert(check.get()) == 1;
  ERR_clear_error();
  if (!is_trusted) {
    const std::string whose = name.has_value() ? " of " + describe(*name) : "";
    Verified failed = refused(explain_failure(check.get(), "the certificate" + whose, purpose));
    failed.lacks_trust = lacks_trust(X509_STORE_CTX_get_error(check.get()));
    return failed;
  }
  if (!name.has_value()) return refused(explain_names(uris));
  return {*name, earliest_end(X509_STORE_CTX_get0_chain(check.get())), std::nullopt};
}

}  // namespace synod::tls_detail
