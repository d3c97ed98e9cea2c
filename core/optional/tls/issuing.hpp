// New keys and their certificates.
#pragma once

#include <chrono>
#include <string>
#include <vector>

#include <absl/status/statusor.h>

#include <synod/network_status.hpp>
#include "tls/openssl.hpp"

namespace synod::tls_detail {

// A certificate is valid from this long before it is issued, for machines whose clocks are behind.
// One that a node issues for itself also lasts this long, which keeps it within the 398 days that
// browsers allow.
inline constexpr std::chrono::days kClockTolerance(180);

struct Issued {
  Owned<X509> certificate;
  Owned<EVP_PKEY> key;
};

// With a cluster, the authority's certificate is also that of the cluster's user kOperator.
[[nodiscard]] absl::StatusOr<Issued> issue_authority(std::chrono::seconds lifetime,
                                                     const std::string& cluster = {});
// `hosts` come from host_names().
[[nodiscard]] absl::StatusOr<Issued> issue_certificate(const Issued& authority,
                                                       const CertificateName& name,
                                                       std::chrono::seconds lifetime,
                                                       const std::vector<std::string>& hosts = {});

// The hosts of `addresses`, whose ports are optional, and this machine's name and IP addresses.
// Each is an alternative name such as "DNS:a" or "IP:::1". What names no host is left out.
[[nodiscard]] std::vector<std::string> host_names(std::vector<std::string> addresses);

}  // namespace synod::tls_detail
