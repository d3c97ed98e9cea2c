// The table `redis`.
#include "store/scripts/interpreter.hpp"
#include "store/scripts/run.hpp"

namespace store::scripts {
namespace {

// Raises an error that the client sees without Lua's prefix.
void demand(lua_State* lua, bool condition, Text error) {
  if (condition) return;
  push_error(lua, error);
  lua_error(lua);
}

// Makes the arguments the words of a command. Returns an error's text, or nothing.
Text take_words(lua_State* lua) {
  running->words.clear();
  for (int i = 1; i <= lua_gettop(lua); ++i) {
    if (lua_type(lua, i) == LUA_TNUMBER) {  // Lua itself would keep only 14 digits.
      push_text(lua, NumberText(lua_tonumber(lua, i), 17).text());
      lua_replace(lua, i);
    }
    if (lua_type(lua, i) != LUA_TSTRING) {
      return "ERR Lua redis lib command arguments must be strings or integers";
    }
    running->words.push_back(text_at(lua, i));
  }
  if (!running->words.empty()) return "";
  return "ERR Please specify at least one argument for this redis lib call";
}

template <bool kRaises>
int redis_call(lua_State* lua) {
  if (const Text error = take_words(lua); !error.empty()) {
    push_error(lua, error);
    return kRaises ? lua_error(lua) : 1;
  }
  run_command(*running);
  lua_settop(lua, 0);
  Text reply = running->reply;
  push_reply(lua, reply);
  return kRaises && running->reply.starts_with('-') ? lua_error(lua) : 1;
}

// There are no rights to single commands or keys.
int redis_acl_check_cmd(lua_State* lua) {
  const Text error = take_words(lua);
  demand(lua, error.empty(), error);
  demand(lua, is_known_command(running->words[0]),
         "ERR Invalid command passed to redis.acl_check_cmd()");
  lua_pushboolean(lua, 1);
  return 1;
}

template <bool kIsError>
int redis_reply(lua_State* lua) {
  if (lua_gettop(lua) != 1 || lua_type(lua, 1) != LUA_TSTRING) {
    push_error(lua, "ERR wrong number or type of arguments");
  } else if (kIsError) {
    const Text text = text_at(lua, 1);
    push_error(lua, text.substr(text.starts_with('-') ? 1 : 0));
  } else {
    lua_createtable(lua, 0, 1);
    lua_insert(lua, 1);
    lua_setfield(lua, 1, "ok");
  }
  return 1;
}

int redis_sha1hex(lua_State* lua) {
  demand(lua, lua_gettop(lua) == 1, "ERR wrong number of arguments");
  const Text text = text_at(lua, 1);
  spend(1000 + 2 * text.size());
  char sha[kShaBytes];
  sha1_of(text).copy(sha, kShaBytes);
  push_text(lua, {sha, kShaBytes});
  return 1;
}

// It writes nothing: each node would repeat the line, and again after a restart.
int redis_log(lua_State* lua) {
  demand(lua, lua_gettop(lua) >= 2, "ERR redis.log() requires two arguments or more.");
  demand(lua, lua_isnumber(lua, 1) != 0, "ERR First argument must be a number (log level).");
  const std::int64_t level = truncated(lua_tonumber(lua, 1));
  demand(lua, level >= 0 && level <= 3, "ERR Invalid debug level.");
  return 0;
}

int redis_setresp(lua_State* lua) {
  demand(lua, lua_gettop(lua) == 1, "ERR redis.setresp() requires one argument.");
  const std::int64_t version = truncated(lua_tonumber(lua, 1));
  demand(lua, version == 2 || version == 3, "ERR RESP version must be 2 or 3.");
  running->protocol = static_cast<Protocol>(version);
  return 0;
}

// All nodes get all writes, whatever the script asks for.
int redis_set_repl(lua_State* lua) {
  demand(lua, lua_gettop(lua) == 1, "ERR redis.set_repl() requires two arguments.");
  const std::int64_t flags = truncated(lua_tonumber(lua, 1));
  demand(lua, flags >= 0 && flags <= 3,
         "ERR Invalid replication flags. Use REPL_AOF, REPL_REPLICA, REPL_ALL or REPL_NONE.");
  return 0;
}

template <bool kValue>
int return_boolean(lua_State* lua) {
  lua_pushboolean(lua, kValue);
  return 1;
}

}  // namespace

void open_redis(lua_State* lua) {
  set_functions(lua, "redis",
                {{"acl_check_cmd", redis_acl_check_cmd},
                 {"breakpoint", return_boolean<false>},
                 {"call", redis_call<true>},
                 {"debug", [](lua_State* /*lua*/) { return 0; }},
                 {"error_reply", redis_reply<true>},
                 {"log", redis_log},
                 {"pcall", redis_call<false>},
                 {"replicate_commands", return_boolean<true>},
                 {"set_repl", redis_set_repl},
                 {"setresp", redis_setresp},
                 {"sha1hex", redis_sha1hex},
                 {"status_reply", redis_reply<false>}});
  constexpr std::pair<const char*, int> kConstants[] = {
      {"LOG_DEBUG", 0},    {"LOG_VERBOSE", 1},
      {"LOG_NOTICE", 2},   {"LOG_WARNING", 3},
      {"REPL_NONE", 0},    {"REPL_AOF", 1},
      {"REPL_REPLICA", 2}, {"REPL_SLAVE", 2},
      {"REPL_ALL", 3},     {"REDIS_VERSION_NUM", 0x07000f}};
  for (const auto& [name, value] : kConstants) {
    lua_pushinteger(lua, value);
    lua_setfield(lua, -2, name);
  }
  lua_pushliteral(lua, "7.0.15");
  lua_setfield(lua, -2, "REDIS_VERSION");
}

}  // namespace store::scripts
