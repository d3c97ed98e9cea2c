// Reads and writes the numbers, keywords and patterns in commands.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include <absl/strings/ascii.h>

namespace store {

using Text = std::string_view;  // Any bytes.
[[nodiscard]] inline Text as_text(std::span<const std::byte> bytes) {
  return {reinterpret_cast<const char*>(bytes.data()), bytes.size()};
}

// An error reply, such as "ERR syntax error". A command throws it before it changes anything.
struct Error {
  std::string text;
  bool is_limit = false;  // It depends on how much work or reply the caller allows.
};
[[noreturn]] void fail(Text error);
inline void require(bool condition, Text error) {
  if (!condition) fail(error);
}

inline constexpr Text kSyntaxError = "ERR syntax error";
inline constexpr Text kNoInteger = "ERR value is not an integer or out of range";
inline constexpr Text kNoFloat = "ERR value is not a valid float";

// Whether `word` is `keyword` in any case. Give the keyword in lower case.
[[nodiscard]] inline bool is(Text word, Text keyword) {
  return std::ranges::equal(word, keyword, {}, absl::ascii_tolower);
}
[[nodiscard]] std::string lower(Text word);
[[nodiscard]] std::string upper(Text word);
// The start of a client's word, for an error reply.
[[nodiscard]] std::string excerpt(Text word, std::size_t bytes_max = 128);

// Accepts only the canonical form: no "+1", "01" or " 1".
[[nodiscard]] std::optional<std::int64_t> parse_integer(Text word);
// These throw `error` for a word that is no such number. A float is never NaN.
[[nodiscard]] std::int64_t to_integer(Text word, Text error = kNoInteger);
[[nodiscard]] double to_float(Text word, Text error = kNoFloat);
// Also accepts an empty word, leading spaces and overflow, as Redis does in a range of scores.
[[nodiscard]] double to_lenient_float(Text word, Text error);

// These throw if the sum is out of range.
[[nodiscard]] std::int64_t integer_sum(std::int64_t a, std::int64_t b);
// Has no more decimals than the terms, so 0.1 + 0.2 is "0.3". Redis gets this from long double,
// whose precision differs between processors.
[[nodiscard]] std::string decimal_sum(double a, double b);

// Returns `word`, or throws if it is too long for a pattern.
[[nodiscard]] Text to_pattern(Text word);
// Supports *, ?, [a-z], [^a] and \. Takes O(pattern length * text length) steps.
[[nodiscard]] bool matches(Text pattern, Text text);

}  // namespace store
