// Lets the Sentinel mode of client libraries find a node that works: see peers/sentinel.hpp. A node
// that is out of service names none. The client then asks the next one.
#include <random>

#include "store/server/handler.hpp"

namespace store {
namespace {

using Fields = std::vector<std::pair<Text, std::string>>;

void reply_fields(Reply& reply, const Fields& fields) {
  reply.map(fields.size());
  for (const auto& [name, value] : fields) {
    reply.string(name);
    reply.string(value);
  }
}

// An election does not end the service: commands wait for the next leader.
bool is_serving(const Server& server) {
  return server.is_in_service || server.backend.overview().is_ready;
}

// If this node is not serving, it describes itself.
Hello master_for(const Request& request) {
  Server& server = request.server;
  if (const Hello* other = is_serving(server) ? server.sentinel.name_master() : nullptr)
    return *other;
  const std::string& announced = server.settings.announced_address;
  const Address own = Address::of(announced.empty() ? request.client.local_address : announced);
  return {std::string(own.host), std::string(own.port), run_id()};
}

bool is_our_name(const Request& request) {
  return request[2] == request.server.settings.sentinel_name;
}

void check_name(const Request& request) {
  require(is_our_name(request), "ERR No such master with that name");
}

void get_master_address(Request& request) {
  if (!is_our_name(request) || !is_serving(request.server)) return request.reply.null_array();
  const Hello chosen = master_for(request);
  request.reply.strings(std::array{chosen.host, chosen.port});
}

void describe_master(Request& request) {
  const Hello chosen = master_for(request);
  const std::uint64_t members = request.server.backend.overview().members;
  const Fields fields{
      {"name", request.server.settings.sentinel_name},
      {"ip", chosen.host},
      {"port", chosen.port},
      {"runid", chosen.run_id},
      {"flags", is_serving(request.server) ? "master" : "s_down,o_down,master"},
      {"role-reported", "master"},
      {"config-epoch", "0"},
      {"num-slaves", "0"},
      {"num-other-sentinels", std::to_string(members - 1)},
      {"quorum", std::to_string(members / 2 + 1)},
  };
  reply_fields(request.reply, fields);
}

void master(Request& request) {
  check_name(request);
  describe_master(request);
}

void masters(Request& request) {
  request.reply.array(1);
  describe_master(request);
}

// No node is a replica to its clients.
void list_replicas(Request& request) {
  check_name(request);
  request.reply.array(0);
}

void list_sentinels(Request& request) {
  check_name(request);
  const Sentinel& sentinel = request.server.sentinel;
  std::vector<Fields> others;
  for (const auto& [id, peer] : sentinel.peers()) {
    const Hello& hello = peer.hello;
    if (hello.host.empty()) continue;
    others.push_back(
        {{"name", hello.run_id},
         {"ip", hello.host},
         {"port", hello.port},
         {"runid", hello.run_id},
         {"flags", sentinel.serves(peer) ? "sentinel" : "s_down,sentinel,disconnected"}});
  }
  request.reply.array(others.size());
  for (const Fields& fields : others) reply_fields(request.reply, fields);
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
      {"sentinel|replicas", 3, list_replicas},
      {"sentinel|sentinels", 3, list_sentinels},
      {"sentinel|slaves", 3, list_replicas},
  };
}

}  // namespace store
