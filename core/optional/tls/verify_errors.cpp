#include "tls/verify_errors.hpp"

#include <ctime>

#include <synod/text.hpp>

namespace synod::tls_detail {
namespace {

// A stranger chooses the name.
std::string name_text(const X509_NAME* name) {
  const Owned<BIO> out(BIO_new(BIO_s_mem()));
  X509_NAME_print_ex(out.get(), name, 0, XN_FLAG_RFC2253 & ~ASN1_STRFLGS_ESC_MSB);
  std::string text(120, '\0');
  std::size_t size = 0;
  BIO_read_ex(out.get(), text.data(), text.size(), &size);
  return quote_text(text.substr(0, size));
}

std::string date_text(const ASN1_TIME* time) {
  std::tm parts = {};
  ASN1_TIME_to_tm(time, &parts);
  char text[32] = {};
  std::strftime(text, sizeof(text), "%Y-%m-%dT%H:%M:%SZ", &parts);
  return text;
}

std::string missing_use(X509* certificate, int purpose) {
  const bool is_server = purpose == X509_PURPOSE_SSL_SERVER;
  if ((X509_get_extended_key_usage(certificate) & (is_server ? XKU_SSL_SERVER : XKU_SSL_CLIENT)) ==
      0) {
    return std::string("its extended key usage lacks ") +
           (is_server ? "serverAuth" : "clientAuth") +
           ". A node needs serverAuth and clientAuth, and a user clientAuth";
  }
  return "its key usage or its type forbids TLS. A node or user needs digitalSignature";
}

std::string remedy_for(int error, X509* culprit, int purpose) {
  switch (error) {
    case X509_V_ERR_INVALID_PURPOSE:
      return missing_use(culprit, purpose);
    case X509_V_ERR_EE_KEY_TOO_SMALL:
    case X509_V_ERR_CA_KEY_TOO_SMALL:
      return "its key has " + std::to_string(EVP_PKEY_get_bits(X509_get0_pubkey(culprit))) +
             " bits. Use RSA with at least 2048 bits, or P-256";
    case X509_V_ERR_CA_MD_TOO_WEAK:
      return std::string("it is signed with ") + OBJ_nid2ln(X509_get_signature_nid(culprit)) +
             ". Issue it again with SHA-256";
    case X509_V_ERR_INVALID_CA:
    case X509_V_ERR_KEYUSAGE_NO_CERTSIGN:
      return "an authority needs CA:TRUE and keyCertSign";
    case X509_V_ERR_PATH_LENGTH_EXCEEDED:
      return "it allows fewer authorities below it";
    default:
      return "issue it again";
  }
}

}  // namespace

bool lacks_trust(int error) {
  return error == X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT ||
         error == X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY ||
         error == X509_V_ERR_UNABLE_TO_VERIFY_LEAF_SIGNATURE ||
         error == X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT ||
         error == X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN ||
         error == X509_V_ERR_CERT_SIGNATURE_FAILURE;
}

RefusedConnection explain_failure(X509_STORE_CTX* check, const std::string& certificate,
                                  int purpose) {
  const int error = X509_STORE_CTX_get_error(check);
  const std::string said = std::string(" (") + X509_verify_cert_error_string(error) + "): ";
  X509* const culprit = X509_STORE_CTX_get_current_cert(check);
  const RefusalReason foreign = RefusalReason::kForeignCertificate;
  if (culprit == nullptr) return {foreign, "cannot check " + certificate + said + "try again"};
  if (lacks_trust(error)) {
    const std::string issuer = name_text(X509_get_issuer_name(culprit));
    return {foreign, certificate + " is not from a trusted authority" + said +
                         (error == X509_V_ERR_CERT_SIGNATURE_FAILURE
                              ? "the trusted " + issuer + " has another key than its issuer"
                              : "its chain ends at the issuer " + issuer) +
                         ". Use the same authority everywhere, and put intermediates after the "
                         "certificate in its file"};
  }
  const std::string subject =
      X509_STORE_CTX_get_error_depth(check) == 0
          ? certificate
          : "the authority " + name_text(X509_get_subject_name(culprit)) + " of " + certificate;
  if (error == X509_V_ERR_CERT_HAS_EXPIRED) {
    const char* const remedy = X509_STORE_CTX_get_error_depth(check) == 0
                                   ? ": renew it"
                                   : ": replace the authority, as docs/how-to/tls.md describes";
    return {RefusalReason::kExpiredCertificate, subject + " has expired, at " +
                                                    date_text(X509_get0_notAfter(culprit)) +
                                                    remedy + ", or correct this machine's clock"};
  }
  if (error == X509_V_ERR_CERT_NOT_YET_VALID) {
    return {RefusalReason::kExpiredCertificate, subject + " is not valid yet, only from " +
                                                    date_text(X509_get0_notBefore(culprit)) +
                                                    ": check the machines' clocks"};
  }
  return {foreign, subject +
                       (error == X509_V_ERR_INVALID_PURPOSE ? " is for another use" : " is unfit") +
                       said + remedy_for(error, culprit, purpose)};
}

}  // namespace synod::tls_detail
