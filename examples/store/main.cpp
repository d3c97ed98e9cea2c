// synod-store: gives the state to synod::serve(), and puts a port for Redis clients in front of it.
#include <synod/monitor.hpp>
#include <synod/serve.hpp>

#include "common/switches.hpp"
#include "store/node/node_backend.hpp"
#include "store/node/options.hpp"
#include "store/node/port.hpp"
#include "store/node/upkeep.hpp"

namespace store {
namespace {

// All that runs beside the node.
class Front {
 public:
  Front(synod::Node<Store>& node, const Options& options, std::shared_ptr<synod::Tls> tls)
      : local_(node.local()),
        clock_(node.decorate<AgreedClock>()),
        backend_(node, clock_, options),
        server_(backend_, options.settings),
        upkeep_(node, clock_, backend_, server_, options),
        port_(node.get_executor(), server_, options.plain_clients ? nullptr : std::move(tls),
              backend_.admin()) {
    local_.listener = &server_;
  }
  ~Front() { local_.listener = nullptr; }

  absl::StatusOr<std::string> open(const std::string& address) {
    upkeep_.start();
    return port_.open(address);
  }
  void stop() {
    upkeep_.stop();
    backend_.stop();
    port_.close();
  }

  std::vector<synod::Metric> metrics() const {
    std::vector<synod::Metric> all;
    for (const Figure& figure : server_.figures()) {
      all.push_back({"store_" + std::string(figure.metric), std::string(figure.help),
                     static_cast<double>(figure.value)});
    }
    return all;
  }

 private:
  Store::Local& local_;
  AgreedClock& clock_;
  NodeBackend backend_;
  Server server_;
  Upkeep upkeep_;
  Port port_;
};

synod::ServeOptions serve_options(const Options& options, const std::shared_ptr<synod::Tls>& tls) {
  synod::NodeOptions node = options.node_options();
  node.limits.entry_bytes_max =
      kRequestBytesMax + (256u << 10);           // Small requests may precede a large one.
  node.limits.snapshot_part_bytes = 512u << 10;  // Commands wait while the node makes a part.
  node.tuning.quorum_timeout = options.leader_timeout;
  if (options.no_lease) node.tuning.lease_max = {};
  const std::string address = options.own_address();
  return {
      .node = std::move(node),
      .clients = options.clients,
      .directory = options.directory,
      .admin = options.admin,
      .communicator = tls != nullptr ? synod::tls(address, tls) : synod::tcp(address),
      .decorations = *synod::choose_decorations({.with = options.no_lease ? "" : "master_leases"}),
      .log = options.settings.log};
}

int run_store(const Options& options) {
  absl::StatusOr<std::shared_ptr<synod::Tls>> tls = nullptr;
  if (!options.certificates.empty())
    tls = synod::load_tls(synod::TlsFiles::in(options.certificates));
  std::optional<Front> front;
  const auto prepare = [&](synod::Node<Store>& node) {
    options.settings.log("loading the snapshot and replaying the log in " + options.directory);
    front.emplace(node, options, tls.value_or(nullptr));
    if (!tls.ok() || options.monitor.empty()) return tls.status();
    return synod::open_monitor(node, options.monitor, [&] { return front->metrics(); }).status();
  };
  return synod::serve<Store>(
      serve_options(options, tls.value_or(nullptr)),
      {.before_start = prepare,
       .after_stop = [&] { front->stop(); },
       .open_port = [&](const std::string& address) { return front->open(address); },
       .at_end = [&] { front.reset(); }});
}

}  // namespace
}  // namespace store

int main(int count, char** words) {
  store::Options options;
  if (const auto status = store::parse_options({words + 1, words + count}, options)) return *status;
  options.settings.log = [name = "node " + to_string(options.id) + ": "](const std::string& line) {
    examples::log_line(name + line);
  };
  return store::run_store(options);
}
