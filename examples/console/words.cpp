#include "words.hpp"

#include <limits>

#include <absl/strings/ascii.h>

#include "common/command_line.hpp"
#include "errors.hpp"

namespace console {
namespace {

constexpr std::string_view kBlanks = " \t\r";

std::string_view trimmed(std::string_view text) {
  const std::size_t first = text.find_first_not_of(kBlanks);
  return first == text.npos ? "" : text.substr(first, text.find_last_not_of(kBlanks) + 1 - first);
}

std::string as_value(std::string_view text) {
  if (text.size() <= kValueBytesMax) return std::string(text);
  throw Mistake("the value is too long. Use at most " + std::to_string(kValueBytesMax) + " bytes.");
}

}  // namespace

Words::Words(std::string_view line) : rest_(trimmed(line)) {}

std::string_view Words::take(std::size_t bytes) {
  if (is_empty()) refuse("an argument is missing");
  const std::string_view taken = rest_.substr(0, bytes);
  rest_ = trimmed(rest_.substr(taken.size()));
  return taken;
}

std::string_view Words::word() { return take(rest_.find_first_of(kBlanks)); }

std::string Words::keyword() { return absl::AsciiStrToLower(std::string(word())); }

std::optional<std::uint64_t> Words::number() {
  const std::string_view digits = word();
  if (digits.find_first_not_of("0123456789") != digits.npos) refuse("a number is expected");
  return examples::parse_number(digits, 0, std::numeric_limits<std::uint64_t>::max());
}

std::string Words::word_as_value() { return as_value(word()); }
std::string Words::rest_as_value() { return as_value(take(rest_.size())); }

void Words::expect_end() const {
  if (!is_empty()) refuse("there are too many arguments");
}

void Words::refuse(const std::string& why) const { throw Mistake(why + ". Usage: " + usage_); }

}  // namespace console
