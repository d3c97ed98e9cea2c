// JSON has only Unicode, but a std::string may hold any bytes. So each byte that is not UTF-8 has a
// character for private use that stands in for it (ADR 111). If such a character is itself in a
// string, each of its four bytes gets a stand-in, so that every string is read back as it was.
#pragma once

#include <string>
#include <string_view>

#include "base/utf8.hpp"

namespace synod::json {

// In UTF-8, each stand-in begins with these bytes.
inline constexpr std::string_view kStandInStart = "\xf4\x8f";

// The lowest byte of such a code is the one for which it stands.
constexpr bool is_stand_in(char32_t code) { return code >= 0x10'fe80 && code <= 0x10'feff; }

inline std::string with_stand_ins(std::string_view bytes) {
  std::string text;
  while (!bytes.empty()) {
    const utf8::Character next = utf8::first_of(bytes);
    const bool is_kept = next.code != utf8::kInvalid && !is_stand_in(next.code);
    for (const unsigned char byte : bytes.substr(0, next.bytes)) {
      if (!is_kept) text.append(kStandInStart) += static_cast<char>(0xb8 | byte >> 6);
      text += static_cast<char>(is_kept ? byte : 0x80 | (byte & 0x3f));
    }
    bytes.remove_prefix(next.bytes);
  }
  return text;
}

// Undoes with_stand_ins() from the place `first` on.
inline void replace_stand_ins(std::string& text, std::size_t first) {
  std::size_t to = text.find(kStandInStart, first);
  if (to == std::string::npos) return;
  for (std::string_view rest = std::string_view(text).substr(to); !rest.empty();) {
    const utf8::Character next = utf8::first_of(rest);
    text[to++] = is_stand_in(next.code) ? static_cast<char>(next.code) : rest[0];
    rest.remove_prefix(is_stand_in(next.code) ? next.bytes : 1);
  }
  text.resize(to);
}

}  // namespace synod::json
