// synod-store: gives the state to synod::serve(), and puts a port for Redis clients in front of it.
#include <synod/config.hpp>

#include "store/node/gentle_stop.hpp"
#include "store/node/node_backend.hpp"
#include "store/node/options.hpp"
#include "store/node/port.hpp"
#include "store/node/upkeep.hpp"
#include "store/scripts/interpreter.hpp"

namespace store {
namespace {

// All that runs beside the node.
class Front {
 public:
  Front(synod::Node<Store>& node, const Options& options, std::shared_ptr<synod::Tls> tls,
        bool allow_plain)
      : local_(node.local()),
        clock_(node.decorate<AgreedClock>()),
        courier_(node.decorate<Courier>()),
        backend_(node, clock_, courier_, options),
        server_(backend_, options.settings),
        upkeep_(node, clock_, courier_, backend_, server_, options),
        port_(node.get_executor(), server_, std::move(tls), allow_plain, backend_.admin()),
        gentle_stop_(node.get_executor(), server_, port_, options.timeout / 3) {
    local_.listener = &server_;
  }
  ~Front() { local_.listener = nullptr; }

  absl::StatusOr<std::string> open(const std::string& address) {
    absl::StatusOr<std::string> opened = port_.open(address);
    if (opened.ok()) upkeep_.start(*opened);
    return opened;
  }
  void set_accounts(Accounts accounts) { server_.set_accounts(std::move(accounts)); }
  void stop() {
    gentle_stop_.cancel();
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
  Courier& courier_;
  NodeBackend backend_;
  Server server_;
  Upkeep upkeep_;
  Port port_;
  GentleStop gentle_stop_;
};

int run_store(Setup& setup) {
  synod::ServerConfig& config = setup.config();
  const synod::ServeOptions& served = config.options();
  const Options& options = setup.options();
  std::optional<Front> front;
  const auto prepare = [&, directory = served.directory, tls = served.tls,
                        allow_plain = served.client_port.allow_plain](synod::Node<Store>& node) {
    try {
      scripts::prepare();  // If it failed at the first script, the node would drop its state.
    } catch (const std::runtime_error& error) {
      return absl::ResourceExhaustedError(error.what());
    }
    options.settings.log("loading the snapshot and replaying the log in " + directory);
    front.emplace(node, options, tls, allow_plain);
    return absl::OkStatus();
  };
  config.set_metrics([&] { return front->metrics(); });
  config.on_reloaded([&] { front->set_accounts(setup.accounts()); });
  return synod::serve<Store>(
      config, {.before_start = prepare,
               .after_stop = [&] { front->stop(); },
               .open_port = [&](const std::string& address) { return front->open(address); },
               .at_end = [&] { front.reset(); }});
}

}  // namespace
}  // namespace store

int main(int count, char** words) {
  store::GentleStop::block_signals();
  store::Setup setup;
  const std::optional<int> status = setup.read({words + 1, words + count});
  return status.has_value() ? *status : store::run_store(setup);
}
