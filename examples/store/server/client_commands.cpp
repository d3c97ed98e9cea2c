// Who a client is: HELLO, AUTH, ACL and CLIENT.
#include <absl/strings/ascii.h>
#include <absl/strings/str_cat.h>
#include <absl/strings/str_split.h>

#include <synod/text.hpp>

#include "store/server/handler.hpp"

namespace store {
namespace {

void authenticate(Request& request, Text user, Text password) {
  const Accounts& accounts = request.server.settings.accounts;
  const bool is_right =
      accounts.needs_login ? accounts.has_password(user, password) : user == "default";
  request.server.counters.failed_logins += !is_right;
  require(is_right, "WRONGPASS invalid username-password pair or user is disabled.");
  request.server.log_in(request.client, std::string(user));
}

void auth(Request& request) {
  require(request.left() <= 2, kSyntaxError);
  require(request.left() == 2 || request.server.settings.accounts.needs_login,
          "ERR AUTH <password> called without any password configured for the default user. Are "
          "you sure your configuration is correct?");
  authenticate(request, request.left() == 2 ? request[1] : "default", request.words().back());
  request.reply.ok();
}

Text to_client_name(Text word) {
  require(word.size() <= 256, "ERR a client's name may have at most 256 bytes");
  require(std::ranges::all_of(word, absl::ascii_isgraph),
          "ERR Client names cannot contain spaces, newlines or special characters.");
  return word;
}

void reply_hello(Client& client) {
  Reply reply = client.reply();
  reply.map(7);
  for (const Text word :
       std::array<Text, 5>{"server", "redis", "version", kRedisVersion, "proto"}) {
    reply.string(word);
  }
  reply.integer(static_cast<int>(client.protocol));
  reply.string("id");
  reply.integer(client.id);
  for (const Text word : {"mode", "standalone", "role", "master", "modules"}) reply.string(word);
  reply.array(0);
}

void hello(Request& request) {
  Client& client = request.client;
  auto version = static_cast<std::int64_t>(client.protocol);
  if (request.left() > 0)
    version = request.integer("ERR Protocol version is not an integer or out of range");
  require(version == 2 || version == 3, "NOPROTO unsupported protocol version");
  std::string name = client.name;
  Words login;
  while (request.left() > 0) {
    if (request.accept("auth", 2)) {
      login = request.next(2);
    } else if (request.accept("setname", 1)) {
      name = to_client_name(request.next());
    } else {
      fail("ERR Syntax error in HELLO option '" + excerpt(request.next()) + "'");
    }
  }
  if (!login.empty()) authenticate(request, login[0], login[1]);
  require(client.rights != Rights::kNone,
          "NOAUTH log in first, or use HELLO 3 AUTH <user> <password>");
  client.name = name;
  client.protocol = static_cast<Protocol>(version);
  reply_hello(client);
}

void acl_whoami(Request& request) { request.reply.string(request.client.user); }

template <bool kWithRules>
void acl_users(Request& request) {
  constexpr std::array kRules{"", "+@all -@write -@admin -publish -spublish", "+@all -@admin",
                              "+@all"};
  const Accounts& accounts = request.server.settings.accounts;
  std::vector<std::string> lines;
  for (const auto& [name, user] :
       accounts.users.value_or(synod::Users{{request.client.user, {}}})) {
    const char* rules = kRules[static_cast<std::size_t>(accounts.rights_of(name))];
    lines.push_back(kWithRules
                        ? absl::StrCat("user ", synod::escape_text(name, " "), " on ~* &* ", rules)
                        : name);
  }
  request.reply.strings(lines);
}

void acl_change(Request& /*request*/) {
  fail("ERR to change the users, restart each node with a new --users list");
}

void client_id(Request& request) { request.reply.integer(request.client.id); }

void client_getname(Request& request) {
  request.client.name.empty() ? request.reply.null() : request.reply.string(request.client.name);
}

void client_setname(Request& request) {
  request.client.name = to_client_name(request[2]);
  request.reply.ok();
}

void client_setinfo(Request& request) {
  request.next();
  const bool is_name = request.either("lib-name", "lib-ver");
  (is_name ? request.client.library : request.client.library_version) = to_client_name(request[3]);
  request.reply.ok();
}

void client_tracking(Request& request) {
  request.next();
  const bool is_on = request.either("on", "off");
  while (request.left() > 0) {
    if (request.accept("redirect", 1)) {
      request.integer();
    } else if (request.accept("prefix", 1)) {
      request.next();
    } else if (!request.accept("bcast") && !request.accept("noloop")) {
      request.either("optin", "optout");
    }
  }
  require(!is_on, "ERR synod-store has no tracking: a client's cache would be stale");
  request.reply.ok();
}

void client_getredir(Request& request) { request.reply.integer(-1); }

// Libraries expect the fields that are always 0 here.
std::string line_about(const Client& client, std::uint64_t id_base = 0) {
  const std::string flags =
      absl::StrCat(client.is_subscribed() ? "P" : "", client.transaction.is_open() ? "x" : "",
                   client.ticket != 0 ? "b" : "", client.allows_stale ? "r" : "");
  return absl::StrCat(
      "id=", id_base + client.id, " addr=", client.address, " laddr=", client.local_address,
      " fd=0 name=", client.name, " age=", seconds_since(client.connected),
      " idle=", seconds_since(client.last_input), " flags=", flags.empty() ? "N" : flags,
      " db=", static_cast<int>(client.database), " sub=", client.subscriptions[kChannel].size(),
      " psub=", client.subscriptions[kPattern].size(),
      " ssub=", client.subscriptions[kShardChannel].size(), " multi=", client.transaction.queued(),
      " qbuf=", client.input.size(),
      " qbuf-free=0 argv-mem=0 multi-mem=", client.transaction.held(),
      " rbs=0 rbp=0 obl=0 oll=0 omem=", client.output.size(), " tot-mem=", client.held(),
      " events=r cmd=", std::string(client.last_command),
      " user=", synod::escape_text(client.user, " "),
      " redir=-1 resp=", static_cast<int>(client.protocol), " lib-name=", client.library,
      " lib-ver=", client.library_version, "\n");
}

void client_info(Request& request) { request.reply.verbatim(line_about(request.client)); }

using Filter = std::function<bool(const Client&)>;

Text type_name_of(const Client& client) { return client.is_subscribed() ? "pubsub" : "normal"; }

Filter type_filter(Text word) {
  const std::string type = lower(word);
  require(std::set<Text>{"normal", "pubsub", "master", "replica", "slave"}.contains(type),
          "ERR Unknown client type '" + excerpt(word) + "'");
  return [type](const Client& client) { return type == type_name_of(client); };
}

Filter field_filter(std::string Client::* field, Text value) {
  return [field, value](const Client& client) { return client.*field == value; };
}

Filter take_ids(Request& request, bool kills) {
  const Text error = kills ? "ERR client-id should be greater than 0" : "ERR Invalid client ID";
  std::set<std::uint64_t> ids;
  do {
    const std::int64_t id = to_integer(request.next(), error);
    require(id > 0 || !kills, error);
    ids.insert(id);
  } while (request.left() > 0 && parse_integer(request.rest()[0]).has_value());
  return [ids = std::move(ids)](const Client& client) { return ids.contains(client.id); };
}

// Takes the value of the filter `name`.
Filter take_filter(Request& request, Text name, bool kills) {
  if (name == "id") return take_ids(request, kills);
  if (name == "type") return type_filter(request.next());
  if (name == "addr") return field_filter(&Client::address, request.next());
  if (name == "laddr") return field_filter(&Client::local_address, request.next());
  if (name == "skipme") {
    return [skips = request.either("yes", "no"), caller = &request.client](const Client& client) {
      return !skips || &client != caller;
    };
  }
  require(name == "user", kSyntaxError);
  const Text user = request.next();
  const Accounts& accounts = request.server.settings.accounts;
  require(!kills || user == "default" ||
              (accounts.needs_login && accounts.rights_of(std::string(user)) != Rights::kNone),
          "ERR No such user '" + excerpt(user) + "'");
  return field_filter(&Client::user, user);
}

// Takes filters such as "TYPE pubsub". Each replaces the one of its name in `filters`.
std::vector<Client*> take_clients(Request& request, std::map<std::string, Filter> filters,
                                  bool kills) {
  while (request.left() > 0) {
    const std::string name = lower(request.next());
    filters[name] = take_filter(request, name, kills);
  }
  std::vector<Client*> chosen;
  for (const auto& [id, client] : request.server.clients.by_id()) {
    const auto passes = [client = client](const auto& filter) { return filter.second(*client); };
    if (std::ranges::all_of(filters, passes)) chosen.push_back(client);
  }
  return chosen;
}

// RQ's workers look for their own connection. So each user sees theirs, and an administrator all.
bool is_shown(const Client& client, const ListRequest& request) {
  return request.sees_all || (client.rights != Rights::kNone && client.user == request.user);
}

// The id of another node's client has that node's number above these bits.
constexpr int kClientIdBits = 40;

// For the words "ID ID...": the first fields of the lines of other nodes' clients.
std::set<std::string> foreign_id_fields(Words words) {
  std::set<std::string> fields;
  if (words.empty() || !is(words[0], "id")) return {};
  for (const Text word : words.subspan(1)) {
    const std::optional<std::int64_t> id = parse_integer(word);
    if (!id.has_value()) return {};
    if (*id >> kClientIdBits > 0) fields.insert(absl::StrCat("id=", *id));
  }
  return fields;
}

std::string lines_beginning_with(const std::set<std::string>& fields, const std::string& lines) {
  std::string chosen;
  for (const absl::string_view line : absl::StrSplit(lines, '\n')) {
    if (fields.contains(std::string(line.substr(0, line.find(' ')))))
      absl::StrAppend(&chosen, line, "\n");
  }
  return chosen;
}

void client_list(Request& request) {
  request.next();
  std::set<std::string> ids = foreign_id_fields(request.rest());
  const bool is_by_type = request.left() == 2 && is(request[2], "type");
  const bool asks_others =
      request.may_suspend && (request.left() == 0 || is_by_type || !ids.empty());
  const std::vector<Client*> own = take_clients(request, {}, false);
  const ListRequest question{.user = request.client.user,
                             .sees_all = request.client.rights == Rights::kAdmin,
                             .type = is_by_type ? lower(request[3]) : ""};
  std::string lines;
  for (const Client* client : own) {
    if (is_shown(*client, question)) lines += line_about(*client);
  }
  std::vector<std::uint64_t> nodes;
  for (const auto& [id, peer] : request.server.sentinel.peers()) {
    if (asks_others && request.server.sentinel.is_alive(peer)) nodes.push_back(id);
  }
  if (nodes.empty()) return request.reply.verbatim(lines);
  request.client.job_bytes = lines.size();
  auto done = [&client = request.client, first = std::move(lines), ids = std::move(ids),
               resume = request.conversation.suspend()](const std::string& others) {
    client.job_bytes = 0;
    resume([&](Reply reply) {
      reply.verbatim(first + (ids.empty() ? others : lines_beginning_with(ids, others)));
    });
  };
  request.server.roll_call.ask(nodes, question, std::move(done));
}

void client_kill(Request& request) {
  request.next();
  const bool has_filters = request.left() > 1;
  std::map<std::string, Filter> filters;
  if (has_filters) {
    filters["skipme"] = [&](const Client& client) { return &client != &request.client; };
  } else {
    filters["addr"] = take_filter(request, "addr", true);
  }
  const std::vector<Client*> chosen = take_clients(request, std::move(filters), true);
  require(has_filters || !chosen.empty(), "ERR No such client");
  for (Client* client : chosen) {
    client->phase = Client::Phase::kEnding;
    if (client != &request.client) request.server.clients.drop(*client);
  }
  has_filters ? request.reply.integer(chosen.size()) : request.reply.ok();
}

}  // namespace

// The ids differ from those at the node that asks, so that CLIENT KILL there hits no other client.
std::string list_named_clients(const Server& server, const ListRequest& request) {
  const std::uint64_t id_base = (server.backend.overview().node % 4096 + 1) << kClientIdBits;
  std::string lines;
  for (const auto& [id, client] : server.clients.by_id()) {
    const bool has_type = request.type.empty() || request.type == type_name_of(*client);
    if (has_type && !client->name.empty() && is_shown(*client, request))
      lines += line_about(*client, id_base);
  }
  return lines;
}

NodeCommands client_commands() {
  return {
      {"acl", -2, list_subcommands},
      {"acl|deluser", -3, acl_change},
      {"acl|list", 2, acl_users<true>, Timing::kInOrder, Rights::kAdmin},
      {"acl|setuser", -3, acl_change},
      {"acl|users", 2, acl_users<false>, Timing::kInOrder, Rights::kAdmin},
      {"acl|whoami", 2, acl_whoami},
      {"auth", -2, auth, Timing::kAlone, Rights::kNone},
      {"client", -2, list_subcommands},
      {"client|getname", 2, client_getname},
      {"client|getredir", 2, client_getredir},
      {"client|id", 2, client_id},
      {"client|info", 2, client_info},
      {"client|kill", -3, client_kill, Timing::kInOrder, Rights::kAdmin},
      {"client|list", -2, client_list},
      {"client|setinfo", 4, client_setinfo},
      {"client|setname", 3, client_setname},
      {"client|tracking", -3, client_tracking},
      {"hello", -1, hello, Timing::kAlone, Rights::kNone},
  };
}

}  // namespace store
