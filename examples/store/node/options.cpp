#include "store/node/options.hpp"

#include <sys/resource.h>

#include <charconv>
#include <random>

#include <absl/strings/ascii.h>
#include <absl/strings/str_join.h>
#include <synod/decorations/verification.hpp>
#include <synod/log.hpp>
#include <synod/text.hpp>

#include "store/limits.hpp"
#include "store/node/memory_limit.hpp"
#include "store/node/upkeep.hpp"
#include "store/server/handler.hpp"

namespace store {
namespace {

// A whole number of units, from 1 to `max`.
template <class Amount>
synod::SettingValue setting_in(Amount unit, std::uint32_t max, const char* wanted, Amount& target) {
  const auto read = [=, &target](const std::string& value) {
    std::uint32_t number = 0;
    const char* const end = value.data() + value.size();
    if (std::from_chars(value.data(), end, number).ptr != end || number == 0 || number > max)
      return wanted;
    target = unit * number;
    return "";
  };
  return {synod::SettingType::kNumber, read,
          [=, &target] { return std::to_string(target / unit); }};
}

// The bound catches a number of bytes, as Redis takes it.
synod::SettingValue mebibytes_setting(std::uint64_t& bytes) {
  return setting_in<std::uint64_t>(1u << 20, (1u << 24) - 1,
                                   "a number of MiB (not of bytes) from 1 to 16777215", bytes);
}

synod::SettingValue milliseconds_setting(synod::Duration& time) {
  return setting_in<synod::Duration>(std::chrono::milliseconds(1), 86'400'000,
                                     "a number of milliseconds from 1 to 86400000", time);
}

// Clients split the messages of Sentinel at spaces.
synod::SettingValue sentinel_name_setting(std::string& name) {
  const auto read = [&name](const std::string& value) {
    const auto is_odd = [](char each) {
      return absl::ascii_isspace(each) || absl::ascii_iscntrl(each) || each == '"' || each == '\'';
    };
    if (value.empty() || std::ranges::any_of(value, is_odd))
      return "a name without spaces and quotes";
    name = value;
    return "";
  };
  return {synod::SettingType::kText, read, [&name] { return name; }};
}

// A node can listen at any of its addresses, or at any port, but a client needs to know one.
synod::SettingValue announced_setting(std::string& address) {
  synod::SettingValue setting = synod::address_setting(address);
  setting.read = [read = setting.read](const std::string& value) -> std::string {
    if (std::string wanted = read(value); !wanted.empty()) return wanted;
    const auto [host, port] = Address::of(value);
    const bool is_any = host.empty() || host == "0.0.0.0" || host == "::" || host == "*" ||
                        port.find_first_not_of('0') == Text::npos;
    return is_any ? "a host and a port at which clients reach this node" : "";
  };
  return setting;
}

// Raises the limit of descriptors, and returns how many of them the clients may have.
std::size_t descriptors_for_clients() {
  constexpr std::size_t kForTheNode = 128;
  rlimit limit{};
  if (getrlimit(RLIMIT_NOFILE, &limit) != 0) return 512;
  const rlimit raised{limit.rlim_max, limit.rlim_max};
  if (setrlimit(RLIMIT_NOFILE, &raised) == 0) limit = raised;
  return std::max<std::size_t>(limit.rlim_cur, 2 * kForTheNode) - kForTheNode;
}

void log_line(const std::string& source, const std::string& line) {
  constexpr std::string_view kWarning = "warning: ";
  if (!line.starts_with(kWarning)) return synod::write_log({.text = source + ": " + line});
  synod::write_log({synod::LogLevel::kWarning, source, line.substr(kWarning.size())});
}

synod::ServeOptions default_options() {
  synod::ServeOptions options{.node = {.cluster = "synod-store"}};
  // A digest costs the store next to nothing.
  synod::set_options<synod::Verification>(options.decorations,
                                          {.interval = std::chrono::seconds(10)});
  // The leader hears nothing while it runs a script, and then while the others do. They notice the
  // end of its process at once, so only a leader that hangs or is cut off takes so long to replace.
  options.node.tuning.quorum_timeout = std::chrono::milliseconds(2 * kScriptMilliseconds);
  synod::Limits& limits = options.node.limits;
  limits.entry_bytes_max =
      kBatchBytesMax + (256u << 10);        // Small requests may precede a large one.
  limits.snapshot_part_bytes = 512u << 10;  // Commands wait while the node makes a part.
  return options;
}

std::string conflict_in(const Accounts& accounts, bool has_tls) {
  for (const auto& [name, user] : accounts.users.value_or(synod::Users())) {
    if (!has_tls && user.password_hashes.empty()) {
      return "without TLS for clients, each user in --users needs a hash from `synod password`";
    }
  }
  for (const std::string& name : accounts.admins) {
    if (!accounts.needs_login) return "--admins needs --users, or TLS for clients";
    if (accounts.rights_of(name) != Rights::kAdmin)
      return "--admins names '" + name + "', who may not write";
  }
  return "";
}

}  // namespace

Setup::Setup() : config_(line_, default_options(), {.client_port = false}) {
  add_admins();
  add_limits();
  add_sentinel();
  line_.add_check([this] { return conflict_in(accounts(), config_.has_tls()); });
}

void Setup::add_admins() {
  const auto read = [this](const std::string& list) {
    const std::vector<std::string> names = synod::split_list(list);
    admins_ = {names.begin(), names.end()};
    return "";
  };
  line_.heading("Access");
  line_.add({.key = "admins",
             .flags = "--admins",
             .value_name = "NAME,...",
             .help = "Users who may manage the cluster and its clients",
             .reload = synod::Reload::kAlways},
            {synod::SettingType::kList, read, [this] { return absl::StrJoin(admins_, ","); }});
}

void Setup::add_limits() {
  Settings& settings = options_.settings;
  settings.memory_max = available_memory() / 4;
  line_.heading("Limits");
  line_.add({"store.max_memory_mib", "--max-memory", "MIB",
             "For keys and values (default: a quarter of the memory)"},
            mebibytes_setting(settings.memory_max));
  line_.add({"store.client_memory_mib", "--client-memory", "MIB",
             "For the buffers of all clients (default 512)"},
            mebibytes_setting(settings.clients.bytes_max));
  line_.add({"store.max_clients", "--max-clients", "N", "Connections (default 10000)"},
            synod::number_setting(settings.clients.count_max, 1, 1'000'000));
  line_.add({"store.timeout_ms", "--timeout", "MS",
             "How long a command waits for a quorum (default 10000)"},
            milliseconds_setting(options_.timeout));
  line_.add({"", "--leader-timeout", "MS", "How long a leader may be silent (default 4000)"},
            milliseconds_setting(config_.options().node.tuning.quorum_timeout));
  line_.add({"store.gather_us", "--gather", "MICROSECONDS",
             "How long a write may wait for others (default 1000)"},
            synod::number_setting(options_.gather_microseconds, 0, 100'000));
}

void Setup::add_sentinel() {
  line_.heading("Sentinel");
  line_.add({"store.sentinel_name", "--sentinel-name", "NAME",
             "The master's name for Sentinel clients (default mymaster)"},
            sentinel_name_setting(options_.settings.sentinel_name));
  line_.add({"store.announce", "--announce", "HOST:PORT",
             "This node's address for them (default: where it listens for clients)"},
            announced_setting(options_.settings.announced_address));
}

Accounts Setup::accounts() {
  const std::shared_ptr<const synod::Users> users = config_.users();
  const bool needs_tls = config_.has_tls() && !config_.options().client_port.allow_plain;
  Accounts accounts{.needs_login = needs_tls || users != nullptr, .admins = admins_};
  if (users == nullptr) return accounts;
  accounts.users = *users;
  accounts.has_password = [users](Text user, Text password) {
    return synod::authenticate(*users, user, password).has_value();
  };
  return accounts;
}

std::optional<int> Setup::read(std::vector<std::string> arguments) {
  if (const std::optional<int> status = config_.read(std::move(arguments))) return status;
  options_.id = config_.options().node.id;
  Settings& settings = options_.settings;
  settings.accounts = accounts();
  // So the clients have moved when a new leader begins to serve.
  const synod::Duration silence = std::max<synod::Duration>(
      config_.options().node.tuning.quorum_timeout * 7 / 8, std::chrono::seconds(1));
  settings.sentinel_patience_ticks = static_cast<int>(silence / Upkeep::kTick);
  std::random_device random;
  settings.process = std::uniform_int_distribution<ProcessId>()(random);
  settings.clients.count_max = std::min(settings.clients.count_max, descriptors_for_clients());
  settings.log = [name = "node " + to_string(options_.id)](const std::string& line) {
    log_line(name, line);
  };
  return std::nullopt;
}

}  // namespace store
