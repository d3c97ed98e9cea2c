// The library `cmsgpack`: MessagePack without its types for binary data and extensions, as in
// Redis.
#include <bit>

#include "store/scripts/library.hpp"

namespace store::scripts {
namespace {

// A value's first byte. For numbers and lengths, the next higher one means twice the width.
constexpr unsigned kShortMap = 0x80, kShortArray = 0x90, kShortString = 0xa0, kNil = 0xc0,
                   kFalse = 0xc2, kTrue = 0xc3, kFloat = 0xca, kDouble = 0xcb, kUnsigned8 = 0xcc,
                   kSigned8 = 0xd0, kString8 = 0xd9, kArray16 = 0xdc, kMap16 = 0xde,
                   kShortNegative = 0xe0;
constexpr int kPackedDepthMax = 16;  // A deeper table becomes nil.

class PackWriter {
 public:
  explicit PackWriter(lua_State* lua) : lua_(lua) {}

  // Pops the value.
  void write(int depth) {
    spend(30);
    const int type = lua_type(lua_, -1);
    if (type == LUA_TSTRING) {
      const Text text = text_at(lua_, -1);
      text.size() < 32 ? add(kShortString + text.size()) : add_narrowest(kString8, 1, text.size());
      out_.add(text);
    } else if (type == LUA_TNUMBER) {
      write_number(with_plain_nan(lua_tonumber(lua_, -1)));
    } else if (type == LUA_TBOOLEAN) {
      add(lua_toboolean(lua_, -1) != 0 ? kTrue : kFalse);
    } else if (type == LUA_TTABLE && depth < kPackedDepthMax) {
      write_table(depth + 1);
    } else {
      add(kNil);
    }
    lua_pop(lua_, 1);
  }
  [[nodiscard]] Text text() const { return out_.text(); }

 private:
  void add(std::uint64_t first_byte, std::uint64_t bits = 0, std::size_t size = 0) {
    out_.add(static_cast<char>(first_byte));
    out_.add_integer(bits, size, true);
  }

  // `first_byte` stands for a width of `size` bytes.
  void add_narrowest(unsigned first_byte, std::size_t size, std::uint64_t bits) {
    const bool is_signed = first_byte == kSigned8;
    const std::uint64_t magnitude = is_signed ? ~bits << 1 : bits;
    for (; size < 8 && magnitude >> 8 * size != 0; size *= 2) ++first_byte;
    add(first_byte, bits, size);
  }

  void write_number(double number) {
    const std::int64_t whole = truncated(number);
    if (static_cast<double>(whole) == number) {
      if (whole >= -32 && whole < 128) return add(whole);
      return add_narrowest(whole < 0 ? kSigned8 : kUnsigned8, 1, whole);
    }
    const auto narrow = static_cast<float>(number);
    if (narrow == number) return add(kFloat, std::bit_cast<std::uint32_t>(narrow), 4);
    add(kDouble, std::bit_cast<std::uint64_t>(number), 8);
  }

  // A table is an array if its keys are 1, 2, 3, … without a gap.
  void write_table(int depth) {
    luaL_checkstack(lua_, 4, "too many values to pack");
    int count = 0;
    double highest = 0;
    for (lua_pushnil(lua_); lua_next(lua_, -2) != 0; lua_pop(lua_, 1), ++count) {
      const double key = lua_type(lua_, -2) == LUA_TNUMBER ? lua_tonumber(lua_, -2) : 0;
      highest = std::max(highest, key >= 1 && key == std::floor(key) ? key : HUGE_VAL);
    }
    const bool is_array = highest == count;
    count < 16 ? add((is_array ? kShortArray : kShortMap) + count)
               : add_narrowest(is_array ? kArray16 : kMap16, 2, count);
    if (is_array) {
      for (int i = 1; i <= count; ++i) {
        lua_rawgeti(lua_, -1, i);
        write(depth);
      }
      return;
    }
    for (lua_pushnil(lua_); lua_next(lua_, -2) != 0; write(depth)) {
      lua_pushvalue(lua_, -2);
      write(depth);
    }
  }

  lua_State* lua_;
  Buffer out_;
};

class PackReader {
 public:
  PackReader(lua_State* lua, Text bytes) : lua_(lua), rest_(bytes) {}

  [[nodiscard]] std::size_t left() const { return rest_.size(); }

  // Pushes the next value.
  void read(int depth) {
    spend(30);
    if (depth > kDepthMax) complain(lua_, "Too many nested data structures in input.");
    luaL_checkstack(lua_, 2, "too many values to unpack at once: use unpack_one or unpack_limit");
    const std::uint64_t first = take_bits(1);
    const auto is_among = [first](unsigned lowest, unsigned count) {
      return first - lowest < count;
    };
    if (first < kShortMap || first >= kShortNegative) return push_integer(with_sign(first, 1));
    if (is_among(kShortMap, 16)) return read_table(false, first - kShortMap, depth);
    if (is_among(kShortArray, 16)) return read_table(true, first - kShortArray, depth);
    if (is_among(kShortString, 32)) return push_text(lua_, take(first - kShortString));
    if (first == kNil) return lua_pushnil(lua_);
    if (is_among(kFalse, 2)) return lua_pushboolean(lua_, first == kTrue);
    if (first == kFloat) {
      return push_float(std::bit_cast<float>(static_cast<std::uint32_t>(take_bits(4))));
    }
    if (first == kDouble) return push_float(std::bit_cast<double>(take_bits(8)));
    if (is_among(kUnsigned8, 4)) {
      return push_integer(static_cast<std::int64_t>(take_bits(1u << (first - kUnsigned8))));
    }
    if (is_among(kSigned8, 4)) {
      const std::size_t size = 1u << (first - kSigned8);
      return push_integer(with_sign(take_bits(size), size));
    }
    if (is_among(kString8, 3)) return push_text(lua_, take(take_bits(1u << (first - kString8))));
    if (is_among(kArray16, 2)) return read_table(true, take_bits(2u << (first - kArray16)), depth);
    if (is_among(kMap16, 2)) return read_table(false, take_bits(2u << (first - kMap16)), depth);
    complain(lua_, "Bad data format in input.");
  }

 private:
  Text take(std::size_t size) {
    if (size > left()) complain(lua_, "Missing bytes in input.");
    const Text taken = rest_.substr(0, size);
    rest_.remove_prefix(size);
    return taken;
  }
  std::uint64_t take_bits(std::size_t size) { return bits_of(take(size), true); }
  void push_integer(std::int64_t number) { lua_pushnumber(lua_, static_cast<double>(number)); }
  void push_float(double number) { lua_pushnumber(lua_, with_plain_nan(number)); }

  void read_table(bool is_array, std::uint64_t count, int depth) {
    lua_newtable(lua_);
    for (std::uint64_t i = 1; i <= count; ++i) {
      is_array ? lua_pushnumber(lua_, static_cast<double>(i)) : read(depth + 1);
      read(depth + 1);
      lua_rawset(lua_, -3);
    }
  }

  lua_State* lua_;
  Text rest_;
};

int msgpack_pack(lua_State* lua) {
  const int count = lua_gettop(lua);
  luaL_argcheck(lua, count > 0, 0, "MessagePack pack needs input.");
  PackWriter writer(lua);
  for (int i = 1; i <= count; ++i) {
    lua_pushvalue(lua, i);
    writer.write(0);
  }
  push_text(lua, writer.text());
  return 1;
}

// Returns the offset of the rest, or -1, before the values. With two zeros, only all the values.
int unpack_values(lua_State* lua, int count_max, int offset) {
  const Text bytes = text_argument(lua, 1);
  const int size = static_cast<int>(bytes.size());
  if (offset < 0 || count_max < 0) {
    complain(lua, "Invalid request to unpack with offset of %d and limit of %d.", offset, size);
  }
  if (offset > size) complain(lua, "Start offset %d greater than input length %d.", offset, size);
  const bool reads_all = count_max == 0 && offset == 0;
  lua_settop(lua, 1);
  PackReader reader(lua, bytes.substr(offset));
  int count = 0;
  for (; reader.left() > 0 && (reads_all || count < count_max); ++count) reader.read(0);
  if (reads_all) return count;
  lua_pushinteger(lua, reader.left() > 0 ? size - static_cast<int>(reader.left()) : -1);
  lua_replace(lua, 1);
  return count + 1;
}

int msgpack_unpack(lua_State* lua) { return unpack_values(lua, 0, 0); }
int msgpack_unpack_one(lua_State* lua) { return unpack_values(lua, 1, luaL_optint(lua, 2, 0)); }
int msgpack_unpack_limit(lua_State* lua) {
  const int count_max = luaL_checkint(lua, 2);
  return unpack_values(lua, count_max, luaL_optint(lua, 3, 0));
}

}  // namespace

void open_msgpack(lua_State* lua) {
  set_functions(lua, "cmsgpack",
                {{"pack", msgpack_pack},
                 {"unpack", msgpack_unpack},
                 {"unpack_limit", msgpack_unpack_limit},
                 {"unpack_one", msgpack_unpack_one}});
}

}  // namespace store::scripts
