// File: config.hpp
//
// Gives a server flags and a TOML configuration file for all of its options. Link synod::config.
//
//   int main(int count, char** words) {
//     return synod::serve<Chat>(count, words, {.node = {.cluster = "chat"}});
//   }
//
// See docs/how-to/deploy.md.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <synod/monitor.hpp>
#include <synod/serve.hpp>
#include <synod/settings.hpp>

namespace synod {

// The groups of settings that a program can do without.
struct ServerParts {
  // The node's id, the cluster's name and members, the addresses and the directory. A program that
  // leaves them out sets them in a check of its own.
  bool membership = true;
  // The limits of Synod's client port, and the rule that its users need TLS.
  bool client_port = true;
};

// Fills ServeOptions from flags and a file, and reloads users and the log's settings at SIGHUP.
class ServerConfig {
 public:
  // Adds a server's settings to `settings`, which must outlive this object. `defaults` apply where
  // the user gives nothing. Add your own settings and checks after this call.
  ServerConfig(Settings& settings, ServeOptions defaults, ServerParts parts = {});
  ~ServerConfig();
  ServerConfig(const ServerConfig&) = delete;
  ServerConfig& operator=(const ServerConfig&) = delete;

  // Gives the server your own communicator, which `make` gets this node's address for. Call it
  // before read(). With any communicator of yours, an address may be any text without `,` and `=`.
  void use_communicator(std::function<CommunicatorFactory(const std::string& address)> make);
  // Reads and checks the settings, loads the certificates, and answers --check-config. Returns the
  // exit status if the program is to end now: 0, kWrongSettings or kServerCannotStart. Call
  // set_log_writer() only after it. A reload that changes log.format replaces your writer.
  [[nodiscard]] std::optional<int> read(std::vector<std::string> arguments);
  // They are complete after read(). The program may change them before it calls serve().
  [[nodiscard]] ServeOptions& options();
  // Whether the settings name certificates.
  [[nodiscard]] bool has_tls() const;
  // The users that apply now; null if the settings list none.
  [[nodiscard]] std::shared_ptr<const Users> users() const;

  // `hook` runs on the node's thread after each reload that has succeeded.
  void on_reloaded(std::function<void()> hook);
  // The program's own metrics, for the monitor.
  void set_metrics(MetricSource metrics);
  // For serve(): opens the monitor, if the settings give its address.
  [[nodiscard]] absl::Status open_monitor(const NodeCorePtr& node);
  // Opens a monitor at the address, and returns where it listens.
  using MonitorOpener = std::function<absl::StatusOr<std::string>(
      const std::string& address, const MetricSource& own, const MonitorOptions& options)>;
  // For groups::serve(): as open_monitor(), with another kind of monitor. Null: it is not built.
  [[nodiscard]] absl::Status open_monitor_with(const MonitorOpener& opener);

 private:
  class Implementation;
  std::unique_ptr<Implementation> implementation_;
};

namespace config_detail {
// For a program with a port of its own, which would not check the users.
void refuse_users(Settings& settings);
}  // namespace config_detail

// Runs the server that `config` has read, and takes its options. `for_state` is as in
// synod/serve.hpp.
template <class S, class... ForState>
[[nodiscard]] int serve(ServerConfig& config, ServeHooks<S> hooks = {}, ForState... for_state) {
  hooks.before_start = [&config, own = std::move(hooks.before_start)](Node<S>& node) {
    const absl::Status prepared = own ? own(node) : absl::OkStatus();
    return prepared.ok() ? config.open_monitor(node.core()) : prepared;
  };
  return serve<S>(std::move(config.options()), std::move(hooks), std::move(for_state)...);
}

// Reads the arguments of main() and the file that they name, and runs the server.
template <class S>
[[nodiscard]] int serve(int count, const char* const* words, ServeOptions defaults = {},
                        ServeHooks<S> hooks = {}) {
  const std::string path = count > 0 ? words[0] : "server";
  Settings settings(path.substr(path.rfind('/') + 1), "Runs one node of a cluster.");
  ServerConfig config(settings, std::move(defaults), {.client_port = !hooks.open_port});
  if (hooks.open_port) config_detail::refuse_users(settings);
  const std::optional<int> status = config.read({words + (count > 0 ? 1 : 0), words + count});
  return status.has_value() ? *status : serve<S>(config, std::move(hooks));
}

}  // namespace synod
