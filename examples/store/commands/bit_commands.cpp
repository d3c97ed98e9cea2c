// Strings as arrays of bits. Bit 0 is the highest bit of the first byte.
#include <bit>
#include <cstring>

#include "store/commands/shared.hpp"

namespace store {
namespace {

__extension__ using Wide = __int128;

bool bit_at(Text bits, std::size_t at) {
  return at / 8 < bits.size() && (bits[at / 8] & (0x80 >> at % 8)) != 0;
}

// Returns whether the string changed.
bool put_bit(std::string& bits, std::size_t at, bool bit) {
  const bool grows = at / 8 >= bits.size(), flips = bit_at(bits, at) != bit;
  if (grows) bits.resize(at / 8 + 1);
  if (flips) bits[at / 8] ^= static_cast<char>(0x80 >> at % 8);
  return grows || flips;
}

std::size_t to_bit_offset(const Call& call, Text word, std::int64_t unit = 1) {
  constexpr Text kWrong = "ERR bit offset is not an integer or out of range";
  const Wide offset = Wide{to_integer(word, kWrong)} * unit;
  require(0 <= offset && offset < 8 * string_bytes_max(call.version), kWrong);
  return static_cast<std::size_t>(offset);
}

void getbit(Call& call) {
  const std::size_t at = to_bit_offset(call, call[2]);
  call.reply.integer(bit_at(call.database.string(call[1]).value_or(""), at));
}

void setbit(Call& call) {
  const std::size_t at = to_bit_offset(call, call[2]);
  require(call[3] == "0" || call[3] == "1", "ERR bit is not an integer or out of range");
  auto bits = call.database.edit<std::string>(call[1]);
  call.reply.integer(bit_at(*bits, at));
  bool has_changed = false;
  bits.alter(at / 8, at / 8 + 1,
             [&](std::string& all) { has_changed = put_bit(all, at, call[3] == "1"); });
  if (has_changed) bits.commit();
}

Range bit_range(Text bits, std::int64_t first, std::int64_t last, bool counts_bits) {
  if (counts_bits) return string_range(first, last, 8 * bits.size());
  const Range bytes = string_range(first, last, bits.size());
  return {8 * bytes.begin, 8 * bytes.end};
}

// The 64 bits at the start of the range, in any order, if they are whole bytes.
std::optional<std::uint64_t> word_at(Text bits, Range range) {
  if (range.begin % 8 != 0 || range.size() < 64) return std::nullopt;
  std::uint64_t word = 0;
  std::memcpy(&word, &bits[range.begin / 8], sizeof(word));
  return word;
}

void bitcount(Call& call) {
  const std::optional<Text> bits = call.database.string(call.next());
  if (!bits.has_value()) return call.reply.integer(0);
  Range range{0, 8 * bits->size()};
  if (call.left() > 0) {
    require(call.left() == 2 || call.left() == 3, kSyntaxError);
    const std::int64_t first = call.integer(), last = call.integer();
    if (last < first && first < 0) return call.reply.integer(0);
    range = bit_range(*bits, first, last, call.left() > 0 && call.either("bit", "byte"));
  }
  call.database.work().spend(range.size() / 8);
  std::size_t count = 0;
  while (range.size() > 0) {
    const std::optional<std::uint64_t> word = word_at(*bits, range);
    count += word.has_value() ? std::popcount(*word) : bit_at(*bits, range.begin);
    range.begin += word.has_value() ? 64 : 1;
  }
  call.reply.integer(count);
}

void bitpos(Call& call) {
  const Text key = call.next();
  const std::int64_t bit = call.integer();
  require(bit == 0 || bit == 1, "ERR The bit argument must be 1 or 0.");
  const std::optional<Text> bits = call.database.string(key);
  if (!bits.has_value()) return call.reply.integer(-bit);
  require(call.left() <= 3, kSyntaxError);
  const std::int64_t first = call.left() > 0 ? call.integer() : 0;
  const bool has_last = call.left() > 0;
  const Text last = has_last ? call.next() : "-1";
  const bool counts_bits = call.left() > 0 && call.either("bit", "byte");
  Range range = bit_range(*bits, first, to_integer(last), counts_bits);
  call.database.work().spend(range.size() / 8);
  const bool ends_in_zeros = !has_last && range.size() > 0;
  while (range.size() > 0 && bit_at(*bits, range.begin) != bit) {
    range.begin += word_at(*bits, range) == (bit == 1 ? 0 : UINT64_MAX) ? 64 : 1;
  }
  call.reply.integer(range.size() > 0 || (bit == 0 && ends_in_zeros) ? range.begin : -1);
}

void combine_bytes(std::string& result, Text operand, auto operation) {
  result.resize(std::max(result.size(), operand.size()));
  const auto rest = std::ranges::transform(result, operand, result.begin(), operation).out;
  std::transform(rest, result.end(), rest, [&](char byte) { return operation(byte, 0); });
}

void bitop(Call& call) {
  const std::string name = lower(call.next());
  const Text target = call.next();
  require(name == "and" || name == "or" || name == "xor" || name == "not", kSyntaxError);
  require(name != "not" || call.left() == 1,
          "ERR BITOP NOT must be called with a single source key.");
  auto result = call.database.replace<std::string>(target);
  std::size_t longest = 0;
  for (const Text key : call.rest())
    longest = std::max(longest, call.database.string(key).value_or("").size());
  call.database.work().spend(longest * call.left());
  *result = call.database.string(call.next()).value_or("");
  if (name == "not") std::ranges::transform(*result, result->begin(), std::bit_not<char>());
  for (const Text key : call.rest()) {
    const Text operand = call.database.string(key).value_or("");
    if (name == "and") combine_bytes(*result, operand, std::bit_and<char>());
    if (name == "or") combine_bytes(*result, operand, std::bit_or<char>());
    if (name == "xor") combine_bytes(*result, operand, std::bit_xor<char>());
  }
  if (!result->empty()) return store_result(call, result);
  call.database.erase(target);
  call.reply.integer(0);
}

// One GET, SET or INCRBY of BITFIELD.
struct BitField {
  std::string action;
  std::string overflow = "wrap";
  bool is_signed = false;
  std::int64_t width = 0;
  std::size_t offset = 0;
  std::int64_t operand = 0;

  bool writes() const { return action != "get"; }
  Wide mask() const { return (Wide{1} << width) - 1; }
  Wide min() const { return is_signed ? -(Wide{1} << (width - 1)) : 0; }
  std::int64_t wrapped(Wide value) const {
    return static_cast<std::int64_t>(((value - min()) & mask()) + min());
  }
  std::int64_t read(Text bits) const {
    Wide value = 0;
    for (int i = 0; i < width; ++i) value = 2 * value + bit_at(bits, offset + i);
    return wrapped(value);
  }
  // Returns whether the string has changed.
  bool write(std::string& bits, std::int64_t value) const {
    bool has_changed = false;
    for (int i = 0; i < width; ++i)
      has_changed |= put_bit(bits, offset + i, value >> (width - 1 - i) & 1);
    return has_changed;
  }
  // Nothing if it overflows, and should fail.
  std::optional<std::int64_t> next_value(std::int64_t old) const {
    Wide value = is_signed ? Wide{operand} : Wide{static_cast<std::uint64_t>(operand)};
    if (action != "set") value = Wide{old} + operand;
    const Wide saturated = std::clamp(value, min(), min() + mask());
    if (overflow == "fail" && saturated != value) return std::nullopt;
    return wrapped(overflow == "sat" ? saturated : value);
  }
};

std::vector<BitField> take_bit_fields(Call& call) {
  constexpr Text kWrongType =
      "ERR Invalid bitfield type. Use something like i16 u8. Note that u64 is not supported but "
      "i64 is.";
  std::vector<BitField> fields;
  for (BitField field; call.left() > 0;) {
    if (call.accept("overflow", 1)) {
      field.overflow = lower(call.next());
      require(field.overflow == "wrap" || field.overflow == "sat" || field.overflow == "fail",
              "ERR Invalid OVERFLOW type specified");
      continue;
    }
    field.action = lower(call.rest()[0]);
    require(call.accept("get", 2) || call.accept("set", 3) || call.accept("incrby", 3),
            kSyntaxError);
    const Text type = call.next(), offset = call.next();
    field.is_signed = type.starts_with('i');
    require(field.is_signed || type.starts_with('u'), kWrongType);
    field.width = to_integer(type.substr(1), kWrongType);
    require(1 <= field.width && field.width <= (field.is_signed ? 64 : 63), kWrongType);
    field.offset = offset.starts_with('#') ? to_bit_offset(call, offset.substr(1), field.width)
                                           : to_bit_offset(call, offset);
    field.operand = field.writes() ? call.integer() : 0;
    fields.push_back(field);
  }
  return fields;
}

template <bool kMayWrite>
void bitfield(Call& call) {
  const Text key = call.next();
  const std::vector<BitField> fields = take_bit_fields(call);
  call.reply.array(fields.size());
  if (std::ranges::none_of(fields, &BitField::writes)) {
    const Text bits = call.database.string(key).value_or("");
    for (const BitField& field : fields) call.reply.integer(field.read(bits));
    return;
  }
  require(kMayWrite, "ERR BITFIELD_RO only supports the GET subcommand");
  auto bits = call.database.edit<std::string>(key);
  bool has_changed = false;
  for (const BitField& field : fields) {
    const std::int64_t old = field.read(*bits);
    const std::optional<std::int64_t> next = field.next_value(old);
    next.has_value() ? call.reply.integer(field.action == "set" ? old : *next) : call.reply.null();
    if (!field.writes()) continue;
    bits.alter(field.offset / 8, (field.offset + field.width + 7) / 8,
               [&](std::string& all) { has_changed |= field.write(all, next.value_or(old)); });
  }
  if (has_changed) bits.commit();
}

}  // namespace

Commands bit_commands() {
  return {
      {"bitcount", -2, kReads, bitcount},
      {"bitfield", -2, kGrows, bitfield<true>},
      {"bitfield_ro", -2, kReads, bitfield<false>},
      {"bitop", -4, kGrows, bitop, {2, -1, 1}},
      {"bitpos", -3, kReads, bitpos},
      {"getbit", 3, kReads, getbit},
      {"setbit", 4, kGrows, setbit},
  };
}

}  // namespace store
