#include <synod/monitor.hpp>

#include <mutex>
#include <optional>
#include <utility>

#include <absl/cleanup/cleanup.h>
#include <asio/steady_timer.hpp>

#include <synod/listener.hpp>
#include <synod/status_line.hpp>

#include "client/host_header.hpp"
#include "host/shared/reactor.hpp"
#include "host/tcp/socket_error.hpp"
#include "host/tcp/tcp_address.hpp"
#include "monitor/http_server.hpp"
#include "monitor/page.hpp"
#include "monitor/supplement.hpp"

namespace synod::monitor_detail {
namespace {

constexpr std::chrono::milliseconds kSampleEvery(200);
constexpr std::chrono::seconds kSampleAgeMax(5);

struct Sample {
  NodeStatus status;
  std::vector<Metric> own;
  std::chrono::steady_clock::time_point taken = std::chrono::steady_clock::now();
};

HttpResponse unavailable(std::string_view why) { return {503, one_line(why) + '\n'}; }

HttpResponse readiness_of(const Sample& sample) {
  if (sample.status.stall.has_value()) return unavailable(sample.status.stall->text);
  if (std::chrono::steady_clock::now() - sample.taken > kSampleAgeMax)
    return {503, "the node's thread hangs\n"};
  if (sample.status.failure != nullptr) return unavailable(sample.status.failure->detail);
  if (sample.status.pledged != RoundNum(0)) return unavailable(sample.status.participation_detail);
  if (sample.status.standing == Standing::kNoState && sample.status.divergence != nullptr)
    return unavailable(sample.status.participation_detail);
  if (sample.status.standing == Standing::kNoState) return {503, "the node has no state\n"};
  if (sample.status.participation != Participation::kActive) return {503, "the node is passive\n"};
  if (sample.status.is_unsure) return {503, "the node waits to be admitted again\n"};
  if (!sample.status.leader.is_known()) return {503, "the node reaches no leader\n"};
  if (sample.status.standing == Standing::kLagging) return {503, "the node is behind\n"};
  return {200, "ready\n"};
}

// Beyond readiness, no fault of the program is known.
HttpResponse health_of(const Sample& sample) {
  HttpResponse ready = readiness_of(sample);
  if (ready.status != 200) return ready;
  if (sample.status.divergence != nullptr) return unavailable(sample.status.divergence->detail);
  return {200, "healthy\n"};
}

std::string events_text(const NodeStatus& status) {
  std::string text;
  for (const PastEvent& event : *status.activity.history)
    text += time_text(event.time) + ' ' + one_line(event.text) + '\n';
  if (status.stall.has_value())
    text += time_text(status.stall->since) + ' ' + one_line(status.stall->text) + '\n';
  return text;
}

// The text of an exception often quotes an entry.
NodeStatus without_free_text(NodeStatus status) {
  if (status.failure == nullptr) return status;
  auto failure = std::make_shared<StateFailure>(*status.failure);
  failure->cause.clear();
  status.failure = std::move(failure);
  return status;
}

// The callers who may read more than a probe needs.
struct Audience {
  // Returns why the caller is not among them, or nothing.
  [[nodiscard]] std::string_view refusal_of(const HttpRequest& request) const {
    if (client_detail::is_foreign_host(request.host, {&own_name, 1}))
      return "a foreign web page may have sent this request: call the monitor by its IP address\n";
    if (is_anyone || refusal_of_caller(request.socket).empty()) return {};
    return "only the node's user and root may read this, on its machine: use a tunnel of SSH, or "
           "start the node with --insecure=monitor\n";
  }

  std::string own_name;  // The host in the monitor's address.
  bool is_anyone;
};

// The node's strand publishes samples, and the server's thread reads them. So requests cost the
// node nothing, and get answers even while it hangs. The pending timer keeps this object alive.
class Monitor : public std::enable_shared_from_this<Monitor> {
 public:
  Monitor(const NodeCorePtr& node, int socket, MetricSource own, Audience audience,
          std::shared_ptr<Supplement> more)
      : node_(node),
        audience_(std::move(audience)),
        own_(std::move(own)),
        supplement_(std::move(more)),
        timer_(node->executor()),
        server_(std::in_place, socket, std::bind_front(&Monitor::answer, this)) {}

  [[nodiscard]] bool is_running() const { return server_->is_running(); }
  [[nodiscard]] std::string failure() const { return server_->failure(); }

  void take_samples() {
    const NodeCorePtr node = node_.lock();
    if (node == nullptr || !server_.has_value()) return;
    auto sample = std::make_shared<const Sample>(
        Sample{node->status_without_digest(), own_ ? own_() : std::vector<Metric>()});
    if (supplement_ != nullptr) supplement_->on_sample();
    timer_.expires_after(kSampleEvery);
    timer_.async_wait(
        [self = shared_from_this()](const asio::error_code&) { self->take_samples(); });
    const std::lock_guard lock(mutex_);
    sample_.swap(sample);
  }

  void close() {
    if (!server_.has_value()) return;
    if (supplement_ != nullptr) supplement_->close();
    server_.reset();
    timer_.cancel();
  }

 private:
  // With what the watchdog reports now. The node may hang before its first sample.
  std::shared_ptr<const Sample> last_sample() {
    std::unique_lock lock(mutex_);
    std::shared_ptr<const Sample> last = sample_;
    lock.unlock();
    const NodeCorePtr node = node_.lock();  // Not the last owner: the node waits for close().
    std::optional<Stall> stall = node != nullptr ? node->stall() : std::nullopt;
    if (!stall.has_value()) return last;
    auto stalled = std::make_shared<Sample>(last ? *last : Sample{node->last_status(), {}});
    stalled->status.stall = std::move(stall);
    return stalled;
  }

  HttpResponse answer(const HttpRequest& request) {
    const std::string_view path = request.path;
    const std::string_view refusal = audience_.refusal_of(request);
    const bool is_trusted = refusal.empty();
    if (!is_trusted && path != "/metrics" && path != "/ready" && path != "/health")
      return {403, std::string(refusal)};
    const Supplement::Pages pages = std::bind_front(&Monitor::answer_for_node, this, is_trusted);
    HttpResponse response = supplement_ != nullptr ? supplement_->answer(path, pages) : pages(path);
    if (!is_trusted && response.status != 200)
      response.body = "unavailable: ask on the node's machine for the reason\n";
    return response;
  }

  HttpResponse answer_for_node(bool is_trusted, std::string_view path) {
    if (path == "/") return {200, kPageHtml, "text/html; charset=utf-8"};
    if (path == "/page.js") return {200, kPageScript, "text/javascript; charset=utf-8"};
    const std::shared_ptr<const Sample> sample = last_sample();
    if (sample == nullptr) return {503, "the node's executor has not run yet\n"};
    if (path == "/metrics")
      return {200,
              metrics_text(is_trusted ? sample->status : without_free_text(sample->status),
                           sample->own),
              "text/plain; version=0.0.4; charset=utf-8"};
    if (path == "/events") return {200, events_text(sample->status)};
    if (path == "/ready") return readiness_of(*sample);
    if (path == "/health") return health_of(*sample);
    return {404, "this port serves /, /metrics, /events, /ready and /health\n"};
  }

  std::weak_ptr<NodeCore> node_;
  const Audience audience_;
  MetricSource own_;
  std::shared_ptr<Supplement> supplement_;  // May be null.
  asio::steady_timer timer_;
  std::mutex mutex_;
  std::shared_ptr<const Sample> sample_;  // Guarded by mutex_.
  std::optional<HttpServer> server_;      // Last: its thread uses the other members.
};

}  // namespace

absl::StatusOr<std::string> open(const NodeCorePtr& node, const std::string& address,
                                 MetricSource own, MonitorOptions options) {
  return open_with(node, address, std::move(own), options, nullptr);
}

absl::StatusOr<std::string> open_with(const NodeCorePtr& node, const std::string& address,
                                      MetricSource own, MonitorOptions options,
                                      std::shared_ptr<Supplement> supplement) {
  const auto failed = [&](const std::string& why) {
    return absl::UnavailableError("cannot open the monitor at " + address + ": " + why);
  };
  const auto where = tcp_detail::parse_address(address);
  if (!where.has_value()) return failed("it is not of the form HOST:PORT");
  if (const absl::Status opened = open_reactor(node->executor()); !opened.ok())
    return failed(std::string(opened.message()));
  tcp_detail::TcpAcceptor acceptor(Strand(node->executor()));
  if (const absl::Status status = tcp_detail::listen_at(*where, Callers::kAnyone, acceptor);
      !status.ok())
    return failed(tcp_detail::with_advice(status));
  const std::string bound = tcp_detail::text_of(acceptor.local_endpoint());
  const auto monitor =
      std::make_shared<Monitor>(node, acceptor.release(), std::move(own),
                                Audience{where->host, options.allow_plain}, std::move(supplement));
  if (!monitor->is_running()) return failed(monitor->failure());
  node->run([monitor] { monitor->take_samples(); });
  const auto close = [weak = std::weak_ptr(monitor)] {
    if (const auto running = weak.lock()) running->close();
  };
  // If the context ends first, the node destroys this function without a call.
  node->post(&NodeCore::wait_stopped, [closer = absl::Cleanup(close)](const absl::Status&) mutable {
    std::move(closer).Invoke();
  });
  return bound;
}

}  // namespace synod::monitor_detail
