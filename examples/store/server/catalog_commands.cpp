// COMMAND: what each command does, and which of its words are keys. Proxies and libraries ask.
#include "store/server/handler.hpp"

namespace store {
namespace {

// Commands with a count of keys at this position. The keys follow it.
constexpr std::pair<Text, std::size_t> kKeyCounts[] = {
    {"blmpop", 2},      {"bzmpop", 2},     {"eval", 2},   {"eval_ro", 2},
    {"evalsha", 2},     {"evalsha_ro", 2}, {"lmpop", 1},  {"sintercard", 1},
    {"zdiff", 1},       {"zdiffstore", 2}, {"zinter", 1}, {"zintercard", 1},
    {"zinterstore", 2}, {"zmpop", 1},      {"zunion", 1}, {"zunionstore", 2},
};

// Redis calls these neither reads nor writes: they touch no value, or that depends on a subcommand.
constexpr Text kWithoutEffect[] = {"pubsub", "script", "select", "time",
                                   "watch",  "xgroup", "xinfo"};

// 0 if the command has none.
std::size_t key_count_position(Text name) {
  const auto* found = std::ranges::find(kKeyCounts, name, &std::pair<Text, std::size_t>::first);
  return found != std::end(kKeyCounts) ? found->second : 0;
}

bool exists(const Handler& handler) {
  return handler.in_state != nullptr || handler.at_node != nullptr;
}
bool reads_streams(Text name) { return name == "xread" || name == "xreadgroup"; }
bool runs_script(Text name) { return name.starts_with("eval"); }
bool is_about_channels(Text name) {
  return name.ends_with("publish") || name.ends_with("subscribe") || name.starts_with("pubsub|");
}
bool can_wait(Text name) {
  return name.starts_with("bl") || name.starts_with("br") || name.starts_with("bz") ||
         reads_streams(name);
}

KeyPositions fixed_keys(const Handler& handler) {
  if (handler.name() == "ssubscribe" || handler.name() == "sunsubscribe") return kOnlyKeys;
  return handler.in_state != nullptr ? handler.in_state->keys : kNoFixedKeys;
}

std::vector<Text> flags_of(const Handler& handler) {
  const Text name = handler.name();
  std::vector<Text> flags;
  if (is_about_channels(name)) {
    flags = {"pubsub"};
  } else if (runs_script(name)) {
    flags = {"noscript", "no_mandatory_keys"};
    if (name.ends_with("_ro")) flags.emplace_back("readonly");
  } else if (handler.in_state != nullptr && !std::ranges::contains(kWithoutEffect, name)) {
    flags = {handler.in_state->effect == kReads ? "readonly" : "write"};
    if (handler.in_state->effect == kGrows) flags.emplace_back("denyoom");
  }
  if (handler.rights() == Rights::kAdmin) flags.emplace_back("admin");
  if (handler.rights() == Rights::kNone) flags.emplace_back("no_auth");
  if (can_wait(name)) flags.emplace_back("blocking");
  if (key_count_position(name) != 0 || reads_streams(name) || name.starts_with("sort"))
    flags.emplace_back("movablekeys");
  return flags;
}

// Also finds a subcommand, such as "client|id".
Handler find_by_name(Text name) {
  const std::size_t bar = name.find('|');
  if (bar == Text::npos) return Handler::of({&name, 1});
  const Handler handler = Handler::of(std::array{name.substr(0, bar), name.substr(bar + 1)});
  return exists(handler) && is(name, handler.name()) ? handler : Handler();
}

std::vector<Text> names_of(bool with_subcommands) {
  std::vector<Text> names;
  for (const Command& command : all_commands()) names.push_back(command.name);
  for (const auto& [name, command] : all_node_commands()) {
    if (name.find('|') == Text::npos ? find_command(name) == nullptr : with_subcommands)
      names.push_back(name);
  }
  return names;
}

// All but the last field, which has the subcommands.
void begin_description(Reply& reply, const Handler& handler) {
  reply.array(10);
  reply.string(handler.name());
  reply.integer(handler.arity());
  const std::vector<Text> flags = flags_of(handler);
  reply.set(flags.size());
  for (const Text flag : flags) reply.status(flag);
  const KeyPositions keys = fixed_keys(handler);
  for (const int position : {keys.first, keys.last, keys.step}) reply.integer(position);
  for (int i = 0; i < 3; ++i) reply.set(0);  // Categories, tips and key specifications.
}

void describe(Reply& reply, const Handler& handler) {
  if (!exists(handler)) return reply.null();
  begin_description(reply, handler);
  const std::string prefix = std::string(handler.name()) + '|';
  std::vector<Handler> subcommands;
  for (auto at = all_node_commands().lower_bound(prefix);
       at != all_node_commands().end() && at->first.starts_with(prefix); ++at) {
    subcommands.push_back({.at_node = &at->second});
  }
  reply.set(subcommands.size());
  for (const Handler& subcommand : subcommands) {
    begin_description(reply, subcommand);
    reply.set(0);
  }
}

void command_info(Request& request) {
  if (request.left() > 0 && !request.accept("info")) return list_subcommands(request);
  const std::vector<Text> all = names_of(false);
  const Words names = request.left() > 0 ? request.rest() : all;
  require(names.size() <= 10'000, "ERR ask for at most 10000 commands at a time");
  request.reply.array(names.size());
  for (const Text name : names) describe(request.reply, find_by_name(name));
}

void command_count(Request& request) { request.reply.integer(names_of(false).size()); }

void command_list(Request& request) {
  request.next();
  std::vector<Text> names = names_of(true);
  if (request.accept("filterby", 2)) {
    require(!request.accept("aclcat"), "ERR synod-store has no categories of commands");
    const bool is_pattern = request.either("pattern", "module");
    const std::string pattern = lower(to_pattern(request.next()));
    std::erase_if(names, [&](Text name) { return !is_pattern || !matches(pattern, name); });
  }
  request.finish();
  request.reply.strings(names);
}

// Empty if the count is wrong.
Words counted_keys(Words words, std::size_t position) {
  const std::int64_t count = parse_integer(words[position]).value_or(0);
  const Words rest = words.subspan(position + 1);
  return count > 0 && count <= std::ssize(rest) ? rest.first(count) : Words();
}

// After STREAMS come the keys, and then as many ids.
Words stream_keys(Words words) {
  for (std::size_t i = is(words[0], "xreadgroup") ? 4 : 1; i < words.size(); ++i) {
    if (is(words[i], "streams")) return words.subspan(i + 1, (words.size() - i - 1) / 2);
  }
  return {};
}

Words sort_destination(Words words) {
  Words destination;
  for (std::size_t i = 2; i + 1 < words.size(); ++i) {
    if (is(words[i], "store")) destination = words.subspan(i + 1, 1);
    if (is(words[i], "by") || is(words[i], "get")) ++i;
  }
  return destination;
}

void command_getkeys(Request& request) {
  const Words words = request.words().subspan(2);
  const Handler handler = Handler::of(words);
  require(exists(handler), "ERR Invalid command specified");
  const Text name = handler.name();
  const bool has_subcommand = (name == "xgroup" || name == "xinfo") && !is(words[1], "help");
  const KeyPositions fixed = has_subcommand ? KeyPositions{2, 2, 1} : fixed_keys(handler);
  const std::size_t count_position = key_count_position(name);
  const bool has_movable_keys = count_position != 0 || reads_streams(name);
  require((fixed.first != 0 || has_movable_keys) && !is_about_channels(name),
          "ERR The command has no key arguments");
  require(has_arity(words, handler.arity()) && fixed.first < std::ssize(words),
          "ERR Invalid number of arguments specified for command");

  std::vector<Text> keys;
  const std::ptrdiff_t last = fixed.last < 0 ? std::ssize(words) + fixed.last : fixed.last;
  for (std::ptrdiff_t i = fixed.first; i != 0 && i <= last; i += fixed.step)
    keys.push_back(words[i]);
  Words more = name == "sort" ? sort_destination(words) : Words();
  if (has_movable_keys) {
    more = count_position != 0 ? counted_keys(words, count_position) : stream_keys(words);
    require(!more.empty() || runs_script(name), "ERR Invalid arguments specified for command");
  }
  keys.append_range(more);
  request.reply.strings(keys);
}

}  // namespace

// COMMAND DOCS is missing on purpose: redis-cli then shows its own help.
NodeCommands catalog_commands() {
  return {
      {"command", -1, command_info},
      {"command|count", 2, command_count},
      {"command|getkeys", -4, command_getkeys},
      {"command|info", -2, command_info},
      {"command|list", -2, command_list},
  };
}

}  // namespace store
