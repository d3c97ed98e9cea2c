#include "node_command.hpp"

#include <algorithm>
#include <chrono>
#include <csignal>
#include <cstdint>
#include <cstdlib>
#include <string>
#include <utility>

#include <asio/co_spawn.hpp>
#include <asio/detached.hpp>
#include <asio/io_context.hpp>
#include <asio/signal_set.hpp>
#include <asio/steady_timer.hpp>
#include <asio/use_awaitable.hpp>

#include "common/exit_status.hpp"
#include "common/network.hpp"
#include "common/stats_file.hpp"
#include "line_server.hpp"
#include "optional_decorations.hpp"
#include "service.hpp"

namespace calculator {
namespace {

constexpr std::size_t kClientsMax = 4096;

ServiceOptions service_options(const NodeCommand& command, examples::Network& network) {
  ServiceOptions options;
  options.node = command.node_options();
  options.communicator = network.at(command.own_address());
  options.storage = examples::storage_of(command.switches);
  options.admin = command.admin;
  options.monitor = command.monitor;
  options.clients = {.clients_max = examples::clients_max(kClientsMax) / 2,
                     .tls = command.has_tls_clients() ? command.switches.tls : nullptr,
                     .users = command.users,
                     .allow_plain = command.plain_clients};
  options.decorations = synod::choose_decorations(command.decorations).value();
  if (command.lease.has_value()) set_lease(options.decorations, *command.lease);
  if (command.window.has_value()) set_window(options.decorations, *command.window);
  return options;
}

std::string text_of(const absl::Status& status) {
  return std::string(status.message().data(), status.message().size());
}

// The life of one node: from start to signal.
class NodeProgram {
 public:
  explicit NodeProgram(const NodeCommand& command)
      : prefix_("node " + synod::to_string(command.id) + ": "),
        clients_address_(command.clients),
        serves_lines_(!command.has_tls_clients()),
        signals_(io_, SIGINT, SIGTERM),
        network_(command.switches),
        service_(io_, service_options(command, network_),
                 [this](const std::string& line) { log(line); }),
        stats_(io_.get_executor(), command.switches.stats_file, network_,
               figures(command.switches)),
        clients_(io_.get_executor(),
                 [this](std::string line) { return service_.answer(std::move(line)); },
                 {.clients_max = examples::clients_max(kClientsMax) / 2,
                  .not_lines = [this](asio::ip::tcp::socket client) {
                    service_.clients().serve(std::move(client));
                  }}) {}

  int run() {
    asio::co_spawn(io_, live(), asio::detached);
    io_.run();
    return exit_status_;
  }

 private:
  void log(const std::string& line) const { examples::log_line(prefix_ + line); }

  examples::StatsFile::Source figures(const examples::Switches& switches) {
    return [this, switches](std::function<void(const examples::Figures&)> done) {
      service_.look([switches, done](const synod::NodeStatus& status, std::uint64_t operations) {
        examples::Figures figures = examples::figures_of("node", status, switches);
        figures.delivered = operations;
        done(figures);
      });
    };
  }

  asio::awaitable<void> live() {
    signals_.async_wait([this](const asio::error_code& error, int) {
      if (!error) asio::co_spawn(io_, stop(), asio::detached);
    });
    asio::steady_timer slow_start(io_, std::chrono::seconds(2));
    slow_start.async_wait([this](const asio::error_code& cancelled) {
      if (!cancelled) log("still reading the journal: if it is small, check the disk");
    });
    absl::Status status = serves_lines_ ? clients_.listen(clients_address_) : absl::OkStatus();
    if (status.ok()) status = stats_.start();
    if (status.ok()) status = co_await service_.start();
    if (is_stopping_) co_return;
    if (status.ok() && !serves_lines_) status = service_.clients().listen(clients_address_);
    if (!status.ok()) {
      fail("cannot start: " + text_of(status), examples::kCannotStart);
      stats_.finish();
      signals_.cancel();
      clients_.close();
      (void)co_await service_.shut_down();
      co_return;
    }
    if (serves_lines_) clients_.start();
    log("serving clients at " +
        (serves_lines_ ? clients_.address() : service_.clients().address() + " with TLS"));
    asio::co_spawn(io_, watch(), asio::detached);
  }

  // A second signal ends the process at once.
  asio::awaitable<void> stop() {
    is_stopping_ = true;
    log("stopping");
    std::signal(SIGINT, SIG_DFL);
    std::signal(SIGTERM, SIG_DFL);
    clients_.stop();
    asio::steady_timer patience(io_, std::chrono::seconds(4));
    patience.async_wait([this](const asio::error_code& cancelled) {
      if (!cancelled) give_up();
    });
    const absl::Status status = co_await service_.shut_down();
    patience.cancel();
    if (!status.ok()) fail(text_of(status));
    stats_.finish();
    // Answers that were under way leave; a client that does not read them is not waited for.
    for (int i = 0; i < 20 && clients_.clients() > 0; ++i) {
      patience.expires_after(std::chrono::milliseconds(10));
      co_await patience.async_wait(asio::use_awaitable);
    }
    clients_.close();
    log("stopped");
  }

  // A node may be killed at any moment, so it need not wait for a disk that hangs.
  [[noreturn]] void give_up() {
    log("the shutdown did not finish within 4 seconds, so the process ends: check the disk");
    std::_Exit(examples::kFailed);
  }

  asio::awaitable<void> watch() {
    const absl::Status status = co_await service_.wait_stopped();
    if (status.ok()) co_return;
    fail("stopped: " + text_of(status));
    signals_.cancel();
    co_await stop();
  }

  void fail(const std::string& why, int exit_status = examples::kFailed) {
    log(why);
    exit_status_ = exit_status;
  }

  std::string prefix_;
  std::string clients_address_;
  bool serves_lines_;  // Lines of text have no encryption and no users.
  asio::io_context io_{1};
  asio::signal_set signals_;
  examples::Network network_;
  Service service_;
  examples::StatsFile stats_;
  LineServer clients_;
  bool is_stopping_ = false;
  int exit_status_ = examples::kFine;
};

}  // namespace

int run_node(const NodeCommand& command) {
  std::signal(SIGPIPE, SIG_IGN);  // If the log's reader has gone.
  return NodeProgram(command).run();
}

}  // namespace calculator
