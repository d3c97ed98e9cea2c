// Single characters in UTF-8.
#pragma once

#include <cstddef>
#include <string_view>

namespace synod::utf8 {

inline constexpr char32_t kInvalid = 0xffff'ffff;

struct Character {
  char32_t code = kInvalid;
  std::size_t bytes = 1;
};

constexpr bool is_character(char32_t code) {
  return code < 0xd800 || (code >= 0xe000 && code <= 0x10'ffff);
}

constexpr std::size_t bytes_of(char32_t code) {
  return code < 0x80 ? 1 : code < 0x800 ? 2 : code < 0x1'0000 ? 3 : 4;
}

// Requires: `text` is not empty. A byte that begins no valid sequence is a kInvalid of its own.
constexpr Character first_of(std::string_view text) {
  const auto lead = static_cast<unsigned char>(text[0]);
  if (lead < 0x80) return {lead, 1};
  const std::size_t bytes = lead >= 0xf0 ? 4 : lead >= 0xe0 ? 3 : 2;
  if (lead < 0xc0 || lead >= 0xf8 || bytes > text.size()) return {};
  char32_t code = lead & (0x7fu >> bytes);
  for (const char next : text.substr(1, bytes - 1)) {
    if ((next & 0xc0) != 0x80) return {};
    code = code << 6 | (next & 0x3f);
  }
  return is_character(code) && bytes_of(code) == bytes ? Character{code, bytes} : Character();
}

}  // namespace synod::utf8
