// File: monitor.hpp
//
// Metrics for Prometheus and a live page, for any node. Link synod::monitor.
//
//   const absl::StatusOr<std::string> address = synod::open_monitor(node, "127.0.0.1:7301");
//
// The port only reads, and shows no entries. It has no encryption and no password. See
// docs/how-to/monitoring.md.
#pragma once

#include <string>

#include <absl/status/statusor.h>

#include <synod/node.hpp>

namespace synod {

namespace monitor_detail {
absl::StatusOr<std::string> open(const NodeCorePtr& node, const std::string& address);
}

// Serves HTTP at "host:port" until the node stops. Call it on any thread, before or after the
// start. Returns the address, with the port that the system chose if it was 0.
template <class S>
[[nodiscard]] absl::StatusOr<std::string> open_monitor(const Node<S>& node,
                                                       const std::string& address) {
  return monitor_detail::open(node.core(), address);
}

// The metrics in Prometheus' text format, for a program that has its own HTTP server.
[[nodiscard]] std::string metrics_text(const NodeStatus& status);

}  // namespace synod
