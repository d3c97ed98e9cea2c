// File: number_text.hpp
//
// Numbers as text, also for the layers that do without Abseil.
#pragma once

#include <charconv>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace synod {

// Fails unless all of `text` is a number that fits. Unlike absl::SimpleAtoi(), it takes no blanks
// and no "+".
template <class Number>
[[nodiscard]] bool parse_whole(std::string_view text, Number& number, int base = 10) {
  const char* const end = text.data() + text.size();
  const auto [stop, error] = std::from_chars(text.data(), end, number, base);
  return error == std::errc() && stop == end;
}

// `prefix`, and then the last `digits` hexadecimal digits of `number`, in lower case.
[[nodiscard]] inline std::string hex_text(std::string_view prefix, std::uint64_t number,
                                          std::size_t digits = 16) {
  std::string text(prefix.size() + digits, '0');
  prefix.copy(text.data(), prefix.size());
  for (auto digit = text.rbegin(); digits-- > 0; number >>= 4)
    *digit++ = "0123456789abcdef"[number & 15];
  return text;
}

// Replaces each %NN of a URI by its byte. A percent sign that begins no such escape stays.
[[nodiscard]] inline std::string percent_decoded(std::string_view text) {
  std::string decoded;
  while (!text.empty()) {
    unsigned char byte = 0;
    const bool is_escape =
        text.size() >= 3 && text[0] == '%' && parse_whole(text.substr(1, 2), byte, 16);
    decoded += is_escape ? static_cast<char>(byte) : text[0];
    text.remove_prefix(is_escape ? 3 : 1);
  }
  return decoded;
}

}  // namespace synod
