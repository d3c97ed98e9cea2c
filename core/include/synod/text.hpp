// File: text.hpp
//
// Text from people and for people: lists as they are typed, files as editors save them, and names
// that must pass through a line of output unchanged. See docs/reference/command.md.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace synod {

// --- Input ---

// Without the blanks at both ends. Blanks are ASCII's white space, Unicode's other spaces, and the
// byte order mark.
[[nodiscard]] std::string_view trim_blanks(std::string_view text);
// The trimmed items between the separators, including empty ones. A blank text has no items.
[[nodiscard]] std::vector<std::string> split_list(std::string_view text, char separator = ',');
// The first `count_max` words between blanks. They point into `text`.
[[nodiscard]] std::vector<std::string_view> split_words(std::string_view text,
                                                        std::size_t count_max = SIZE_MAX);
// Why a program should refuse this argument or environment variable, such as "ends with a carriage
// return: …"; empty if it need not. The shell passes on what an editor has added to a script.
[[nodiscard]] std::string flaw_in_argument(std::string_view argument);

// Turns a stream of text as an editor saved it into UTF-8 whose lines end with "\n".
//
// It recognises UTF-16 and UTF-32 by a byte order mark, and UTF-16 also by two ASCII characters at
// the start. Any other bytes pass unchanged. It drops the "\r" of "\r\n", and a byte order mark at
// the start of any line, where `cat` leaves one. It never holds back a complete line.
class TextDecoder {
 public:
  // Appends to `text` what `bytes` complete. Half a character of UTF-16 becomes U+FFFD.
  void add(std::string_view bytes, std::string& text);
  // Appends the rest, at the end of the stream.
  void finish(std::string& text);

 private:
  void choose_encoding();
  void decode(std::string& text);
  void put_unit(char32_t unit, std::string& text);
  void put_byte(char byte, std::string& text);

  std::string undecoded_;
  std::string held_;            // A "\r", or the beginning of a mark.
  std::size_t unit_bytes_ = 0;  // 0: the encoding is not known yet.
  char32_t high_surrogate_ = 0;
  bool is_big_endian_ = false;
  bool is_at_line_start_ = true;
};

// The same for a whole text. If that has no "\n" at all, each "\r" ends a line.
[[nodiscard]] std::string decode_text(std::string_view bytes);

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
