#include <charconv>
#include <string>
#include <string_view>

#include <synod/compat/stored.hpp>

SYNOD_OLD_NAMES_BEGIN
namespace synod {
namespace {

constexpr std::size_t kUuidDashes[] = {8, 13, 18, 23};
constexpr std::size_t kHalfDigits = 16;

bool read_whole_number(std::string_view text, int base, std::uint64_t& number) {
  const char* const end = text.data() + text.size();
  const auto read = std::from_chars(text.data(), end, number, base);
  return read.ec == std::errc() && read.ptr == end;
}

// A UUID, with or without dashes.
bool read_uuid(std::string digits, compat::OldId& id) {
  if (digits.size() == 2 * kHalfDigits + std::size(kUuidDashes)) {
    for (std::size_t i = std::size(kUuidDashes); i-- > 0;) {
      if (digits[kUuidDashes[i]] != '-') return false;
      digits.erase(kUuidDashes[i], 1);
    }
  }
  return digits.size() == 2 * kHalfDigits &&
         read_whole_number(digits.substr(0, kHalfDigits), 16, id.high) &&
         read_whole_number(digits.substr(kHalfDigits), 16, id.low);
}

}  // namespace

// to_string() writes the ids of Prng::entry_id() as "0.number".
bool parse_entry_id(std::string_view text, EntryId& id) {
  compat::OldId read;
  const bool is_id = text.starts_with("0.") ? read_whole_number(text.substr(2), 10, read.low)
                                            : read_uuid(std::string(text), read);
  if (is_id) id = compat::entry_id_of(read);
  return is_id;
}

std::string compat::uuid_of(const OldId& id) {
  std::string text = to_string(Incarnation(id.high)) + to_string(Incarnation(id.low));
  for (const std::size_t place : kUuidDashes) text.insert(place, 1, '-');
  return text;
}

}  // namespace synod
SYNOD_OLD_NAMES_END
