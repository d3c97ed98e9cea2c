#include "tls/openssl.hpp"

#include <system_error>

#include <openssl/err.h>

namespace synod::tls_detail {

std::string take_error() {
  std::string text;
  while (const unsigned long code = ERR_get_error()) {
    const char* const known = ERR_reason_error_string(code);
    const std::string reason = ERR_SYSTEM_ERROR(code)
                                   ? std::generic_category().message(ERR_GET_REASON(code))
                               : known != nullptr ? known
                                                  : "OpenSSL's error " + std::to_string(code);
    if (!text.contains(reason)) text += (text.empty() ? "" : "; ") + reason;
  }
  return text.empty() ? "OpenSSL gives no reason" : text;
}

}  // namespace synod::tls_detail
