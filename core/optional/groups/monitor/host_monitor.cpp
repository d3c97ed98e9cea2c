#include <synod/groups/monitor.hpp>

#include <chrono>
#include <condition_variable>
#include <memory>
#include <mutex>
#include <utility>

#include "groups/monitor/census_json.hpp"
#include "groups/monitor/census_metrics.hpp"
#include "monitor/supplement.hpp"

namespace synod::groups {
namespace {

using monitor_detail::HttpResponse;
using SteadyClock = std::chrono::steady_clock;

// A request asks for a new report if the last is this old. It waits if that is twice as old.
constexpr std::chrono::seconds kReportEvery(2);
// The host waits a second for a node that is blocked, and the live page two for its answer.
constexpr std::chrono::milliseconds kReportWaitMax(1600);
constexpr std::chrono::seconds kReportAgeMax(10);

// All that the server says about one census.
struct HostReport {
  std::string metrics;
  std::string json;
  std::string why_unready;
  std::string why_unhealthy;
  SteadyClock::time_point taken = SteadyClock::now();
};

// The server's thread only says that it wants a report, and the strand of group 0 makes it. So
// requests get answers even while that strand hangs, and many cost no more than one.
class HostMonitor final : public monitor_detail::Supplement,
                          public std::enable_shared_from_this<HostMonitor> {
 public:
  explicit HostMonitor(const HostCorePtr& host) : host_(host) {}

  void on_sample() override {
    if (is_looking_ || !is_wanted()) return;
    const HostCorePtr host = host_.lock();
    if (host == nullptr) return;
    is_looking_ = true;
    host->status([self = shared_from_this()](HostStatus status) {
      self->publish(Census(std::move(status)));
    });
  }

  void close() override {
    const std::lock_guard lock(mutex_);
    is_closed_ = true;
    answered_.notify_all();
  }

  HttpResponse answer(std::string_view path, const Pages& plain) override {
    if (path == "/groups.js") return {200, kGroupsScript, "text/javascript; charset=utf-8"};
    if (path == "/groups") return groups_response();
    const bool is_probe = path == "/ready" || path == "/health";
    HttpResponse response = plain(is_probe ? "/ready" : path);
    if (response.status == 404)
      return {404, "this port serves /, /metrics, /events, /ready and /health\n"};
    if (response.status != 200) return response;
    if (is_probe) return probe(path == "/health");
    if (path == "/") {
      response.body.insert(response.body.rfind("</html>"), "<script src=\"groups.js\"></script>\n");
    } else if (const auto last = path == "/metrics" ? report() : nullptr) {
      response.body += last->metrics;
    }
    return response;
  }

 private:
  HttpResponse groups_response() {
    const std::shared_ptr<const HostReport> last = report();
    if (last == nullptr) return {503, "the host has not reported its groups\n"};
    return {200, last->json, "application/json"};
  }

  HttpResponse probe(bool is_strict) {
    const std::shared_ptr<const HostReport> last = report();
    if (last == nullptr || SteadyClock::now() - last->taken > kReportAgeMax) {
      return {503, "the host has not reported its groups\n"};
    }
    const std::string& why = is_strict ? last->why_unhealthy : last->why_unready;
    if (!why.empty()) return {503, why + '\n'};
    return {200, is_strict ? "healthy\n" : "ready\n"};
  }

  // Null, or old, if the host has not answered in time.
  std::shared_ptr<const HostReport> report() {
    std::unique_lock lock(mutex_);
    const SteadyClock::time_point now = SteadyClock::now();
    const auto age = report_ != nullptr ? now - report_->taken : SteadyClock::duration::max();
    if (age >= kReportEvery && !std::exchange(is_wanted_, true)) wanted_at_ = now;
    if (age >= 2 * kReportEvery) {
      answered_.wait_until(lock, wanted_at_ + kReportWaitMax,
                           [this] { return !is_wanted_ || is_closed_; });
    }
    return report_;
  }

  bool is_wanted() {
    const std::lock_guard lock(mutex_);
    return is_wanted_;
  }

  // A few bad groups must not take a machine away from all the others.
  void publish(const Census& census) {
    const bool is_unready = 2 * census.troubled > census.here;
    auto made = std::make_shared<const HostReport>(
        HostReport{metrics_.text_of(census), census_json(census),
                   is_unready ? census.trouble() : census.trouble_of_journal(), census.trouble()});
    is_looking_ = false;
    const std::lock_guard lock(mutex_);
    report_.swap(made);
    is_wanted_ = false;
    answered_.notify_all();
  }

  // These three belong to the strand.
  std::weak_ptr<HostCore> host_;
  CensusMetrics metrics_;
  bool is_looking_ = false;

  std::mutex mutex_;  // For all below.
  std::condition_variable answered_;
  std::shared_ptr<const HostReport> report_;
  SteadyClock::time_point wanted_at_;
  bool is_wanted_ = false;
  bool is_closed_ = false;
};

}  // namespace

absl::StatusOr<std::string> open_monitor(const Host& host, const std::string& address,
                                         MetricSource own, MonitorOptions options) {
  return monitor_detail::open_with(host.core(), address, std::move(own), options,
                                   std::make_shared<HostMonitor>(host.host_core()));
}

}  // namespace synod::groups
