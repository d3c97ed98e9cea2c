// What the functions that scripts call have in common. A Lua error leaves them by longjmp, so they
// must have no local variable with a destructor. A loop that Lua's meter cannot see calls spend().
#pragma once

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <initializer_list>
#include <limits>

#include "store/scripts/meter.hpp"

namespace store::scripts {

// Of tables in a reply or a document, and of the choices in a pattern. It bounds the C++ stack.
inline constexpr int kDepthMax = 1000;

// Each adds its library to the globals.
void open_base(lua_State* lua);
void open_json(lua_State* lua);
void open_msgpack(lua_State* lua);
void open_redis(lua_State* lua);
void open_strings(lua_State* lua);
void open_struct(lua_State* lua);

// Sets functions in a global table, which it makes if need be, and pushes. Null removes a function.
void set_functions(lua_State* lua, const char* table, std::initializer_list<luaL_Reg> functions);
// Like Lua's tostring, but without addresses.
int to_string(lua_State* lua);

// Raises a Lua error. The format is that of lua_pushfstring.
[[noreturn]] void complain(lua_State* lua, const char* format, auto... values) {
  luaL_error(lua, format, values...);
  std::abort();
}

inline void push_text(lua_State* lua, Text text) { lua_pushlstring(lua, text.data(), text.size()); }
// Empty unless the value is a string or a number. A number in that slot becomes a string.
[[nodiscard]] inline Text text_at(lua_State* lua, int index) {
  std::size_t size = 0;
  const char* bytes = lua_tolstring(lua, index, &size);
  return bytes != nullptr ? Text(bytes, size) : "";
}
// A zero follows the text.
[[nodiscard]] inline Text text_argument(lua_State* lua, int index) {
  std::size_t size = 0;
  const char* bytes = luaL_checklstring(lua, index, &size);
  return {bytes, size};
}
[[nodiscard]] inline Text before_zero(Text text) { return text.substr(0, text.find('\0')); }

// Pushes a field of the table at the top, without metamethods, if it has this type.
[[nodiscard]] inline bool push_field(lua_State* lua, Text name, int type) {
  push_text(lua, name);
  lua_rawget(lua, -2);
  if (lua_type(lua, -1) == type) return true;
  lua_pop(lua, 1);
  return false;
}

// The sign and the other bits of a NaN depend on the processor and on the compiler.
[[nodiscard]] inline double with_plain_nan(double number) {
  return std::isnan(number) ? std::numeric_limits<double>::quiet_NaN() : number;
}
// Out of range, the result is what Redis gets on x86-64.
[[nodiscard]] inline std::int64_t truncated(double number) {
  return std::abs(number) < 0x1p63 ? static_cast<std::int64_t>(number) : INT64_MIN;
}

// As printf's %g writes it.
class NumberText {
 public:
  NumberText(double number, int digits);
  [[nodiscard]] Text text() const { return {text_, size_}; }

 private:
  char text_[32];
  std::size_t size_;
};

// A text that grows in the script's heap.
class Buffer {
 public:
  void reserve(std::size_t more) {
    if (more <= capacity_ - size_) return;
    const std::size_t capacity = std::max({size_ + more, 2 * capacity_, std::size_t{32}});
    bytes_ = static_cast<char*>(allocate(bytes_, capacity_, capacity));
    capacity_ = capacity;
  }
  void add(Text text) {
    spend(4);
    reserve(text.size());
    size_ += text.copy(bytes_ + size_, text.size());
  }
  void add(char byte) { add(Text(&byte, 1)); }
  // The lowest `size` bytes of `bits`.
  void add_integer(std::uint64_t bits, std::size_t size, bool is_big_endian) {
    for (std::size_t i = 0; i < size; ++i) {
      const std::size_t place = is_big_endian ? size - 1 - i : i;
      add(static_cast<char>(place < 8 ? bits >> 8 * place : 0));
    }
  }
  void clear() { size_ = 0; }
  [[nodiscard]] Text text() const { return size_ > 0 ? Text(bytes_, size_) : ""; }

 private:
  char* bytes_ = nullptr;
  std::size_t size_ = 0, capacity_ = 0;
};

// The reverse of Buffer::add_integer.
[[nodiscard]] inline std::uint64_t bits_of(Text bytes, bool is_big_endian) {
  std::uint64_t bits = 0;
  for (std::size_t i = 0; i < bytes.size(); ++i) {
    bits = bits << 8 | static_cast<unsigned char>(bytes[is_big_endian ? i : bytes.size() - 1 - i]);
  }
  return bits;
}
[[nodiscard]] inline std::int64_t with_sign(std::uint64_t bits, std::size_t size) {
  const std::size_t unused = size > 0 && size < 8 ? 64 - 8 * size : 0;
  return static_cast<std::int64_t>(bits << unused) >> unused;
}

}  // namespace store::scripts
