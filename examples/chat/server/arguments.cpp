#include "chat/server/arguments.hpp"

#include <utility>

#include <absl/strings/str_cat.h>

namespace chat {
namespace {

constexpr std::uint64_t kPortMax = 65'535;

void add_identity(examples::CommandLine& line, ServerArguments& arguments) {
  line.number({"-i,--id", "ID", "This server, from 0 to COUNT - 1", "", true}, arguments.id, 0, 63);
  line.number({"-p,--port", "PORT", "The port for clients", "", true}, arguments.clients.port, 1,
              kPortMax);
  line.number({"-c,--count", "COUNT", "The number of servers", "", true}, arguments.count, 1, 64);
  add_name(line, arguments.name);
  line.milliseconds({"-t,--timeout", "MS", "Replace a leader after this silence (default 1000)"},
                    arguments.timeout);
}

void add_addresses(examples::CommandLine& line, ServerArguments& arguments,
                   std::uint64_t& peer_port) {
  line.add({"--peers", "HOST:PORT,...", "Where all servers listen for each other, by id"},
           [&arguments](const std::string& value) {
             arguments.peers = parse_addresses(value);
             return arguments.peers.empty() ? "addresses such as a:20000,b:20000" : "";
           });
  line.number({"--peer-port", "PORT", "Without --peers: server ID uses PORT + ID (default 20000)",
               "SYNOD_PEER_PORT"},
              peer_port, 1, kPortMax - 63);
  line.text({"--listen", "ADDRESS",
             "Listen here for clients (default 127.0.0.1), and with --peers for servers too"},
            arguments.clients.host);
  examples::add_transport_switches(line, arguments.switches, {"tcp", "multicast"});
}

void add_storage(examples::CommandLine& line, ServerArguments& arguments) {
  examples::add_storage_switches(line, arguments.switches);
  line.number({"--snapshot-every", "N", "Take a snapshot after N entries (default 10000)"},
              arguments.snapshot_every, 1, 1'000'000'000);
  line.flag("--fresh", "Discard this server's data first", arguments.is_fresh);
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

std::optional<int> parse_arguments(std::vector<std::string> words, ServerArguments& arguments) {
  std::uint64_t peer_port = 20'000;
  examples::CommandLine line("synod-chat-server", "One server of a replicated chat room.",
                             "The default data directory is synod-NAME-data/ID. In logs, --stats "
                             "and --cut-file, server 0 is node 1.");
  add_identity(line, arguments);
  add_addresses(line, arguments, peer_port);
  add_storage(line, arguments);
  examples::add_testing_switches(line, arguments.switches);
  if (const std::optional<int> status = line.parse(std::move(words))) return status;
  if (arguments.id >= arguments.count) return line.refuse("--id must be less than --count");
  if (!arguments.peers.empty() && arguments.peers.size() != arguments.count) {
    return line.refuse(
        absl::StrCat("--peers needs ", arguments.count, " addresses, as --count says"));
  }
  fill_defaults(arguments, peer_port);
  return std::nullopt;
}

}  // namespace chat
