// Lets the Sentinel mode of client libraries find a node that works. Every node takes writes, so
// each names itself as the master, or none if it is cut off. The client then asks the next one.
#include <random>

#include "store/server/handler.hpp"

namespace store {
namespace {

// An election does not end the service: commands wait for the next leader.
bool name_itself(Server& server) {
  const bool is_master = server.is_in_service || server.backend.overview().is_ready;
  server.has_named_itself |= is_master;
  return is_master;
}

Address master_address(const Request& request) {
  const std::string& announced = request.server.settings.announced_address;
  return Address::of(announced.empty() ? request.client.local_address : announced);
}

bool is_our_name(const Request& request) {
  return request[2] == request.server.settings.sentinel_name;
}

void check_name(const Request& request) {
  require(is_our_name(request), "ERR No such master with that name");
}

void get_master_address(Request& request) {
  if (!is_our_name(request) || !name_itself(request.server)) return request.reply.null_array();
  const Address address = master_address(request);
  request.reply.strings(std::array{address.host, address.port});
}

void describe_master(Request& request) {
  const Address address = master_address(request);
  const std::uint64_t members = request.server.backend.overview().members;
  const std::vector<std::pair<Text, std::string>> fields{
      {"name", request.server.settings.sentinel_name},
      {"ip", std::string(address.host)},
      {"port", std::string(address.port)},
      {"runid", run_id()},
      {"flags", name_itself(request.server) ? "master" : "s_down,o_down,master"},
      {"role-reported", "master"},
      {"config-epoch", "0"},
      {"num-slaves", "0"},
      {"num-other-sentinels", std::to_string(members - 1)},
      {"quorum", std::to_string(members / 2 + 1)},
  };
  request.reply.map(fields.size());
  for (const auto& [name, value] : fields) {
    request.reply.string(name);
    request.reply.string(value);
  }
}

void master(Request& request) {
  check_name(request);
  describe_master(request);
}

void masters(Request& request) {
  request.reply.array(1);
  describe_master(request);
}

// No node is a replica to its clients, and none knows where the others serve clients.
void list_others(Request& request) {
  check_name(request);
  request.reply.array(0);
}

void my_id(Request& request) { request.reply.string(run_id()); }

}  // namespace

Address Address::of(Text text) {
  const std::size_t colon = text.rfind(':');
  if (colon == Text::npos) return {text, "0"};
  Text host = text.substr(0, colon);
  if (host.starts_with('[') && host.ends_with(']')) host = host.substr(1, host.size() - 2);
  // This is how a socket for both kinds of address shows one of IPv4.
  constexpr Text kMapped = "::ffff:";
  if (host.starts_with(kMapped) && host.find('.') != Text::npos) host.remove_prefix(kMapped.size());
  return {host, text.substr(colon + 1)};
}

const std::string& run_id() {
  static const std::string kId = [] {
    std::random_device random;
    std::string id;
    while (id.size() < 40) id += Text("0123456789abcdef")[random() % 16];
    return id;
  }();
  return kId;
}

NodeCommands sentinel_commands() {
  return {
      {"sentinel", -2, list_subcommands},
      {"sentinel|get-master-addr-by-name", 3, get_master_address},
      {"sentinel|master", 3, master},
      {"sentinel|masters", 2, masters},
      {"sentinel|myid", 2, my_id},
      {"sentinel|replicas", 3, list_others},
      {"sentinel|sentinels", 3, list_others},
      {"sentinel|slaves", 3, list_others},
  };
}

}  // namespace store
