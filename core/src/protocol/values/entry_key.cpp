#include <synod/detail/entry_key.hpp>

#include <array>
#include <charconv>
#include <optional>
#include <span>

#include <synod/hash.hpp>

namespace synod {
namespace {

using KeyHalves = std::array<std::uint64_t, 2>;

// Empty unless `text` is a UUID of version 7 in the usual form (RFC 9562).
std::optional<KeyHalves> dated_uuid_in(std::string_view text) {
  constexpr std::string_view kForm = "xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx";
  if (text.size() != kForm.size()) return std::nullopt;
  std::array<char, 32> digits = {};
  for (std::size_t at = 0, count = 0; at < text.size(); ++at) {
    if (kForm[at] == 'x') digits[count++] = text[at];
    if (kForm[at] == '-' && text[at] != '-') return std::nullopt;
  }
  KeyHalves halves = {};
  for (std::size_t half = 0; half < halves.size(); ++half) {
    const char* const first = digits.data() + 16 * half;
    if (std::from_chars(first, first + 16, halves[half], 16).ptr != first + 16) return std::nullopt;
  }
  const bool is_version_7 = (halves[0] >> 12 & 0xf) == 7 && halves[1] >> 62 == 2;
  return is_version_7 ? std::optional(halves) : std::nullopt;
}

// Both halves depend on all of the text, and on each other.
KeyHalves hashes_of_key(std::string_view text) {
  KeyHalves halves = {fingerprint(std::as_bytes(std::span(text))), text.size()};
  for (const char each : text) {
    halves[1] = mix(halves[1] + halves[0] + static_cast<unsigned char>(each));
  }
  return halves;
}

}  // namespace

EntryKey EntryKey::of(std::string_view user, std::string_view key, std::uint64_t request_hash,
                      std::uint64_t place) {
  const std::optional<KeyHalves> uuid = dated_uuid_in(key);
  const KeyHalves halves = uuid.has_value() ? *uuid : hashes_of_key(key);
  return {.user = fingerprint(std::as_bytes(std::span(user))),
          .high = halves[0],
          .low = halves[1] ^ mix(place),
          .request = request_hash == 0 ? 0 : static_cast<std::uint32_t>(mix(request_hash)) | 1,
          .is_dated = uuid.has_value()};
}

}  // namespace synod
