// File: text.hpp
//
// Text from people and for people: lists as they are typed, and names that must pass through a line
// of output unchanged. See docs/reference/command.md.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace synod {

// --- Input ---

// Some editors begin a file of UTF-8 with this. It is no part of the text.
inline constexpr std::string_view kByteOrderMark = "\xef\xbb\xbf";
// The text after a kByteOrderMark at its beginning, or all of it.
[[nodiscard]] std::string_view without_byte_order_mark(std::string_view text);
// Without the blanks at both ends. Blanks are ASCII's white space.
[[nodiscard]] std::string_view trim_blanks(std::string_view text);
// The trimmed items between the separators, including empty ones. A blank text has no items.
[[nodiscard]] std::vector<std::string> split_list(std::string_view text, char separator = ',');
// The first `count_max` words between blanks. They point into `text`.
[[nodiscard]] std::vector<std::string_view> split_words(std::string_view text,
                                                        std::size_t count_max = SIZE_MAX);
// Why a program should refuse this argument or environment variable, such as "ends with a carriage
// return: …"; empty if it need not. The shell passes on what an editor has added to a script.
[[nodiscard]] std::string flaw_in_argument(std::string_view argument);
// Why a program should refuse this line of a file, such as "is not text in UTF-8. …"; empty if it
// need not.
[[nodiscard]] std::string flaw_in_line(std::string_view line);
// Whether a line that begins with this word belongs to a request of HTTP. A web page can make a
// browser send one to any port, with lines of its choice in the body. So a server of text should
// close the connection at such a line, which always comes before the body.
[[nodiscard]] inline bool is_word_of_http(std::string_view first_word) {
  const auto is = [first_word](std::string_view small) {
    return std::ranges::equal(first_word, small, {}, [](char each) { return each | 0x20; });
  };
  return is("post") || is("host:");
}

// --- Output ---

// Whether `text` is valid UTF-8.
[[nodiscard]] bool is_utf8(std::string_view text);
// Writes control characters, and bytes that are not UTF-8, as \xNN. The result is one line of
// UTF-8. With a `control` other than 0, that replaces each control character instead.
[[nodiscard]] std::string printable_text(std::string_view text, char control = 0);
// Like printable_text(), but different texts stay different: it doubles each backslash. It also
// writes the ASCII characters in `reserved` as \xNN.
[[nodiscard]] std::string escape_text(std::string_view text, std::string_view reserved);
// Escapes `text`, and puts it in double quotes. There is no quote between them.
[[nodiscard]] std::string quote_text(std::string_view text);
// Reverses escape_text(). A backslash that begins no escape stays.
[[nodiscard]] std::string unescape_text(std::string_view escaped);

}  // namespace synod
