#include "store/server/handler.hpp"

#include <synod/text.hpp>

namespace store {
namespace {

// Commands of Redis that the store lacks, between spaces, and what their user should know.
constexpr std::pair<Text, Text> kLeftOut[] = {
    {" fcall fcall_ro function ", "has no functions: use EVAL"},
    {" geoadd geodist geohash geopos georadius georadiusbymember geosearch geosearchstore pfadd "
     "pfcount pfmerge ",
     "has no geospatial indexes and no HyperLogLog"},
    {" save bgsave bgrewriteaof lastsave dump restore migrate sync psync ",
     "syncs every write, and has no RDB format: use `synod backup`"},
    {" replicaof slaveof failover ", "elects its leader itself: see SYNOD HELP"},
    {" shutdown ", "stops when it gets SIGTERM"},
};

std::string unknown_command(Words words) {
  const std::string name = excerpt(words[0]);
  if (name.starts_with(synod::kByteOrderMark) || name.starts_with("\xff\xfe") ||
      name.starts_with("\xfe\xff")) {
    return "ERR unknown command '" + synod::printable_text(name) +
           "': it begins with a byte order mark. Save the file as UTF-8 without one";
  }
  for (const auto& [names, reason] : kLeftOut) {
    if (names.find(' ' + lower(name) + ' ') == Text::npos) continue;
    return "ERR unknown command '" + name + "': synod-store " + std::string(reason);
  }
  std::string shown;
  for (std::size_t i = 1; i < words.size() && shown.size() < 128; ++i) {
    shown += "'" + excerpt(words[i], 128 - shown.size()) + "' ";
  }
  return "ERR unknown command '" + name + "', with args beginning with: " + shown;
}

std::string unknown_subcommand(Words words) {
  return "ERR unknown subcommand '" + excerpt(words[1]) + "'. Try " + upper(words[0]) + " HELP.";
}

const NodeCommand* find_node_command(const std::string& name) {
  const auto found = all_node_commands().find(name);
  return found != all_node_commands().end() ? &found->second : nullptr;
}

bool suits_a_subscriber(Text name) {
  return name.ends_with("subscribe") || name == "ping" || name == "quit" || name == "reset";
}

}  // namespace

const std::map<Text, NodeCommand>& all_node_commands() {
  static const auto kAll = [] {
    std::map<Text, NodeCommand> all;
    for (const auto group : {catalog_commands, client_commands, connection_commands, info_commands,
                             pubsub_commands, sentinel_commands, synod_commands}) {
      for (const NodeCommand& command : group()) all.emplace(command.name, command);
    }
    return all;
  }();
  return kAll;
}

Handler Handler::of(Words words) {
  const std::string name = lower(words[0]);
  if (name.find('|') != Text::npos) return {};
  Handler handler{find_command(name), find_node_command(name)};
  if (handler.at_node == nullptr || words.size() == 1) return handler;
  const NodeCommand* subcommand = find_node_command(name + '|' + lower(words[1].substr(0, 32)));
  return subcommand != nullptr ? Handler{.at_node = subcommand} : handler;
}

Rights Handler::rights() const {
  if (in_state == nullptr) return at_node->rights;
  return in_state->effect == kReads ? Rights::kRead : Rights::kWrite;
}

std::string Handler::refusal(const Client& client, Words words) const {
  if (in_state == nullptr && at_node == nullptr) return unknown_command(words);
  const auto quoted = [this] { return "'" + std::string(name()) + "'"; };
  if (!has_arity(words, arity()))
    return "ERR wrong number of arguments for " + quoted() + " command";
  if (at_node != nullptr && at_node->run == list_subcommands && !is(words[1], "help")) {
    return unknown_subcommand(words);
  }
  if (client.rights < rights()) {
    if (client.rights == Rights::kNone) return "NOAUTH Authentication required.";
    return "NOPERM this user has no permissions to run the " + quoted() + " command";
  }
  if (client.transaction.is_open() && timing() == Timing::kAlone) {
    return "ERR Command not allowed inside a transaction";
  }
  if (client.only_listens() && !suits_a_subscriber(name())) {
    return "ERR Can't execute " + quoted() +
           ": only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this "
           "context";
  }
  return "";
}

void list_subcommands(Request& request) {
  require(is(request[1], "help"), unknown_subcommand(request.words()));
  const std::string prefix = lower(request[0]) + '|';
  require(request.words().size() == 2,
          "ERR wrong number of arguments for '" + prefix + "help' command");
  std::vector<std::string> lines{upper(request[0]) + " has these subcommands:"};
  for (const auto& [name, command] : all_node_commands()) {
    if (name.starts_with(prefix)) lines.push_back(upper(name.substr(prefix.size())));
  }
  request.reply.strings(lines);
}

}  // namespace store
