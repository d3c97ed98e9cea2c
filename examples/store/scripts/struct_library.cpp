// The library `struct`, with the sizes and the byte order of x86-64.
#include <bit>

#include <absl/strings/ascii.h>

#include "store/scripts/library.hpp"

namespace store::scripts {
namespace {

// Reads a format such as ">!4 i2 c0 s", field by field.
class Format {
 public:
  explicit Format(lua_State* lua) : lua_(lua), rest_(before_zero(text_argument(lua, 1))) {
    spend(20 * rest_.size());
  }

  // Moves to the next field, if there is one.
  bool next() {
    while (!rest_.empty()) {
      letter = rest_[0];
      rest_.remove_prefix(1);
      if (letter == '<' || letter == '>') {
        is_big_endian = letter == '>';
      } else if (letter == '!') {
        take_alignment();
      } else if (letter != ' ') {
        size = take_size();
        return true;
      }
    }
    return false;
  }

  // The bytes to skip before the field, if it would begin at this offset.
  [[nodiscard]] std::size_t padding(std::size_t offset) const {
    if (size == 0 || letter == 'c') return 0;
    const std::size_t unit = std::min(size, alignment_);
    return (unit - (offset & (unit - 1))) & (unit - 1);
  }

  char letter = 0;
  std::size_t size = 0;  // For "s" and "c0" it is 0: the data decides.
  bool is_big_endian = false;

 private:
  int take_number(int otherwise) {
    if (rest_.empty() || !absl::ascii_isdigit(rest_[0])) return otherwise;
    std::int64_t number = 0;
    for (; !rest_.empty() && absl::ascii_isdigit(rest_[0]); rest_.remove_prefix(1)) {
      number = 10 * number + (rest_[0] - '0');
      if (number > INT32_MAX) complain(lua_, "integral size overflow");
    }
    return static_cast<int>(number);
  }

  void take_alignment() {
    const int given = take_number(8);
    alignment_ = given;
    if (!std::has_single_bit(alignment_)) complain(lua_, "alignment %d is not a power of 2", given);
  }

  std::size_t take_size() {
    if (letter == 'c') return take_number(1);
    if (letter == 'i' || letter == 'I') {
      const int given = take_number(4);
      if (given > 32) complain(lua_, "integral size %d is larger than limit of 32", given);
      return given;
    }
    constexpr std::size_t kSizes[] = {0, 1, 1, 1, 2, 2, 4, 8, 8, 8, 8};
    const std::size_t index = Text("sxbBhHfdlLT").find(letter);
    if (index == Text::npos) {
      luaL_argerror(lua_, 1, lua_pushfstring(lua_, "invalid format option '%c'", letter));
    }
    return kSizes[index];
  }

  lua_State* lua_;
  Text rest_;
  std::size_t alignment_ = 1;
};

std::uint64_t field_bits(char letter, double number) {
  if (letter == 'f') return std::bit_cast<std::uint32_t>(static_cast<float>(number));
  if (letter == 'd') return std::bit_cast<std::uint64_t>(number);
  if (number >= 0x1p63) return number < 0x1p64 ? static_cast<std::uint64_t>(number) : 0;
  return truncated(number);
}

double field_number(const Format& field, Text bytes) {
  const std::uint64_t bits = bits_of(bytes, field.is_big_endian);
  if (field.letter == 'f') return std::bit_cast<float>(static_cast<std::uint32_t>(bits));
  if (field.letter == 'd') return std::bit_cast<double>(bits);
  if (absl::ascii_isupper(field.letter)) return static_cast<double>(bits);
  return static_cast<double>(with_sign(bits, field.size));
}

int struct_pack(lua_State* lua) {
  Format field(lua);
  lua_pushnil(lua);  // Stands for the first missing argument.
  Buffer out;
  for (int index = 2; field.next();) {
    out.add_integer(0, field.padding(out.text().size()), false);
    if (field.letter == 'x') {
      out.add('\0');
    } else if (field.letter == 'c' || field.letter == 's') {
      const Text text = text_argument(lua, index++);
      luaL_argcheck(lua, text.size() >= field.size, index, "string too short");
      out.add(field.size > 0 ? text.substr(0, field.size) : text);
      if (field.letter == 's') out.add('\0');
    } else {
      const double number = with_plain_nan(luaL_checknumber(lua, index++));
      out.add_integer(field_bits(field.letter, number), field.size, field.is_big_endian);
    }
  }
  push_text(lua, out.text());
  return 1;
}

// Returns the values, and then the position of the rest.
int struct_unpack(lua_State* lua) {
  Format field(lua);
  const Text data = text_argument(lua, 2);
  std::size_t at = luaL_optinteger(lua, 3, 1);
  luaL_argcheck(lua, at-- > 0, 3, "offset must be 1 or greater");
  const auto take = [&](std::size_t size) {
    luaL_argcheck(lua, size <= data.size() && at <= data.size() - size, 2, "data string too short");
    at += size;
    return data.substr(at - size, size);
  };
  lua_settop(lua, 2);
  while (field.next()) {
    at += field.padding(at);
    const Text bytes = take(field.size);
    luaL_checkstack(lua, 2, "too many results");
    if (field.letter == 's') {
      const std::size_t end = data.find('\0', at);
      if (end == Text::npos) spend(data.size());
      if (end == Text::npos) complain(lua, "unfinished string in data");
      push_text(lua, take(end - at));
      ++at;
    } else if (field.letter == 'c' && field.size == 0) {  // The value before it is its size.
      const bool has_size = lua_gettop(lua) > 2 && lua_isnumber(lua, -1) != 0;
      if (!has_size) complain(lua, "format 'c0' needs a previous size");
      push_text(lua, take(truncated(lua_tonumber(lua, -1))));
      lua_replace(lua, -2);
    } else if (field.letter == 'c') {
      push_text(lua, bytes);
    } else if (field.letter != 'x') {
      lua_pushnumber(lua, with_plain_nan(field_number(field, bytes)));
    }
  }
  lua_pushinteger(lua, static_cast<lua_Integer>(at + 1));
  return lua_gettop(lua) - 2;
}

int struct_size(lua_State* lua) {
  std::size_t size = 0;
  for (Format field(lua); field.next(); size += field.padding(size) + field.size) {
    luaL_argcheck(lua, field.letter != 's', 1, "option 's' has no fixed size");
    luaL_argcheck(lua, field.letter != 'c' || field.size > 0, 1, "option 'c0' has no fixed size");
  }
  lua_pushinteger(lua, static_cast<lua_Integer>(size));
  return 1;
}

}  // namespace

void open_struct(lua_State* lua) {
  set_functions(lua, "struct",
                {{"pack", struct_pack}, {"size", struct_size}, {"unpack", struct_unpack}});
}

}  // namespace store::scripts
