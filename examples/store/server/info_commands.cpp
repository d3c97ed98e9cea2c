// What the server is: INFO, ROLE, CONFIG and COMMAND. To a client, each node is a single master.
#include <unistd.h>

#include <absl/strings/str_cat.h>

#include "store/server/handler.hpp"

namespace store {
namespace {

// Each section's title, and its lines that are no Figure.
std::vector<std::pair<Text, std::string>> info_sections(const Server& server) {
  const Overview node = server.backend.overview();
  const std::string keys = absl::StrCat("db0:keys=", node.totals.keys,
                                        ",expires=", node.totals.expiring, ",avg_ttl=0\r\n");
  return {
      {"Server",
       absl::StrCat(
           "redis_version:", std::string(kRedisVersion),
           "\r\nserver_name:synod-store\r\nredis_mode:standalone\r\narch_bits:64\r\nprocess_id:",
           getpid(), "\r\nuptime_in_seconds:", seconds_since(server.started), "\r\n")},
      {"Clients", ""},
      {"Memory", absl::StrCat("maxmemory_policy:noeviction\r\nused_memory_human:",
                              node.totals.weight >> 20, "M\r\n")},
      {"Persistence", "loading:0\r\n"},
      {"Stats", ""},
      {"Replication", "role:master\r\nconnected_slaves:0\r\n"},
      {"Cluster", "cluster_enabled:0\r\n"},
      {"Synod", absl::StrCat("node:", node.node, "\r\nleader:", node.leader, "\r\n")},
      {"Keyspace", node.totals.keys > 0 ? keys : ""},
  };
}

void tell_info(Request& request) {
  const std::vector<Figure> figures = request.server.figures();
  std::string text;
  for (const auto& [title, lines] : info_sections(request.server)) {
    const auto selects = [section = lower(title)](Text word) {
      return is(word, section) || is(word, "all") || is(word, "default") || is(word, "everything");
    };
    if (request.left() > 0 && std::ranges::none_of(request.rest(), selects)) continue;
    text.append(text.empty() ? "# " : "\r\n# ").append(title).append("\r\n").append(lines);
    for (const Figure& figure : figures) {
      if (is(title, figure.section))
        absl::StrAppend(&text.append(figure.field), ":", figure.value, "\r\n");
    }
  }
  request.reply.verbatim(text);
}

void role(Request& request) {
  request.reply.array(3);
  request.reply.string("master");
  request.reply.integer(0);
  request.reply.array(0);
}

void cluster(Request& /*request*/) { fail("ERR This instance has cluster support disabled"); }

void config_get(Request& request) {
  const Settings& settings = request.server.settings;
  std::map<Text, std::string> values{
      {"appendfsync", "always"},
      {"appendonly", "yes"},
      {"cluster-enabled", "no"},
      {"databases", "1"},
      {"maxclients", std::to_string(settings.clients.count_max)},
      {"maxmemory", std::to_string(settings.memory_max)},
      {"maxmemory-clients", std::to_string(settings.clients.bytes_max)},
      {"maxmemory-policy", "noeviction"},
      {"notify-keyspace-events", ""},
      {"proto-max-bulk-len", std::to_string(kRequestBytesMax)},
      {"save", ""},
      {"timeout", "0"},
  };
  std::erase_if(values, [&](const auto& value) {
    const auto selects = [&](Text word) { return matches(lower(to_pattern(word)), value.first); };
    return std::ranges::none_of(request.words().subspan(2), selects);
  });
  request.reply.map(values.size());
  for (const auto& [name, value] : values) {
    request.reply.string(name);
    request.reply.string(value);
  }
}

void config_set(Request& /*request*/) {
  fail("ERR synod-store takes its settings from the command line");
}

std::vector<Text> command_names() {
  std::vector<Text> names;
  for (const Command& command : all_commands()) names.push_back(command.name);
  for (const auto& [name, command] : all_node_commands()) {
    if (name.find('|') == Text::npos && find_command(name) == nullptr) names.push_back(name);
  }
  return names;
}

std::vector<Text> flags_of(const Command* command) {
  if (command == nullptr) return {};
  if (command->effect == kGrows) return {"write", "denyoom"};
  return {command->effect == kReads ? "readonly" : command->effect == kWrites ? "write" : "pubsub"};
}

void describe_command(Reply& reply, Text name) {
  const Handler handler = Handler::of({&name, 1});
  if (handler.in_state == nullptr && handler.at_node == nullptr) return reply.null();
  reply.array(10);
  reply.string(handler.name());
  reply.integer(handler.arity());
  const std::vector<Text> flags = flags_of(handler.in_state);
  reply.set(flags.size());
  for (const Text flag : flags) reply.status(flag);
  KeyPositions keys = handler.in_state != nullptr ? handler.in_state->keys : kNoFixedKeys;
  if (is(name, "ssubscribe") || is(name, "sunsubscribe")) keys = kOnlyKeys;
  for (const int position : {keys.first, keys.last, keys.step}) reply.integer(position);
  for (int i = 0; i < 4; ++i) reply.set(0);  // Categories, tips, key specifications, subcommands.
}

void command_info(Request& request) {
  if (request.left() > 0 && !request.accept("info")) return list_subcommands(request);
  const std::vector<Text> all = command_names();
  const Words names = request.left() > 0 ? request.rest() : all;
  request.reply.array(names.size());
  for (const Text name : names) describe_command(request.reply, name);
}

void command_count(Request& request) { request.reply.integer(command_names().size()); }
void command_list(Request& request) { request.reply.strings(command_names()); }

}  // namespace

// COMMAND DOCS is missing on purpose: redis-cli then shows its own help.
NodeCommands info_commands() {
  return {
      {"cluster", -2, cluster},
      {"command", -1, command_info},
      {"command|count", 2, command_count},
      {"command|info", -2, command_info},
      {"command|list", 2, command_list},
      {"config", -2, list_subcommands},
      {"config|get", -3, config_get},
      {"config|set", -4, config_set},
      {"info", -1, tell_info},
      {"role", 1, role},
  };
}

}  // namespace store
