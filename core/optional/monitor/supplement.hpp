// Lets another library add metrics and pages to the monitor of a node.
#pragma once

#include <functional>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <synod/monitor.hpp>

#include "monitor/http_server.hpp"

namespace synod::monitor_detail {

// A counter if its name ends in _total, otherwise a gauge. The labels' values may be any text.
struct Series {
  using Labels = std::vector<std::pair<std::string, std::string>>;

  const char* name;
  const char* help;
  double value;
  Labels labels;
};
// In Prometheus' text format, with the labels of that node.
[[nodiscard]] std::string series_text(const NodeStatus& status, std::span<const Series> all);

class Supplement {
 public:
  using Pages = std::function<HttpResponse(std::string_view path)>;

  virtual ~Supplement() = default;

  // On the node's strand, five times a second.
  virtual void on_sample() = 0;
  // On that strand, which then waits until answer() has returned.
  virtual void close() = 0;
  // On the server's thread, for every request. `plain` gives the answers of the node alone.
  virtual HttpResponse answer(std::string_view path, const Pages& plain) = 0;
};

// As open_monitor(). `supplement` may be null.
[[nodiscard]] absl::StatusOr<std::string> open_with(const NodeCorePtr& node,
                                                    const std::string& address, MetricSource own,
                                                    MonitorOptions options,
                                                    std::shared_ptr<Supplement> supplement);

}  // namespace synod::monitor_detail
