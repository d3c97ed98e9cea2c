#include "sqlite/tokens.hpp"

#include <algorithm>

#include <absl/strings/ascii.h>

#include <synod/text.hpp>

namespace synod::detail {
namespace {

bool is_in_word(char letter) {
  return absl::ascii_isalnum(letter) || !absl::ascii_isascii(letter) || letter == '_' ||
         letter == '$';
}

}  // namespace

bool is_word(std::string_view text, std::string_view word) {
  return std::ranges::equal(text, word, {}, absl::ascii_tolower);
}

bool is_among(std::string_view text, std::initializer_list<std::string_view> words) {
  return std::ranges::any_of(words, [&](std::string_view word) { return is_word(text, word); });
}

std::string_view take_token(std::string_view& sql) {
  const auto size_through = [&](std::string_view end, std::size_t from) {
    const std::size_t at = sql.find(end, from);
    return at == std::string_view::npos ? sql.size() : at + end.size();
  };
  const bool is_comment = sql.starts_with("--") || sql.starts_with("/*");
  const bool is_mark = sql.starts_with(kByteOrderMark);  // SQLite skips byte order marks.
  std::size_t size = is_mark ? kByteOrderMark.size() : 1;
  if (is_comment) {
    size = size_through(sql[0] == '-' ? "\n" : "*/", 2);
  } else if (sql[0] == '\'' || sql[0] == '"' || sql[0] == '`' || sql[0] == '[') {
    size = size_through(sql[0] == '[' ? "]" : sql.substr(0, 1), 1);
  } else if (!is_mark && is_in_word(sql[0])) {
    size = std::ranges::find_if_not(sql, is_in_word) - sql.begin();
  }
  const std::string_view token = sql.substr(0, size);
  sql.remove_prefix(size);
  return is_comment || is_mark || absl::ascii_isspace(token[0]) ? std::string_view() : token;
}

std::string_view unquoted(std::string_view token) {
  const bool is_quoted = token.size() > 2 && !is_in_word(token[0]);
  return is_quoted ? token.substr(1, token.size() - 2) : token;
}

std::string_view take_word(std::string_view& sql) {
  while (!sql.empty()) {
    if (const std::string_view token = take_token(sql); !token.empty() && token != ";")
      return token;
  }
  return {};
}

}  // namespace synod::detail
