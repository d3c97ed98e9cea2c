// File: monitor.hpp
//
// Metrics for Prometheus and a live page, for a host and all its groups. Link
// synod::groups_monitor.
//
//   const absl::StatusOr<std::string> address = groups::open_monitor(host, "127.0.0.1:7301");
//
// The port only reads, and wakes no group. It has no encryption and no password. See
// docs/how-to/monitoring.md.
#pragma once

#include <string>

#include <absl/status/statusor.h>

#include <synod/groups/host.hpp>
#include <synod/monitor.hpp>

namespace synod::groups {

// As synod::open_monitor() for the node of group 0, on whose strand `own` runs. It looks at the
// other groups only while somebody asks, and at most every two seconds.
[[nodiscard]] absl::StatusOr<std::string> open_monitor(const Host& host, const std::string& address,
                                                       MetricSource own = nullptr,
                                                       MonitorOptions options = {});

}  // namespace synod::groups
