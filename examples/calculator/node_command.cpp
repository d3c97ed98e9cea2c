#include "node_command.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include <asio/steady_timer.hpp>
#include <synod/config.hpp>

#include "common/network.hpp"
#include "common/server_network.hpp"
#include "common/stats_file.hpp"
#include "line_server.hpp"
#include "service.hpp"

namespace calculator {
namespace {

ServiceOptions service_options(const synod::ServeOptions& served) {
  ServiceOptions options{.clients = served.client_port, .id = served.node.id};
  options.clients.tls = served.tls;
  for (const auto& each : served.decorations) options.decorations.emplace_back(each->name());
  return options;
}

// All that runs beside the node.
class Front {
 public:
  Front(synod::Node<Calculator>& node, const examples::Switches& switches,
        const ServiceOptions& options, const examples::Network& network)
      : switches_(switches),
        options_(options),
        service_(node, options),
        stats_(node.get_executor(), switches.stats_file, network, figures()),
        lines_(node.get_executor(),
               [this](std::string line) { return service_.answer(std::move(line)); },
               {.clients_max = options.clients.clients_max,
                .not_lines =
                    [this](asio::ip::tcp::socket client) {
                      service_.clients().serve(std::move(client));
                    },
                .callers =
                    options.clients.allow_plain ? synod::Callers::kAnyone : synod::Callers::kOwner,
                .on_refused = [this](const std::string& why) { report_refusal(why); }}),
        slow_start_(node.get_executor(), std::chrono::seconds(2)) {}

  // Takes the ports first, so that a taken one shows before a long journal is read.
  absl::Status prepare(const std::string& address) {
    slow_start_.async_wait([this](const asio::error_code& cancelled) {
      if (!cancelled) log("still reading the journal: if it is small, check the disk");
    });
    absl::Status status = serves_lines() ? lines_.listen(address) : absl::OkStatus();
    return status.ok() ? stats_.start() : status;
  }

  absl::StatusOr<std::string> open(const std::string& address) {
    slow_start_.cancel();
    if (serves_lines()) {
      if (absl::Status told = service_.clients().advertise(lines_.address()); !told.ok())
        return told;
      if (absl::Status status = service_.clients().listen_for_http(); !status.ok()) return status;
      lines_.start();
    } else if (absl::Status status = service_.clients().listen(address); !status.ok()) {
      return status;
    }
    has_served_ = true;
    const std::string http = service_.clients().http_address();
    return (serves_lines() ? lines_.address() : service_.clients().address() + " with TLS") +
           (http.empty() ? "" : " and HTTP at " + http);
  }

  void begin_stop(const absl::Status& why) {
    has_failed_ = has_served_ && !why.ok();
    if (has_failed_) log("stopped: " + std::string(why.message()), synod::LogLevel::kError);
    if (has_served_ || why.ok()) log("stopping");
    slow_start_.cancel();
    lines_.stop();
  }

  void end_stop() {
    stats_.finish();
    lines_.close_within(std::chrono::milliseconds(200));
    if (has_failed_) log("stopped");  // serve() says so only after a clean stop.
  }

 private:
  // Lines of text have no encryption and no users.
  [[nodiscard]] bool serves_lines() const {
    return options_.clients.tls == nullptr || options_.clients.allow_plain;
  }

  // Only the first, so that another user cannot fill the log.
  void report_refusal(const std::string& why) {
    if (!std::exchange(has_refused_, true))
      log("refused a client: " + why, synod::LogLevel::kWarning);
  }

  void log(std::string text, synod::LogLevel level = synod::LogLevel::kInfo) const {
    examples::log_of_node(options_.id, level, std::move(text));
  }

  examples::StatsFile::Source figures() {
    return [this](std::function<void(const examples::Figures&)> done) {
      service_.look([this, done](const synod::NodeStatus& status, std::uint64_t operations) {
        examples::Figures figures = examples::figures_of("node", status, switches_);
        figures.delivered = operations;
        done(figures);
      });
    };
  }

  const examples::Switches& switches_;
  const ServiceOptions& options_;
  Service service_;
  examples::StatsFile stats_;
  LineServer lines_;
  asio::steady_timer slow_start_;
  bool has_served_ = false;
  bool has_failed_ = false;
  bool has_refused_ = false;
};

}  // namespace

int run_node(NodeCommand& command) {
  synod::ServeOptions& options = command.config.options();
  const ServiceOptions service = service_options(options);
  const examples::Network network = examples::use_network(command.switches, options);
  std::optional<Front> front;
  const auto prepare = [&, address = options.clients](synod::Node<Calculator>& node) {
    return front.emplace(node, command.switches, service, network).prepare(address);
  };
  return synod::serve<Calculator>(
      command.config,
      {.before_start = prepare,
       .after_stop = [&] { front->end_stop(); },
       .open_port = [&](const std::string& address) { return front->open(address); },
       .at_end = [&] { front.reset(); },
       .before_stop = [&](const absl::Status& why) { front->begin_stop(why); }});
}

}  // namespace calculator
