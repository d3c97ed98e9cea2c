// What the meter knows of the inside of Lua 5.1.5. Each structure has only its first members.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include <lua5.1/lua.hpp>

namespace store::scripts::internals {

static_assert(LUA_VERSION_NUM == 501 && sizeof(void*) == 8);

struct Slot {
  std::uint32_t halves[2];  // A number or a pointer.
  int type;
  int padding;
};

struct Node {
  Slot value, key;
  Node* next;  // In the chain of keys with the same hash.
};

struct Table {
  void* next_object;
  std::uint8_t type, color, flags, node_count_log;
  Table* metatable;
  Slot* array;
  Node* first_node;
  Node* free_node;
  void* gray_list;
  int array_size;

  [[nodiscard]] std::span<const Node> nodes() const {
    return {first_node, std::size_t{1} << node_count_log};
  }
  [[nodiscard]] std::size_t capacity() const { return array_size + nodes().size(); }
};

// Its bytes follow it. Lua keeps each text only once.
struct String {
  String* next;
  std::uint8_t type, color, keyword;
  std::uint32_t hash;
  std::size_t size;

  [[nodiscard]] char* text() { return reinterpret_cast<char*>(this + 1); }
};

struct Strings {
  String** chains;
  std::uint32_t count;
  int chain_count;  // A power of 2.
};

struct Thread {
  void* next_object;
  std::uint8_t type, color, status;
  Slot* top;
  Slot* base;
  Strings* strings;
};
[[nodiscard]] inline Thread& thread_of(lua_State* lua) { return *reinterpret_cast<Thread*>(lua); }

// A function that is being compiled.
struct Function {
  void* unused_first[2];
  Function* outer;
  void* unused_pointers[3];
  int unused_counts[6];
  std::int16_t declared_locals;
  std::uint8_t visible_locals;
};

struct Lexer {
  void* unused[6];
  Function* function;
};

// NOLINTBEGIN(readability-identifier-naming)
extern "C" {
int luaD_poscall(lua_State* lua, Slot* first_result);
int luaD_precall(lua_State* lua, Slot* function, int result_count);
void* luaF_findupval(lua_State* lua, Slot* variable);
void luaG_runerror(lua_State* lua, const char* format, ...);
const Slot* luaH_get(Table* table, const Slot* key);
int luaH_getn(Table* table);
const Slot* luaH_getnum(Table* table, int key);
const Slot* luaH_getstr(Table* table, String* key);
int luaH_next(lua_State* lua, Table* table, Slot* key);
Slot* luaH_set(lua_State* lua, Table* table, const Slot* key);
Slot* luaH_setnum(lua_State* lua, Table* table, int key);
Slot* luaH_setstr(lua_State* lua, Table* table, String* key);
const char* luaO_pushvfstring(lua_State* lua, const char* format, va_list arguments);
int luaO_str2d(const char* text, double* number);
void luaS_resize(lua_State* lua, int chain_count);
void luaX_next(Lexer* lexer);
}
// NOLINTEND(readability-identifier-naming)

}  // namespace store::scripts::internals
