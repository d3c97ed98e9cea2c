#include <synod/text.hpp>

#include <algorithm>
#include <ranges>

#include <synod/detail/encoding/number_text.hpp>

#include "base/utf8.hpp"

namespace synod {
namespace {

constexpr std::string_view kBlanks = " \t\n\v\f\r";

// Unicode's property Bidi_Control. These characters can make a terminal show a line backwards.
bool changes_direction(char32_t code) {
  return code == 0x061c || code == 0x200e || code == 0x200f || (code >= 0x202a && code <= 0x202e) ||
         (code >= 0x2066 && code <= 0x2069);
}

// Some readers end a line at U+2028 and U+2029.
bool is_control_code(char32_t code) {
  if (code < 0xa0) return code < ' ' || code >= 0x7f;
  return code == 0x2028 || code == 0x2029 || changes_direction(code);
}

std::string with_escapes(std::string_view text, std::string_view reserved, char control,
                         bool doubles_backslashes) {
  std::string line;
  line.reserve(text.size());
  while (!text.empty()) {
    const auto [code, bytes] = utf8::first_of(text);
    const bool is_control = is_control_code(code);
    if (is_control && control != 0) {
      line += control;
    } else if (is_control || code == utf8::kInvalid || reserved.contains(text[0])) {
      for (const unsigned char byte : text.substr(0, bytes)) line += hex_text("\\x", byte, 2);
    } else {
      line += code == '\\' && doubles_backslashes ? "\\\\" : text.substr(0, bytes);
    }
    text.remove_prefix(bytes);
  }
  return line;
}

}  // namespace

std::string_view without_byte_order_mark(std::string_view text) {
  return text.substr(text.starts_with(kByteOrderMark) ? kByteOrderMark.size() : 0);
}

std::string_view trim_blanks(std::string_view text) {
  text.remove_prefix(std::min(text.find_first_not_of(kBlanks), text.size()));
  return text.substr(0, text.find_last_not_of(kBlanks) + 1);
}

std::vector<std::string> split_list(std::string_view text, char separator) {
  std::vector<std::string> items;
  if (trim_blanks(text).empty()) return items;
  for (const auto item : std::views::split(text, separator))
    items.emplace_back(trim_blanks(std::string_view(item)));
  return items;
}

std::vector<std::string_view> split_words(std::string_view text, std::size_t count_max) {
  std::vector<std::string_view> words;
  while (!(text = trim_blanks(text)).empty() && words.size() < count_max) {
    words.push_back(text.substr(0, text.find_first_of(kBlanks)));
    text.remove_prefix(words.back().size());
  }
  return words;
}

std::string flaw_in_argument(std::string_view argument) {
  if (argument.ends_with('\r')) {
    return "ends with a carriage return: save the script or file that sets it with LF, not CRLF";
  }
  if (argument.starts_with(kByteOrderMark)) {
    return "begins with a byte order mark: save the file that it comes from without one";
  }
  return {};
}

std::string flaw_in_line(std::string_view line) {
  if (line.contains('\0') || !is_utf8(line)) {
    return "is not text in UTF-8. If it is text, save it as UTF-8";
  }
  if (trim_blanks(line).contains('\r')) return "has a CR alone: save the file with LF";
  return {};
}

bool is_utf8(std::string_view text) {
  while (!text.empty()) {
    const utf8::Character next = utf8::first_of(text);
    if (next.code == utf8::kInvalid) return false;
    text.remove_prefix(next.bytes);
  }
  return true;
}

std::string printable_text(std::string_view text, char control) {
  return with_escapes(text, {}, control, false);
}

std::string escape_text(std::string_view text, std::string_view reserved) {
  return with_escapes(text, reserved, 0, true);
}

std::string quote_text(std::string_view text) { return '"' + escape_text(text, "\"") + '"'; }

std::string unescape_text(std::string_view escaped) {
  std::string text;
  while (!escaped.empty()) {
    unsigned char byte = 0;
    const bool is_byte = escaped.size() >= 4 && escaped.starts_with("\\x") &&
                         parse_whole(escaped.substr(2, 2), byte, 16);
    text += is_byte ? static_cast<char>(byte) : escaped[0];
    escaped.remove_prefix(is_byte ? 4 : escaped.starts_with("\\\\") ? 2 : 1);
  }
  return text;
}

}  // namespace synod
