#include "sql/words.hpp"

#include <algorithm>

#include <absl/strings/ascii.h>

namespace sql {
namespace {

bool is_in_word(char each) {
  return absl::ascii_isalnum(each) || each == '_' || (each & 0x80) != 0;
}

// Of the comment or the text at the beginning; 0 if there is none.
std::size_t size_to_skip(std::string_view text) {
  const auto up_to = [text](std::string_view end, std::size_t from) {
    return std::min(text.find(end, from), text.size() - end.size()) + end.size();
  };
  if (text.starts_with("--")) return up_to("\n", 2);
  if (text.starts_with("/*")) return up_to("*/", 2);
  return text.starts_with('\'') ? up_to("'", 1) : 0;
}

bool skip(std::string_view& words, std::string_view word) {
  if (!words.starts_with(word)) return false;
  words.remove_prefix(word.size());
  return true;
}

bool defines(std::string_view words) {
  return words.starts_with("create ") || words.starts_with("alter ");
}

bool calls(std::string_view words, const std::string& name) {
  const std::string call = " " + name + " ( ";
  for (std::size_t at = words.find(call); at != words.npos; at = words.find(call, at + 1)) {
    const std::string_view before = words.substr(0, at);
    if (!before.ends_with("into") && !before.ends_with("with")) return !defines(words);
  }
  return false;
}

}  // namespace

std::string words_of(std::string_view statement) {
  std::string words;
  while (!statement.empty()) {
    const std::size_t size = std::ranges::find_if_not(statement, is_in_word) - statement.begin();
    if (size > 0) words.append(statement.substr(0, size)).push_back(' ');
    if (statement.starts_with('(')) words += "( ";
    statement.remove_prefix(std::max<std::size_t>({size, size_to_skip(statement), 1}));
  }
  absl::AsciiStrToLower(&words);
  return words;
}

bool asks_for_changes(std::string_view words) {
  return calls(words, "last_insert_rowid") || calls(words, "changes") ||
         calls(words, "total_changes");
}

bool writes_by_row_id(std::string_view words) {
  return !words.starts_with("select ") && calls(words, "last_insert_rowid") &&
         !calls(words, "changes");
}

bool Changes::follow(std::string_view words) {
  if (seen_ < Seen::kInsert && calls(words, "last_insert_rowid")) return false;
  if (seen_ < Seen::kChange && asks_for_changes(words)) return false;
  if (defines(words)) return true;
  const auto has = [words](std::string_view word) { return words.find(word) != words.npos; };
  if (has("update ") || has("delete ")) seen_ = std::max(seen_, Seen::kChange);
  if (has("insert ") || has("replace into ")) seen_ = Seen::kInsert;
  return true;
}

void Savepoints::follow(std::string_view words) {
  if (skip(words, "savepoint ")) return names_.push_back(std::string(words));
  const bool releases = skip(words, "release ");
  if (!releases && !skip(words, "rollback to ") && !skip(words, "rollback transaction to ")) return;
  skip(words, "savepoint ");
  const auto found = std::find(names_.rbegin(), names_.rend(), words);
  if (found != names_.rend()) names_.erase(found.base() - (releases ? 1 : 0), names_.end());
}

}  // namespace sql
