#include "optional_parts.hpp"

namespace calculator {

absl::StatusOr<std::shared_ptr<synod::Tls>> load_certificates(const std::string& directory) {
  if (directory.empty()) return nullptr;
#ifdef SYNOD_HAS_TLS
  return synod::load_tls(synod::TlsFiles::in(directory));
#else
  return absl::UnimplementedError("this program lacks TLS: build it with -DSYNOD_TLS=ON");
#endif
}

}  // namespace calculator
