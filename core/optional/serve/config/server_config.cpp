#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <iostream>
#include <utility>
#include <vector>

#include <absl/strings/str_join.h>

#include <synod/communicator.hpp>
#include <synod/config.hpp>
#include <synod/text.hpp>
#include <synod/tls.hpp>

#include "decoration_settings.hpp"
#include "member_settings.hpp"
#include "node_settings.hpp"
#include "start_check.hpp"
#include "user_settings.hpp"

namespace synod {
namespace {

constexpr char kLacksMonitor[] = "this program lacks the monitor: build it with -DSYNOD_MONITOR=ON";

absl::StatusOr<std::shared_ptr<Tls>> load_tls_if_built(
    [[maybe_unused]] const TlsFiles& files, [[maybe_unused]] const CertificateName& node,
    [[maybe_unused]] const std::vector<std::string>& hosts) {
#ifdef SYNOD_HAS_TLS
  return load_tls(files, node, hosts);
#else
  return absl::UnimplementedError("this program lacks TLS: build it with -DSYNOD_TLS=ON");
#endif
}

ServerConfig::MonitorOpener monitor_if_built([[maybe_unused]] const NodeCorePtr& node) {
#ifdef SYNOD_HAS_MONITOR
  return std::bind_front(monitor_detail::open, node);
#else
  return nullptr;
#endif
}

// SIGHUP would end the process until serve() takes it.
void ignore_early_hangups() {
  struct sigaction present = {};
  sigaction(SIGHUP, nullptr, &present);
  if (present.sa_handler == SIG_DFL) std::signal(SIGHUP, SIG_IGN);
}

SettingValue seconds_setting(std::chrono::seconds& target) {
  const auto read = [&target](const std::string& value) {
    Duration time{};
    std::string wanted = time_setting(time, std::chrono::seconds(1)).read(value);
    target = std::chrono::ceil<std::chrono::seconds>(time);
    return wanted;
  };
  return {.read = read, .show = [&target] { return std::to_string(target.count()) + "s"; }};
}

// The ports that serve anyone without TLS.
SettingValue insecure_setting(ServeOptions& options, MonitorOptions& monitor) {
  ClientPortOptions& port = options.client_port;
  const auto read = [&options, &port, &monitor](const std::string& value) {
    std::vector<std::string> names = split_list(value);
    const bool all = std::erase(names, "all") > 0;
    const auto take = [&](const char* name) { return std::erase(names, name) > 0 || all; };
    options.allow_plain = take("nodes");
    port.allow_plain = take("clients");
    port.http.allow_plain = take("http");
    monitor.allow_plain = take("monitor");
    return names.empty() ? "" : "all, or some of nodes, clients, http and monitor";
  };
  const auto show = [&options, &port, &monitor] {
    std::vector<std::string> names;
    if (options.allow_plain) names.emplace_back("nodes");
    if (port.allow_plain) names.emplace_back("clients");
    if (port.http.allow_plain.value_or(port.allow_plain)) names.emplace_back("http");
    if (monitor.allow_plain) names.emplace_back("monitor");
    return absl::StrJoin(names, ",");
  };
  return {.type = SettingType::kList, .read = read, .show = show};
}

}  // namespace

class ServerConfig::Implementation {
 public:
  Implementation(Settings& settings, ServeOptions defaults, ServerParts parts)
      : options(std::move(defaults)), settings_(settings), parts_(parts) {
    options.notifies_systemd = true;
    ignore_early_hangups();
    start_log();
    set_log_level(options.log_level);
    if (options.client_port.users.has_value())
      users = std::make_shared<const Users>(*options.client_port.users);
    settings.allow_file();
    if (parts.membership) members_.emplace(settings, options);
    config_detail::add_node_settings(settings, options.node);
    add_watching();
    add_access();
    if (parts.client_port) config_detail::add_client_port_settings(settings, options.client_port);
    settings.heading("Decorations");
    decorations_.emplace(settings, options.decorations);
    settings.heading("Options");
  }

  std::optional<int> read(std::vector<std::string> arguments) {
    if (const std::optional<int> status = settings_.parse(std::move(arguments))) return status;
    if (const std::string why = finish(); !why.empty()) return settings_.refuse(why);
    node_address = own_address(options);
    options.log_level = log_level();
    own_log_ = options.log;
    id_ = options.node.id;
    source_ = options.log_source.empty() ? "node " + to_string(id_) : options.log_source;
    if (names_files()) {
      absl::StatusOr<std::shared_ptr<Tls>> loaded = load_own_certificate();
      if (!loaded.ok()) return cannot_start(loaded.status());
      options.tls = *std::move(loaded);
    }
    if (settings_.only_checks()) return print();
    const std::string insecure = insecure_setting(options, monitor_options_).show();
    if (has_tls() && !insecure.empty()) {
      log(LogLevel::kWarning, "warning",
          "these ports also serve anyone without TLS: " + insecure +
              ". Drop --insecure when all nodes and clients use TLS");
    }
    if (users != nullptr) options.client_port.users = *users;
    if (!options.client_port.current_users)
      options.client_port.current_users = [this] { return users; };
    options.reload = [this, own = std::move(options.reload)] { return reload(own); };
    return std::nullopt;
  }

  [[nodiscard]] bool has_tls() const { return names_files() || had_tls_; }

  absl::Status open_monitor(const MonitorOpener& opener) {
    if (monitor_.empty()) return absl::OkStatus();
    if (!opener) return absl::UnimplementedError(kLacksMonitor);
    const absl::StatusOr<std::string> address = opener(monitor_, metrics, monitor_options_);
    if (address.ok())
      log(LogLevel::kInfo, "monitor", "the live page is at http://" + *address + "/");
    return address.status();
  }

  ServeOptions options;      // serve() takes them, so a reload must not read them.
  std::string node_address;  // This node's, after read().
  std::shared_ptr<const Users> users;
  std::function<void()> on_reloaded;
  MetricSource metrics;

 private:
  void add_watching() {
    settings_.heading("Operation");
    settings_.add({"admin", "--admin", "SOCKET",
                   "The admin port (default: admin.sock in the data directory)"},
                  text_setting(options.admin));
    settings_.add({"monitor", "--monitor", "HOST:PORT", "Serve metrics and a live page over HTTP"},
                  address_setting(monitor_));
    settings_.add({"shutdown_max"}, seconds_setting(options.shutdown_max));
    add_log_settings(settings_);
  }

  void add_access() {
    settings_.heading("Access");
    settings_.add(
        {"tls.directory", "--tls", "FILE|DIR",
         "Use TLS, with the file from `synod cert cluster`, or with ca.crt, tls.crt and tls.key"},
        text_setting(tls_directory_));
    settings_.add({"tls.file", "", "FILE"}, text_setting(tls_file_));
    settings_.add({"tls.authority", "", "FILE"}, text_setting(tls_files_.authority));
    settings_.add({"tls.certificate", "", "FILE"}, text_setting(tls_files_.certificate));
    settings_.add({"tls.key", "", "FILE"}, text_setting(tls_files_.key));
    settings_.add(
        {.key = "insecure",
         .flags = "--insecure",
         .help =
             "Serve anyone without TLS. After a =, only at some ports: nodes,clients,http,monitor",
         .repeats = true,
         .implied = "all"},
        insecure_setting(options, monitor_options_));
    settings_.add({.key = "users",
                   .flags = "--users",
                   .value_name = "NAME[:read|:admin][:HASH],...",
                   .help = "Serve only these users; `synod password` makes a hash",
                   .is_secret = true,
                   .reload = Reload::kWhileSet},
                  config_detail::users_setting(users));
  }

  [[nodiscard]] bool names_files() const {
    return !(tls_directory_ + tls_file_ + tls_files_.authority + tls_files_.certificate +
             tls_files_.key)
                .empty();
  }

  // Returns why the settings do not fit together.
  std::string finish() {
    if (std::string why = members_.has_value() ? members_->finish() : ""; !why.empty()) return why;
    if (std::string why = decorations_->finish(); !why.empty()) return why;
    // The key tls.directory has the flag, which overrides the configuration file.
    const TlsFiles usual = tls_directory_.empty() ? TlsFiles{tls_file_, tls_file_, tls_file_}
                                                  : TlsFiles::in(tls_directory_);
    for (const auto file : {&TlsFiles::authority, &TlsFiles::certificate, &TlsFiles::key}) {
      if (!names_files() || !(tls_files_.*file).empty()) continue;
      if ((usual.*file).empty())
        return "TLS needs tls.directory, tls.file, or all of tls.authority, tls.certificate and "
               "tls.key";
      tls_files_.*file = usual.*file;
    }
    if (parts_.client_port && users != nullptr && !has_tls()) return "--users needs --tls";
    own_name_ = {options.node.cluster, options.node.id};
    const ClientPortOptions& port = options.client_port;
    own_hosts_ = {own_address(options), options.listen, options.clients, port.advertise,
                  port.http.address};
    own_hosts_.append_range(port.http.hosts);
    std::string why = refusal_of(options.node);
    if (!why.empty() || !settings_.only_checks()) return why;
    if (!monitor_.empty() && !monitor_if_built(nullptr)) return kLacksMonitor;
    return config_detail::foreseen_trouble(options, monitor_, has_tls());
  }

  [[nodiscard]] absl::StatusOr<std::shared_ptr<Tls>> load_own_certificate() const {
    return load_tls_if_built(tls_files_, own_name_, own_hosts_);
  }

  [[nodiscard]] int cannot_start(const absl::Status& why) const {
    log(LogLevel::kError, "failed", "cannot start: " + std::string(why.message()));
    flush_log(std::chrono::seconds(1));
    return kServerCannotStart;
  }

  [[nodiscard]] int print() const {
    std::cout << settings_.text() << std::flush;
    if (std::cout.good()) return 0;
    std::cerr << "cannot write to standard output: " << std::strerror(errno) << '\n';
    return kServerFailed;
  }

  // The node follows its TLS files by itself. A reload checks them, so that its line in the log
  // tells whether the node can use them.
  absl::StatusOr<std::string> reload(const std::function<absl::StatusOr<std::string>()>& own) {
    const absl::StatusOr<Reloaded> reloaded = settings_.reload();
    if (!reloaded.ok()) return reloaded.status();
    if (on_reloaded) on_reloaded();
    if (!reloaded->need_restart.empty()) {
      log(LogLevel::kWarning, "needs_restart",
          "these settings have changed, but need a restart: " +
              absl::StrJoin(reloaded->need_restart, ", ") + ". Run --check-config first");
    }
    std::vector<std::string> done = reloaded->changed;
    const auto note = [&](const std::string& what, const absl::Status& status) {
      if (status.ok() && !what.empty()) done.push_back(what);
      if (status.ok()) return;
      log(LogLevel::kError, "reload_failed", "cannot reload: " + std::string(status.message()));
    };
    if (names_files()) note("the certificates", load_own_certificate().status());
    const absl::StatusOr<std::string> more = own ? own() : std::string();
    note(more.value_or(""), more.status());
    return done.empty() ? "the settings: nothing new applies" : absl::StrJoin(done, ", ");
  }

  void log(LogLevel level, const char* kind, std::string text) const {
    LogRecord record{
        level, own_log_ ? "" : source_, std::move(text), {{"node", id_.value()}, {"event", kind}}};
    own_log_ ? own_log_(describe(record)) : write_log(std::move(record));
  }

  Settings& settings_;
  ServerParts parts_;
  const bool had_tls_ = options.tls != nullptr;  // From the program.
  std::optional<config_detail::MemberSettings> members_;
  std::optional<config_detail::DecorationSettings> decorations_;
  std::string monitor_;
  MonitorOptions monitor_options_;
  std::string tls_directory_;  // Or the file of the cluster.
  std::string tls_file_;
  TlsFiles tls_files_;
  CertificateName own_name_;
  std::vector<std::string> own_hosts_;  // For the certificate that the node issues to itself.
  NodeId id_;
  std::string source_;
  std::function<void(const std::string&)> own_log_;
};

ServerConfig::ServerConfig(Settings& settings, ServeOptions defaults, ServerParts parts)
    : implementation_(std::make_unique<Implementation>(settings, std::move(defaults), parts)) {}

ServerConfig::~ServerConfig() = default;

void ServerConfig::use_communicator(std::function<CommunicatorFactory(const std::string&)> make) {
  implementation_->options.communicator = [config = implementation_.get(),
                                           make = std::move(make)](const HostContext& host) {
    return make(config->node_address)(host);
  };
}

std::optional<int> ServerConfig::read(std::vector<std::string> arguments) {
  return implementation_->read(std::move(arguments));
}

ServeOptions& ServerConfig::options() { return implementation_->options; }
bool ServerConfig::has_tls() const { return implementation_->has_tls(); }
std::shared_ptr<const Users> ServerConfig::users() const { return implementation_->users; }

void ServerConfig::on_reloaded(std::function<void()> hook) {
  implementation_->on_reloaded = std::move(hook);
}

void ServerConfig::set_metrics(MetricSource metrics) {
  implementation_->metrics = std::move(metrics);
}

absl::Status ServerConfig::open_monitor(const NodeCorePtr& node) {
  return open_monitor_with(monitor_if_built(node));
}

absl::Status ServerConfig::open_monitor_with(const MonitorOpener& opener) {
  return implementation_->open_monitor(opener);
}

void config_detail::refuse_users(Settings& settings) {
  settings.add_check([&settings]() -> std::string {
    return settings.is_given("users") ? "this program's client port has no list of users" : "";
  });
}

}  // namespace synod
