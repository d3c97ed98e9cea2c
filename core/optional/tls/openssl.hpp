// Owners of OpenSSL's objects, and its errors.
#pragma once

#include <memory>
#include <string>

#include <openssl/ssl.h>
#include <openssl/x509v3.h>

namespace synod::tls_detail {

using Chain = STACK_OF(X509);

struct Free {
  void operator()(BIO* object) const { BIO_free(object); }
  void operator()(Chain* object) const { sk_X509_pop_free(object, X509_free); }
  void operator()(EVP_PKEY* object) const { EVP_PKEY_free(object); }
  void operator()(GENERAL_NAMES* object) const { GENERAL_NAMES_free(object); }
  void operator()(SSL* object) const { SSL_free(object); }
  void operator()(SSL_CTX* object) const { SSL_CTX_free(object); }
  void operator()(X509* object) const { X509_free(object); }
  void operator()(X509_EXTENSION* object) const { X509_EXTENSION_free(object); }
  void operator()(X509_STORE_CTX* object) const { X509_STORE_CTX_free(object); }
};
template <class Object>
using Owned = std::unique_ptr<Object, Free>;

// Empties this thread's queue of errors, and lists their reasons.
[[nodiscard]] std::string take_error();

}  // namespace synod::tls_detail
