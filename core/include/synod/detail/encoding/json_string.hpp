// File: json_string.hpp
//
// The one writer of strings in JSON. nlohmann/json is optional, and takes twice as long or more.
#pragma once

#include <bit>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <string>
#include <string_view>

#include <synod/detail/encoding/number_text.hpp>
#include <synod/text.hpp>

namespace synod {

// How many bytes `text` has before its first quote, backslash or control character.
[[nodiscard]] inline std::size_t unescaped_json_bytes(std::string_view text) {
  constexpr std::uint64_t kOnes = 0x0101'0101'0101'0101;
  // A subtraction borrows from the top bit of a byte below the bound. It spoils only later bytes.
  const auto below = [](std::uint64_t word, std::uint64_t bound) {
    return (word - kOnes * bound) & ~word & kOnes * 0x80;
  };
  for (std::size_t at = 0;; at += 8) {
    std::uint64_t word = 0;  // The zeros after the text end the search.
    if (text.size() - at >= 8) {
      std::memcpy(&word, text.data() + at, 8);
      if constexpr (std::endian::native == std::endian::big) word = std::byteswap(word);
    } else {
      for (std::size_t last = text.size(); last-- > at;)
        word = word << 8 | static_cast<unsigned char>(text[last]);
    }
    const std::uint64_t found =
        below(word, ' ') | below(word ^ kOnes * '"', 1) | below(word ^ kOnes * '\\', 1);
    if (found != 0) return at + static_cast<std::size_t>(std::countr_zero(found)) / 8;
  }
}

// Appends `text` as it stands between the quotes of a string. Requires: is_utf8(text).
inline void append_json_characters(std::string& json, std::string_view text) {
  for (;;) {
    const std::size_t plain = unescaped_json_bytes(text);
    json += text.substr(0, plain);
    if (plain == text.size()) return;
    if (const char each = text[plain]; each == '\n' || each >= ' ') {
      json += '\\';
      json += each == '\n' ? 'n' : each;
    } else {
      json += hex_text("\\u", static_cast<unsigned char>(each), 4);
    }
    text.remove_prefix(plain + 1);
  }
}

// For text that people read. Unless it is UTF-8, it passes through printable_text().
[[nodiscard]] inline std::string json_string(std::string_view text) {
  std::string json = "\"";
  append_json_characters(json, is_utf8(text) ? std::string(text) : printable_text(text));
  return json + '"';
}

}  // namespace synod
