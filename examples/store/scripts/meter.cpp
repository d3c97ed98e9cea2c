// Lua's hook counts instructions. For those that can take long, the linker sends Lua's own calls of
// a function f to __wrap_f in this file: see CMakeLists.txt. All costs are estimated nanoseconds.
#include "store/scripts/meter.hpp"

#include <algorithm>
#include <climits>
#include <cstring>
#include <new>
#include <vector>

#include <absl/strings/ascii.h>

#include "store/scripts/internals.hpp"

namespace store::scripts {
namespace internals {
namespace {

constexpr int kInstructionsPerHook = 100;
constexpr std::uint64_t kLinkWork = 4;  // One step along a chain.

// One instruction can clear all variables of its function.
void spend_on_instructions(lua_State* lua, lua_Debug* /*event*/) {
  spend(kInstructionsPerHook * (7 + (thread_of(lua).top - thread_of(lua).base) / 4));
}

// A search does not say how far it went, so each pays for the longest chain, if that is unusual.
void spend_on_search(std::uint64_t work) {
  constexpr std::uint64_t kUsualChain = 10;
  spend(work + kLinkWork * (std::max(meter.longest_chain, kUsualChain) - kUsualChain));
}

void measure_chain(const Node* node) {
  std::uint64_t length = 0;
  for (; node != nullptr; node = node->next) ++length;
  meter.longest_chain = std::max(meter.longest_chain, length);
  spend(kLinkWork * length);
}

// Null if the slot is in the table's array, or in no table.
const Node* node_of(const Table& table, const Slot* slot) {
  const auto* node = reinterpret_cast<const Node*>(slot);
  return node >= table.first_node && node < table.first_node + table.nodes().size() ? node
                                                                                    : nullptr;
}

template <class Key>
Slot* metered_set(Slot* (*set)(lua_State*, Table*, Key), lua_State* lua, Table* table, Key key) {
  check_writable(lua, table);
  spend_on_search(10);
  const Table before = *table;
  meter.changing_table = table;
  Slot* slot = set(lua, table, key);
  meter.changing_table = nullptr;
  if (table->first_node == before.first_node && table->array_size == before.array_size) {
    measure_chain(node_of(*table, slot));
  } else {  // Lua has rebuilt the table.
    spend(100 + 4 * before.capacity());
    for (const Node& node : table->nodes()) measure_chain(&node);
  }
  return slot;
}

// Lua is about to move a table's keys into `count` new nodes. Numbers that have not collided so far
// can all collide there.
void spend_on_rebuilding(const Table& table, std::size_t count) {
  std::vector<std::uint32_t> lengths(count - 1);
  for (const Node& node : table.nodes()) {
    if (node.key.type != LUA_TNUMBER || node.value.type == LUA_TNIL) continue;
    spend(kLinkWork * ++lengths[(node.key.halves[0] + node.key.halves[1]) % lengths.size()]);
  }
}

// How many slots `next` has passed when it has reached this key.
std::size_t position_after(Table& table, const Slot* key) {
  if (key->type == LUA_TNIL) return 0;
  const Slot* slot = luaH_get(&table, key);
  if (const Node* node = node_of(table, slot)) return table.array_size + (node - table.first_node);
  return slot >= table.array && slot < table.array + table.array_size ? slot - table.array : 0;
}

// Lua's own hash reads at most 32 bytes, so similar keys and job descriptions would share a chain.
std::uint32_t string_hash(Text text) {
  auto hash = static_cast<std::uint32_t>(text.size());
  const std::size_t step = text.size() / 1024 + 1;
  for (std::size_t end = text.size(); end >= step; end -= step) {
    hash ^= (hash << 5) + (hash >> 2) + static_cast<unsigned char>(text[end - 1]);
  }
  return hash;
}

// The compiler walks its list of open jumps each time it adds one.
std::uint64_t compiler_work(Text source) {
  std::uint64_t jumps = 0;
  for (std::size_t begin = 0, end = 0; begin < source.size(); begin = ++end) {
    while (end < source.size() && absl::ascii_isalnum(source[end])) ++end;
    const Text word = source.substr(begin, end - begin);
    jumps += word == "and" || word == "or" || word == "elseif" || word == "break";
  }
  return 2 * jumps * jumps;
}

}  // namespace

// NOLINTBEGIN(readability-identifier-naming)
extern "C" {

// A call can pass any number of values.
int __wrap_luaD_precall(lua_State* lua, Slot* function, int result_count) {
  spend(40 + 4 * (thread_of(lua).top - function));
  return luaD_precall(lua, function, result_count);
}

int __wrap_luaD_poscall(lua_State* lua, Slot* first_result) {
  spend(4 * std::max<std::ptrdiff_t>(thread_of(lua).top - first_result, 0));
  return luaD_poscall(lua, first_result);
}

int __wrap_lua_checkstack(lua_State* lua, int count) {
  spend(4 * std::clamp(count, 0, LUAI_MAXCSTACK));
  return lua_checkstack(lua, count);
}

int __wrap_lua_getstack(lua_State* lua, int level, lua_Debug* frame) {
  spend(200 + 2 * std::clamp(level, 0, LUAI_MAXCALLS));
  return lua_getstack(lua, level, frame);
}

// The compiler compares each name with all visible local variables.
void __wrap_luaX_next(Lexer* lexer) {
  for (const Function* each = lexer->function; each != nullptr; each = each->outer) {
    spend(10 + each->visible_locals);
  }
  luaX_next(lexer);
}

void* __wrap_luaF_findupval(lua_State* lua, Slot* variable) {
  spend(10 + 2 * std::max<std::ptrdiff_t>(thread_of(lua).top - variable, 0));
  return luaF_findupval(lua, variable);
}

const Slot* __wrap_luaH_get(Table* table, const Slot* key) {
  spend_on_search(10);
  return luaH_get(table, key);
}

const Slot* __wrap_luaH_getstr(Table* table, String* key) {
  spend_on_search(5);
  return luaH_getstr(table, key);
}

// Only C functions call this, such as table.sort and table.insert. It pays for their loops.
const Slot* __wrap_luaH_getnum(Table* table, int key) {
  spend_on_search(25);
  return luaH_getnum(table, key);
}

Slot* __wrap_luaH_set(lua_State* lua, Table* table, const Slot* key) {
  return metered_set(luaH_set, lua, table, key);
}

Slot* __wrap_luaH_setnum(lua_State* lua, Table* table, int key) {
  return metered_set(luaH_setnum, lua, table, key);
}

Slot* __wrap_luaH_setstr(lua_State* lua, Table* table, String* key) {
  return metered_set(luaH_setstr, lua, table, key);
}

// For #table, Lua doubles an index until it finds nil. If that overflows, it counts from 1.
int __wrap_luaH_getn(Table* table) {
  const int length = luaH_getn(table);
  spend(30);
  if (table->node_count_log == 0) return length;
  int index = table->array_size + 1, searches = 1;
  for (; luaH_getnum(table, index)->type != LUA_TNIL; index *= 2, searches += 3) {
    if (index <= INT_MAX / 2) continue;
    searches += length;
    break;
  }
  while (searches-- > 0) spend_on_search(5);
  return length;
}

// Removed keys leave empty slots, which each `next` has to pass.
int __wrap_luaH_next(lua_State* lua, Table* table, Slot* key) {
  spend_on_search(40);
  if (table->capacity() < 32) return luaH_next(lua, table, key);
  const std::size_t from = position_after(*table, key);
  const int has_more = luaH_next(lua, table, key);
  spend_on_search(2 * ((has_more != 0 ? position_after(*table, key) : table->capacity()) - from));
  return has_more;
}

// To name the variable in an error message, Lua reads through the function's code.
const char* __wrap_luaO_pushvfstring(lua_State* lua, const char* format, va_list arguments) {
  spend(2000 + meter.source_bytes);
  return luaO_pushvfstring(lua, format, arguments);
}

// Finds or makes the one string with this text.
String* __wrap_luaS_newlstr(lua_State* lua, const char* bytes, std::size_t size) {
  const Text text(bytes, size);
  spend(20 + size / 2 + 2 * std::min<std::size_t>(size, 1024));
  Strings& strings = *thread_of(lua).strings;
  const std::uint32_t hash = string_hash(text);
  String*& chain = strings.chains[hash & (strings.chain_count - 1)];
  for (String* each = chain; each != nullptr; each = each->next) {
    spend(2 * kLinkWork);
    if (each->hash != hash) continue;
    if (Text(each->text(), each->size) == text) return each;
    spend(size / 4);
  }
  auto* made = new (allocate(nullptr, 0, sizeof(String) + size + 1))
      String{chain, LUA_TSTRING, 0, 0, hash, size};
  made->text()[text.copy(made->text(), size)] = '\0';
  chain = made;
  if (static_cast<int>(++strings.count) > strings.chain_count) {
    spend(50 * strings.count);
    luaS_resize(lua, 2 * strings.chain_count);
  }
  return made;
}

// For < between strings. It compares bytes, whatever the locale.
int __wrap_strcoll(const char* left, const char* right) {
  std::size_t same = 0;
  while (left[same] == right[same] && left[same] != '\0') ++same;
  spend(15 + same);
  return static_cast<unsigned char>(left[same]) - static_cast<unsigned char>(right[same]);
}

}  // extern "C"
// NOLINTEND(readability-identifier-naming)

}  // namespace internals

void* allocate(void* block, std::size_t old_bytes, std::size_t bytes) {
  using internals::Node;
  if (bytes >= 256 * sizeof(Node) && bytes % sizeof(Node) == 0 && meter.changing_table != nullptr) {
    internals::spend_on_rebuilding(*static_cast<const internals::Table*>(meter.changing_table),
                                   std::min(bytes, meter.heap->bytes_max()) / sizeof(Node));
  }
  void* resized = meter.heap->resize(block, old_bytes, bytes);
  if (bytes > old_bytes) spend(20 + bytes);
  return resized;
}

lua_State* new_metered_state() {
  lua_State* lua = lua_newstate([](void* /*context*/, void* block, std::size_t old_bytes,
                                   std::size_t bytes) { return allocate(block, old_bytes, bytes); },
                                nullptr);
  lua_gc(lua, LUA_GCSTOP, 0);  // So weak tables keep their entries.
  // Coroutines inherit the hook.
  lua_sethook(lua, internals::spend_on_instructions, LUA_MASKCOUNT,
              internals::kInstructionsPerHook);
  return lua;
}

bool load_source(lua_State* lua, Text source, const char* name) {
  if (source.starts_with(LUA_SIGNATURE[0])) {  // Lua does not verify bytecode.
    lua_pushliteral(lua, "bytecode is not allowed");
    return false;
  }
  spend(40 * source.size());
  spend(internals::compiler_work(source));
  meter.source_bytes += source.size();
  return luaL_loadbuffer(lua, source.data(), source.size(), name) == 0;
}

void check_writable(lua_State* lua, const void* table) {
  if (std::less<>()(table, meter.read_only_end)) {
    internals::luaG_runerror(lua, "Attempt to modify a readonly table");
  }
}

}  // namespace store::scripts
