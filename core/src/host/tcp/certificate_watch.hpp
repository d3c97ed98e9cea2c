// Tells the operator if a node's certificate needs attention.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include <synod/tls.hpp>

namespace synod {

// Reports each renewal, each new problem with the files, and a near expiry once a day.
class CertificateWatch {
 public:
  [[nodiscard]] std::vector<std::string> look(const TlsStatus& status,
                                              std::chrono::sys_seconds now);

 private:
  std::optional<TlsStatus> last_;
  std::optional<std::chrono::days> days_reported_;
};

}  // namespace synod
