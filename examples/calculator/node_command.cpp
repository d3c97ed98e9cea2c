#include "node_command.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include <asio/steady_timer.hpp>
#include <synod/serve.hpp>

#include "common/network.hpp"
#include "common/stats_file.hpp"
#include "line_server.hpp"
#include "optional_decorations.hpp"
#include "optional_parts.hpp"
#include "service.hpp"

namespace calculator {
namespace {

// For each of the two kinds of client.
std::size_t connections_max() { return examples::clients_max(4096) / 2; }

synod::ServeOptions serve_options(const NodeCommand& command, examples::Network& network) {
  synod::DecorationList decorations = synod::choose_decorations(command.decorations).value();
  if (command.lease.has_value()) set_lease(decorations, *command.lease);
  if (command.window.has_value()) set_window(decorations, *command.window);
  const std::string name = "node " + synod::to_string(command.id) + ": ";
  return {.node = command.node_options(),
          .clients = command.clients,
          .admin = command.admin,
          .communicator = network.at(command.own_address()),
          .storage = examples::storage_of(command.switches),
          .decorations = std::move(decorations),
          .log = [name](const std::string& line) { examples::log_line(name + line); },
          .logs_node = false,
          .shutdown_max = std::chrono::seconds(4)};
}

ServiceOptions service_options(const NodeCommand& command, const synod::ServeOptions& served) {
  ServiceOptions options{
      .clients = {.clients_max = connections_max(),
                  .tls = command.has_tls_clients() ? command.switches.tls : nullptr,
                  .users = command.users,
                  .allow_plain = command.plain_clients},
      .log = served.log};
  for (const auto& each : served.decorations) options.decorations.emplace_back(each->name());
  return options;
}

// All that runs beside the node.
class Front {
 public:
  Front(synod::Node<Calculator>& node, const NodeCommand& command, const ServiceOptions& options,
        const examples::Network& network)
      : command_(command),
        log_(options.log),
        service_(node, options),
        stats_(node.get_executor(), command.switches.stats_file, network, figures()),
        lines_(node.get_executor(),
               [this](std::string line) { return service_.answer(std::move(line)); },
               {.clients_max = connections_max(),
                .not_lines =
                    [this](asio::ip::tcp::socket client) {
                      service_.clients().serve(std::move(client));
                    }}),
        slow_start_(node.get_executor(), std::chrono::seconds(2)) {}

  // Takes the ports first, so that a taken one shows before a long journal is read.
  absl::Status prepare(const synod::Node<Calculator>& node) {
    slow_start_.async_wait([this](const asio::error_code& cancelled) {
      if (!cancelled) log_("still reading the journal: if it is small, check the disk");
    });
    absl::Status status = serves_lines() ? lines_.listen(command_.clients) : absl::OkStatus();
    if (status.ok()) status = stats_.start();
    if (!status.ok() || command_.monitor.empty()) return status;
    const absl::StatusOr<std::string> monitor = start_monitor(node, command_.monitor);
    if (monitor.ok()) log_("the live page is at http://" + *monitor + "/");
    return monitor.status();
  }

  absl::StatusOr<std::string> open(const std::string& address) {
    slow_start_.cancel();
    if (serves_lines()) {
      lines_.start();
    } else if (absl::Status status = service_.clients().listen(address); !status.ok()) {
      return status;
    }
    has_served_ = true;
    return serves_lines() ? lines_.address() : service_.clients().address() + " with TLS";
  }

  void begin_stop(const absl::Status& why) {
    has_failed_ = has_served_ && !why.ok();
    if (has_failed_) log_("stopped: " + std::string(why.message()));
    if (has_served_ || why.ok()) log_("stopping");
    slow_start_.cancel();
    lines_.stop();
  }

  void end_stop() {
    stats_.finish();
    lines_.close_within(std::chrono::milliseconds(200));
    if (has_failed_) log_("stopped");  // serve() says so only after a clean stop.
  }

 private:
  // Lines of text have no encryption and no users.
  [[nodiscard]] bool serves_lines() const { return !command_.has_tls_clients(); }

  examples::StatsFile::Source figures() {
    return [this](std::function<void(const examples::Figures&)> done) {
      service_.look([this, done](const synod::NodeStatus& status, std::uint64_t operations) {
        examples::Figures figures = examples::figures_of("node", status, command_.switches);
        figures.delivered = operations;
        done(figures);
      });
    };
  }

  const NodeCommand& command_;
  std::function<void(const std::string&)> log_;
  Service service_;
  examples::StatsFile stats_;
  LineServer lines_;
  asio::steady_timer slow_start_;
  bool has_served_ = false;
  bool has_failed_ = false;
};

}  // namespace

int run_node(const NodeCommand& command) {
  examples::Network network(command.switches);
  synod::ServeOptions options = serve_options(command, network);
  const ServiceOptions service = service_options(command, options);
  std::optional<Front> front;
  const auto prepare = [&](synod::Node<Calculator>& node) {
    return front.emplace(node, command, service, network).prepare(node);
  };
  return synod::serve<Calculator>(
      std::move(options),
      {.before_start = prepare,
       .after_stop = [&] { front->end_stop(); },
       .open_port = [&](const std::string& address) { return front->open(address); },
       .at_end = [&] { front.reset(); },
       .before_stop = [&](const absl::Status& why) { front->begin_stop(why); }});
}

}  // namespace calculator
