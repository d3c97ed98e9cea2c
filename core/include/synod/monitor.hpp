// File: monitor.hpp
//
// Metrics for Prometheus and a live page, for any node. Link synod::monitor.
//
//   const absl::StatusOr<std::string> address = synod::open_monitor(node, "127.0.0.1:7301");
//
// The port only reads, and shows no entries. It has no encryption and no password. Anyone may read
// /metrics, /ready and /health, without free text; the rest is for this process's user and root on
// this machine. See docs/how-to/monitoring.md.
#pragma once

#include <functional>
#include <span>
#include <string>
#include <vector>

#include <absl/status/statusor.h>

#include <synod/node.hpp>

namespace synod {

// A metric of the application. It is a counter if its name ends in _total, otherwise a gauge.
// Each byte that Prometheus forbids in a name becomes _.
struct Metric {
  std::string name;
  std::string help;
  double value = 0;
  SYNOD_PRINTED(name, help, value);
};
// The monitor calls it on the node's strand, five times a second. It must be quick, and not throw.
using MetricSource = std::function<std::vector<Metric>()>;

// Who may read the monitor.
struct MonitorOptions {
  // Shows the live page, the events and all reasons to anyone who reaches the port.
  bool allow_plain = false;
  SYNOD_PRINTED(allow_plain);
};

namespace monitor_detail {
absl::StatusOr<std::string> open(const NodeCorePtr& node, const std::string& address,
                                 MetricSource own, MonitorOptions options);
}

// Serves HTTP at "host:port" until the node stops. Call it on any thread, before or after the
// start. Returns the address, with the port that the system chose if it was 0.
template <class S>
[[nodiscard]] absl::StatusOr<std::string> open_monitor(const Node<S>& node,
                                                       const std::string& address,
                                                       MetricSource own = nullptr,
                                                       MonitorOptions options = {}) {
  return monitor_detail::open(node.core(), address, std::move(own), options);
}

// The metrics in Prometheus' text format, for a program that has its own HTTP server.
[[nodiscard]] std::string metrics_text(const NodeStatus& status, std::span<const Metric> own = {});

}  // namespace synod
