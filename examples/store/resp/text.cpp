#include "store/resp/text.hpp"

#include <algorithm>
#include <cerrno>
#include <charconv>
#include <cmath>
#include <cstdlib>

#include <absl/strings/ascii.h>

#include "store/limits.hpp"

namespace store {
namespace {

template <class... Precision>
std::string fixed_text(double number, Precision... precision) {
  char text[400];
  return {text,
          std::to_chars(text, std::end(text), number, std::chars_format::fixed, precision...).ptr};
}

int decimals_of(double number) {
  const std::string text = fixed_text(number);
  const std::size_t point = text.find('.');
  return point == Text::npos ? 0 : static_cast<int>(text.size() - point - 1);
}

unsigned char take_byte(Text& text) {
  const char first = text.front();
  text.remove_prefix(1);
  return static_cast<unsigned char>(first);
}

// `pattern` begins after the "[". Removes the rest of the class from it.
bool take_class(Text& pattern, unsigned char byte) {
  const bool is_negated = pattern.starts_with('^');
  if (is_negated) pattern.remove_prefix(1);
  bool is_listed = false;
  while (!pattern.empty()) {
    unsigned char first = take_byte(pattern);
    unsigned char last = first;
    if (first == ']') break;
    if (first == '\\' && !pattern.empty()) {
      first = last = take_byte(pattern);
    } else if (pattern.size() >= 2 && pattern[0] == '-') {
      pattern.remove_prefix(1);
      last = take_byte(pattern);
    }
    is_listed |= std::min(first, last) <= byte && byte <= std::max(first, last);
  }
  return is_listed != is_negated;
}

// Removes what stands for one byte from `pattern`, and returns whether `byte` fits.
bool take_symbol(Text& pattern, unsigned char byte) {
  const unsigned char symbol = take_byte(pattern);
  if (symbol == '[') return take_class(pattern, byte);
  if (symbol == '\\' && !pattern.empty()) return take_byte(pattern) == byte;
  return symbol == '?' || symbol == byte;
}

}  // namespace

void fail(Text error) { throw Error{std::string(error)}; }

std::string lower(Text word) { return absl::AsciiStrToLower({word.data(), word.size()}); }
std::string upper(Text word) { return absl::AsciiStrToUpper({word.data(), word.size()}); }

std::string excerpt(Text word, std::size_t bytes_max) {
  return std::string(word.substr(0, std::min(bytes_max, word.find('\0'))));
}

std::optional<std::int64_t> parse_integer(Text word) {
  if ((word.starts_with('0') && word.size() > 1) || word.starts_with("-0")) return std::nullopt;
  if (word.size() > 20) return std::nullopt;
  std::int64_t number = 0;
  const auto [end, error] = std::from_chars(word.data(), word.data() + word.size(), number);
  if (error != std::errc() || end != word.data() + word.size()) return std::nullopt;
  return number;
}

std::int64_t to_integer(Text word, Text error) {
  const std::optional<std::int64_t> number = parse_integer(word);
  require(number.has_value(), error);
  return *number;
}

double to_lenient_float(Text word, Text error) {
  const std::string text(word);
  char* end = nullptr;
  const double number = std::strtod(text.c_str(), &end);
  require(*end == '\0' && !std::isnan(number), error);
  return number;
}

double to_float(Text word, Text error) {
  require(word.size() < 5120, error);
  require(!word.empty() && !absl::ascii_isspace(word[0]) && word.find('\0') == Text::npos, error);
  errno = 0;
  const double number = to_lenient_float(word, error);
  require(errno != ERANGE || (std::isfinite(number) && number != 0), error);
  return number;
}

std::int64_t integer_sum(std::int64_t a, std::int64_t b) {
  require(!__builtin_add_overflow(a, b, &a), "ERR increment or decrement would overflow");
  return a;
}

std::string decimal_sum(double a, double b) {
  require(std::isfinite(a + b), "ERR increment would produce NaN or Infinity");
  const int decimals = std::min(17, std::max(decimals_of(a), decimals_of(b)));
  const double rounded = to_float(fixed_text(a + b, decimals));
  return rounded == 0 ? "0" : fixed_text(rounded);
}

Text to_pattern(Text word) {
  static_assert(kPatternBytesMax == 1024);
  require(word.size() <= kPatternBytesMax, "ERR a pattern may have at most 1024 bytes");
  return word;
}

// Only the last star needs to try other lengths: it can take whatever an earlier one could.
bool matches(Text pattern, Text text) {
  if (text.empty()) return pattern.empty();  // As in Redis.
  std::optional<Text> after_star;
  Text retry;
  while (!text.empty()) {
    if (pattern.starts_with('*')) {
      pattern.remove_prefix(1);
      if (pattern.empty()) return true;
      after_star = pattern;
      retry = text;
    } else if (pattern.empty() || !take_symbol(pattern, take_byte(text))) {
      if (!after_star.has_value()) return false;
      retry.remove_prefix(1);
      pattern = *after_star;
      text = retry;
    }
  }
  return pattern.find_first_not_of('*') == Text::npos;
}

}  // namespace store
