#include "host/tcp/certificate_watch.hpp"

#include <utility>

#include <synod/text.hpp>

namespace synod {

std::string describe(const CertificateName& name) {
  return (name.user.empty() ? "node " + to_string(name.node) : "user " + quote_text(name.user)) +
         " of cluster " + quote_text(name.cluster);
}

std::vector<std::string> CertificateWatch::look(const TlsStatus& status,
                                                std::chrono::sys_seconds now) {
  const TlsStatus before = std::exchange(last_, status).value_or(TlsStatus{{}, status.expires, ""});
  const auto days = std::chrono::ceil<std::chrono::days>(status.expires - now);
  const std::string left = days.count() == 1 ? "a day" : std::to_string(days.count()) + " days";
  std::vector<std::string> texts;
  if (status.expires != before.expires) {
    texts.push_back("this node uses its new certificate, which expires within " + left);
  }
  if (status.problem != before.problem) {
    texts.push_back(status.problem.empty() ? "this node can use its TLS files again"
                                           : "this node keeps its previous certificate, and cannot "
                                             "restart until you correct its TLS files: " +
                                                 status.problem);
  }
  if (std::exchange(days_reported_, days) == days || days > std::chrono::days(7)) return texts;
  texts.push_back(days.count() > 0 ? "this node's certificate, or its authority, expires within " +
                                         left + ": renew it"
                                   : "this node's certificate, or its authority, has expired, so "
                                     "nodes and clients refuse it: renew it");
  return texts;
}

}  // namespace synod
