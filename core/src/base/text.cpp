#include <synod/text.hpp>

#include <algorithm>
#include <charconv>

#include "base/utf8.hpp"

namespace synod {
namespace {

bool is_blank_code(char32_t code) {
  constexpr std::u32string_view kOthers = U" \u00a0\u202f\u205f\u3000\ufeff";
  return (code >= '\t' && code <= '\r') || (code >= 0x2000 && code <= 0x200b) ||
         kOthers.find(code) != kOthers.npos;
}

// Some readers end a line at U+2028 and U+2029.
bool is_control_code(char32_t code) {
  return code < ' ' || (code >= 0x7f && code < 0xa0) || code == 0x2028 || code == 0x2029;
}

// Removes characters from the front while they are blanks, or while they are not.
std::string_view take_while_blank_is(bool is_blank, std::string_view& text) {
  const std::string_view whole = text;
  while (!text.empty()) {
    const utf8::Character next = utf8::first_of(text);
    if (is_blank_code(next.code) != is_blank) break;
    text.remove_prefix(next.bytes);
  }
  return whole.substr(0, whole.size() - text.size());
}

void append_escapes(std::string_view bytes, std::string& text) {
  constexpr std::string_view kDigits = "0123456789abcdef";
  for (const char each : bytes) {
    const auto byte = static_cast<unsigned char>(each);
    text += {'\\', 'x', kDigits[byte / 16], kDigits[byte % 16]};
  }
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
    } else if (is_control || code == utf8::kInvalid || reserved.find(text[0]) != reserved.npos) {
      append_escapes(text.substr(0, bytes), line);
    } else {
      line += code == '\\' && doubles_backslashes ? "\\\\" : text.substr(0, bytes);
    }
    text.remove_prefix(bytes);
  }
  return line;
}

}  // namespace

std::string_view trim_blanks(std::string_view text) {
  take_while_blank_is(true, text);
  std::size_t end = 0;
  for (std::string_view rest = text; !rest.empty(); take_while_blank_is(true, rest)) {
    take_while_blank_is(false, rest);
    end = text.size() - rest.size();
  }
  return text.substr(0, end);
}

std::vector<std::string> split_list(std::string_view text, char separator) {
  std::vector<std::string> items;
  if (trim_blanks(text).empty()) return items;
  for (std::size_t begin = 0; begin <= text.size();) {
    const std::size_t end = std::min(text.find(separator, begin), text.size());
    items.emplace_back(trim_blanks(text.substr(begin, end - begin)));
    begin = end + 1;
  }
  return items;
}

std::vector<std::string_view> split_words(std::string_view text, std::size_t count_max) {
  std::vector<std::string_view> words;
  take_while_blank_is(true, text);
  for (; !text.empty() && words.size() < count_max; take_while_blank_is(true, text)) {
    words.push_back(take_while_blank_is(false, text));
  }
  return words;
}

std::string flaw_in_argument(std::string_view argument) {
  if (argument.ends_with('\r')) {
    return "ends with a carriage return: save the script or file that sets it with LF, not CRLF";
  }
  if (argument.starts_with(utf8::kByteOrderMark)) {
    return "begins with a byte order mark: save the file that it comes from without one";
  }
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
    const char* const first = escaped.data();
    const bool is_byte = escaped.size() >= 4 && escaped.starts_with("\\x") &&
                         std::from_chars(first + 2, first + 4, byte, 16).ptr == first + 4;
    text += is_byte ? static_cast<char>(byte) : *first;
    escaped.remove_prefix(is_byte ? 4 : escaped.starts_with("\\\\") ? 2 : 1);
  }
  return text;
}

}  // namespace synod
