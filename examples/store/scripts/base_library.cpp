// Lua's basic functions, and the libraries coroutine, table, math and bit. What could differ
// between nodes, or escape the meter, is replaced or removed.
#include <algorithm>
#include <array>
#include <cstdio>
#include <cstring>

#include "store/scripts/run.hpp"

extern "C" int luaopen_bit(lua_State* lua);

namespace store::scripts {
namespace {

// Runs the function that the running one has replaced.
int call_original(lua_State* lua) { return lua_tocfunction(lua, lua_upvalueindex(1))(lua); }

int missing_global(lua_State* lua) {
  if (lua_isstring(lua, 2) == 0) {
    complain(lua, "Second argument to luaProtectedTableError must be a string or number");
  }
  complain(lua, "Script attempted to access nonexistent global variable '%s'",
           lua_tostring(lua, 2));
}

// As in Redis, the error of a command arrives as its text.
int base_pcall(lua_State* lua) {
  if (lua_gettop(lua) == 0) lua_pushnil(lua);
  const bool is_ok = lua_pcall(lua, lua_gettop(lua) - 1, LUA_MULTRET, 0) == 0;
  luaL_checkstack(lua, 2, "too many results");
  if (!is_ok && lua_istable(lua, -1) && push_field(lua, "err", LUA_TSTRING)) lua_remove(lua, -2);
  lua_pushboolean(lua, is_ok);
  lua_insert(lua, 1);
  return lua_gettop(lua);
}

int return_loaded(lua_State* lua, Text source, const char* name) {
  // Lua reads all of the name for each error, and shows only 80 bytes of it.
  std::array<char, 256> short_name = {};
  std::copy_n(name, strnlen(name, short_name.size() - 1), short_name.begin());
  if (load_source(lua, source, short_name.data())) return 1;
  lua_pushnil(lua);
  lua_insert(lua, -2);
  return 2;
}

int base_loadstring(lua_State* lua) {
  const Text source = text_argument(lua, 1);
  return return_loaded(lua, source, luaL_optstring(lua, 2, source.data()));
}

int base_load(lua_State* lua) {
  const char* name = luaL_optstring(lua, 2, "=(load)");
  luaL_checktype(lua, 1, LUA_TFUNCTION);
  for (Buffer source;; lua_pop(lua, 1)) {
    lua_pushvalue(lua, 1);
    lua_call(lua, 0, 1);
    if (text_at(lua, -1).empty()) return return_loaded(lua, source.text(), name);
    source.add(text_at(lua, -1));
  }
}

// There is no collector, and nothing to report.
int base_collectgarbage(lua_State* lua) {
  static constexpr const char* kOptions[] = {"step",    "collect",  "count",      "stop",
                                             "restart", "setpause", "setstepmul", nullptr};
  luaL_checkoption(lua, 1, "collect", kOptions) == 0 ? lua_pushboolean(lua, 1)
                                                     : lua_pushinteger(lua, 0);
  return 1;
}

int base_gcinfo(lua_State* lua) {
  lua_pushinteger(lua, 0);
  return 1;
}

int base_setmetatable(lua_State* lua) {
  if (lua_istable(lua, 1)) check_writable(lua, lua_topointer(lua, 1));
  return call_original(lua);
}

int base_tonumber(lua_State* lua) {
  if (lua_gettop(lua) > 1 && lua_type(lua, 1) == LUA_TSTRING) spend(4 * lua_objlen(lua, 1));
  return call_original(lua);
}

// Lua's count of the results can overflow.
int base_unpack(lua_State* lua) {
  luaL_checktype(lua, 1, LUA_TTABLE);
  const std::int64_t first = luaL_optint(lua, 2, 1);
  const std::int64_t last = luaL_optint(lua, 3, static_cast<int>(lua_objlen(lua, 1)));
  if (last - first >= LUAI_MAXCSTACK) complain(lua, "too many results to unpack");
  return call_original(lua);
}

// Lua's own version leaves many times its result as garbage.
int table_concat(lua_State* lua) {
  const Text separator = lua_isnoneornil(lua, 2) ? "" : text_argument(lua, 2);
  luaL_checktype(lua, 1, LUA_TTABLE);
  const int first = luaL_optint(lua, 3, 1);
  const int last = luaL_optint(lua, 4, static_cast<int>(lua_objlen(lua, 1)));
  Buffer out;
  for (std::int64_t i = first; i <= last; ++i) {
    lua_rawgeti(lua, 1, static_cast<int>(i));
    if (lua_isstring(lua, -1) == 0) {
      complain(lua, "invalid value (%s) at index %d in table for 'concat'", luaL_typename(lua, -1),
               static_cast<int>(i));
    }
    if (i > first) out.add(separator);
    out.add(text_at(lua, -1));
    lua_pop(lua, 1);
  }
  push_text(lua, out.text());
  return 1;
}

// The generator of POSIX' lrand48, so that a seed gives the same numbers as in Redis.
int math_random(lua_State* lua) {
  std::optional<std::uint64_t>& state = running->random_state;
  if (!state.has_value()) state = running->call.prng.next();
  state = (*state * 0x5deece66d + 11) % (std::uint64_t{1} << 48);
  const double fraction = static_cast<double>((*state >> 17) % INT32_MAX) / INT32_MAX;
  const int count = lua_gettop(lua);
  if (count > 2) complain(lua, "wrong number of arguments");
  const double low = count == 2 ? luaL_checkint(lua, 1) : 1;
  const double high = count > 0 ? luaL_checkint(lua, count) : 1;
  luaL_argcheck(lua, low <= high, count, "interval is empty");
  lua_pushnumber(lua, count > 0 ? std::floor(fraction * (high - low + 1)) + low : fraction);
  return 1;
}

int math_randomseed(lua_State* lua) {
  const auto seed = static_cast<std::uint32_t>(luaL_checkinteger(lua, 1));
  running->random_state = std::uint64_t{seed} << 16 | 0x330e;
  return 0;
}

// The library negates a negative width, which overflows for the lowest one.
int bit_tohex(lua_State* lua) {
  if (lua_isnumber(lua, 2) != 0) {
    lua_getglobal(lua, "bit");
    lua_getfield(lua, -1, "tobit");
    lua_pushvalue(lua, 2);
    lua_call(lua, 1, 1);
    lua_pushnumber(lua, std::max(lua_tonumber(lua, -1), -8.0));
    lua_replace(lua, 2);
  }
  return call_original(lua);
}

}  // namespace

// Objects get numbers in the order in which the script asks.
int to_string(lua_State* lua) {
  luaL_checkany(lua, 1);
  if (luaL_callmeta(lua, 1, "__tostring") != 0) return 1;
  if (lua_isstring(lua, 1) != 0) {
    (void)text_at(lua, 1);
    lua_pushvalue(lua, 1);
  } else if (lua_isnil(lua, 1) || lua_isboolean(lua, 1)) {
    push_text(lua, lua_isnil(lua, 1) ? "nil" : lua_toboolean(lua, 1) != 0 ? "true" : "false");
  } else if (lua_islightuserdata(lua, 1)) {
    push_text(lua, "userdata: (nil)");  // cjson.null
  } else {
    spend(4 * kStep);
    auto& numbers = running->object_numbers;
    const int number = numbers.try_emplace(lua_topointer(lua, 1), numbers.size() + 1).first->second;
    char text[32];
    std::snprintf(text, sizeof text, "%s: 0x%08x", luaL_typename(lua, 1), number);
    push_text(lua, text);
  }
  return 1;
}

void set_functions(lua_State* lua, const char* table, std::initializer_list<luaL_Reg> functions) {
  luaL_findtable(lua, LUA_GLOBALSINDEX, table, 0);
  for (const auto& [name, function] : functions) {
    lua_getfield(lua, -1, name);  // For call_original().
    function != nullptr ? lua_pushcclosure(lua, function, 1) : (lua_pop(lua, 1), lua_pushnil(lua));
    lua_setfield(lua, -2, name);
  }
}

void open_base(lua_State* lua) {
  for (const lua_CFunction open :
       {luaopen_base, luaopen_table, luaopen_math, luaopen_string, luaopen_bit}) {
    lua_pushcfunction(lua, open);
    lua_call(lua, 0, 0);
  }
  set_functions(lua, "table", {{"concat", table_concat}});
  set_functions(lua, "math", {{"random", math_random}, {"randomseed", math_randomseed}});
  set_functions(lua, "bit", {{"tohex", bit_tohex}});
  set_functions(lua, "_G",
                {{"collectgarbage", base_collectgarbage},
                 {"gcinfo", base_gcinfo},
                 {"load", base_load},
                 {"loadstring", base_loadstring},
                 {"pcall", base_pcall},
                 {"setmetatable", base_setmetatable},
                 {"tonumber", base_tonumber},
                 {"tostring", to_string},
                 {"unpack", base_unpack},
                 {"dofile", nullptr},
                 {"getfenv", nullptr},
                 {"loadfile", nullptr},
                 {"newproxy", nullptr},
                 {"print", nullptr},
                 {"setfenv", nullptr}});
  lua_createtable(lua, 0, 1);
  lua_pushcfunction(lua, missing_global);
  lua_setfield(lua, -2, "__index");
  lua_setmetatable(lua, -2);
}

}  // namespace store::scripts
