#include "optional_parts.hpp"

#include <synod/http.hpp>

#include "calculator.hpp"

namespace calculator {

absl::StatusOr<std::shared_ptr<synod::Tls>> load_certificates(const std::string& directory) {
  if (directory.empty()) return nullptr;
#ifdef SYNOD_HAS_TLS
  return synod::load_tls(synod::TlsFiles::in(directory));
#else
  return absl::UnimplementedError("this program lacks TLS: build it with -DSYNOD_TLS=ON");
#endif
}

absl::StatusOr<std::shared_ptr<synod::Tls>> load_password(const std::string& directory,
                                                          synod::TlsLogin login) {
  login.authority = directory + "/ca.crt";
#ifdef SYNOD_HAS_TLS
  const absl::StatusOr<std::string> password = synod::read_password(directory + "/password");
  if (!password.ok()) return password.status();
  login.password = *password;
  return synod::load_login(login);
#else
  return absl::UnimplementedError("this program lacks TLS: build it with -DSYNOD_TLS=ON");
#endif
}

synod::HttpOptions http_options() {
#ifdef SYNOD_HAS_HTTP
  return synod::http_for<Calculator>();
#else
  return {};
#endif
}

}  // namespace calculator
