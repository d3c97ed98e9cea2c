#include "chat/server/arguments.hpp"

#include <algorithm>
#include <utility>

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include "chat/server/data_directory.hpp"

namespace chat {
namespace {

constexpr std::uint64_t kPortMax = 65'535;

// A number without a default, whose variable is above `max` until it is given.
synod::SettingValue required_number(std::uint64_t& target, std::uint64_t min, std::uint64_t max) {
  target = max + 1;
  synod::SettingValue value = synod::number_setting(target, min, max);
  value.show = [&target, max] { return target > max ? "" : std::to_string(target); };
  return value;
}

synod::SettingValue host_setting(std::string& host) {
  const auto read = [&host](const std::string& value) {
    host = examples::parse_host(value);
    return host.empty() ? "a host without a port, such as 0.0.0.0" : "";
  };
  return {.read = read, .show = [&host] { return host; }};
}

synod::ServeOptions default_options() {
  // README.md says why this delay is enough here.
  return {.node = {.founding_delay = std::chrono::milliseconds(100),
                   .found = synod::Found::kAutomatically},
          .decorations =
              synod::choose_decorations({.with = "snapshots", .without = "membership"}).value()};
}

void fill_defaults(ServerArguments& arguments, std::uint64_t peer_port) {
  const bool is_multicast = arguments.switches.transport == "multicast";
  const bool has_own_host =
      !is_multicast && !arguments.peers.empty() && !arguments.clients.host.empty();
  for (std::uint64_t id = arguments.peers.size(); id < arguments.count; ++id) {
    arguments.peers.push_back(is_multicast ? Address{"239.255.20.0", peer_port}
                                           : Address{"127.0.0.1", peer_port + id});
  }
  arguments.own_peer = arguments.peers[arguments.id];
  if (has_own_host) arguments.own_peer.host = arguments.clients.host;
  if (arguments.clients.host.empty()) arguments.clients.host = "127.0.0.1";
  std::string& directory = arguments.switches.data_dir;
  if (directory.empty()) directory = absl::StrCat("synod-", arguments.name, "-data/", arguments.id);
}

}  // namespace

ServerSetup::ServerSetup()
    : line_("synod-chat-server", "One server of a replicated chat room.",
            "The default data directory is synod-NAME-data/ID. In logs, --stats and --cut-file, "
            "server 0 is node 1."),
      config_(line_, default_options(), {.membership = false}) {
  add_identity();
  add_addresses();
  add_storage();
  examples::add_testing_switches(line_, arguments_.switches);
  line_.add_check([this] { return std::exchange(is_finished_, true) ? "" : finish(); });
}

void ServerSetup::add_identity() {
  line_.add({"id", "-i,--id", "ID", "This server, from 0 to COUNT - 1", "", true},
            required_number(arguments_.id, 0, 63));
  line_.add({"port", "-p,--port", "PORT", "The port for clients", "", true},
            required_number(arguments_.clients.port, 1, kPortMax));
  line_.add({"count", "-c,--count", "COUNT", "The number of servers", "", true},
            required_number(arguments_.count, 1, 64));
  add_name(line_, arguments_.name);
  line_.add(
      {"timeout_ms", "-t,--timeout", "MS", "Replace a leader after this silence (default 1000)"},
      examples::milliseconds_setting(arguments_.timeout));
}

void ServerSetup::add_addresses() {
  std::vector<Address>& peers = arguments_.peers;
  const auto read = [&peers](const std::string& value) {
    peers = parse_addresses(value);
    return peers.empty() ? "addresses such as a:20000,b:20000" : "";
  };
  const auto show = [&peers] {
    return absl::StrJoin(peers, ",",
                         [](std::string* text, const Address& peer) { *text += peer.text(); });
  };
  line_.add({"peers", "--peers", "HOST:PORT,...", "Where all servers listen for each other, by id"},
            {synod::SettingType::kList, read, show});
  line_.add({"peer_port", "--peer-port", "PORT",
             "Without --peers: server ID uses PORT + ID (default 20000)", "SYNOD_PEER_PORT"},
            synod::number_setting(peer_port_, 1, kPortMax - 63));
  line_.add({"listen", "--listen", "ADDRESS",
             "Listen here for clients (default 127.0.0.1), and with --peers for servers too"},
            host_setting(listen_));
  examples::add_transport_switches(line_, arguments_.switches, {"tcp", "multicast"});
}

void ServerSetup::add_storage() {
  examples::add_storage_switches(line_, arguments_.switches);
  line_.add({"snapshot_every", "--snapshot-every", "N",
             "Take a snapshot after N entries (default 10000)"},
            synod::number_setting(arguments_.snapshot_every, 1, 1'000'000'000));
  line_.flag("--fresh", "Discard this server's data first", arguments_.is_fresh);
}

// These settings follow --timeout and --snapshot-every, unless they are given themselves.
void ServerSetup::derive_settings() {
  const auto time = [this](int tenths) {
    const synod::Duration part = arguments_.timeout * tenths / 10;
    return absl::StrCat(std::max<synod::Duration>(part, std::chrono::milliseconds(1)).count(),
                        "us");
  };
  const std::string entries = std::to_string(arguments_.snapshot_every);
  for (const auto& [key, value] :
       {std::pair("tuning.quorum_timeout", time(10)), std::pair("tuning.idle_interval", time(10)),
        std::pair("tuning.campaign_timeout", time(6)),
        std::pair("tuning.retransmit_after", time(1)),
        std::pair("decorations.snapshots.notice", time(1)),
        std::pair("decorations.snapshots.entries", entries),
        // A server that is further behind gets a snapshot.
        std::pair("limits.retained_entries_max", entries),
        std::pair("found_alone", std::string(arguments_.count == 1 ? "true" : "false"))}) {
    if (!line_.is_given(key)) (void)line_.set(key, value);
  }
}

// Returns why the settings do not fit together.
std::string ServerSetup::finish() {
  if (arguments_.id >= arguments_.count) return "--id must be less than --count";
  if (!arguments_.peers.empty() && arguments_.peers.size() != arguments_.count)
    return absl::StrCat("--peers needs ", arguments_.count, " addresses, as --count says");
  if (config_.has_tls() && arguments_.switches.transport != "tcp")
    return "--tls needs --transport tcp";
  arguments_.clients.host = listen_;
  fill_defaults(arguments_, peer_port_);
  derive_settings();
  std::vector<std::string> addresses;
  for (const Address& peer : arguments_.peers) addresses.push_back(peer.text());
  for (const std::string& address : addresses) {
    std::string why = examples::refusal_of_address(address, arguments_.switches.transport);
    if (line_.only_checks() && !why.empty()) return why;
  }
  synod::ServeOptions& options = config_.options();
  if (arguments_.switches.is_durable())
    options.directory = absl::StrCat(arguments_.switches.data_dir, "/", kJournalFolder);
  options.node.id = synod::NodeId(arguments_.id + 1);
  options.node.cluster = arguments_.name;
  options.node.members = synod::members_at(addresses);
  options.clients = arguments_.clients.text();
  if (arguments_.own_peer.text() != addresses[arguments_.id])
    options.listen = arguments_.own_peer.text();
  options.log_source = absl::StrCat("server ", arguments_.id, " (node ", arguments_.id + 1, ")");
  return {};
}

}  // namespace chat
