#include "sql/splitter.hpp"

#include <sqlite3.h>

#include <algorithm>
#include <utility>

#include <absl/strings/ascii.h>

#include <synod/text.hpp>

namespace sql {
namespace {

// Of the quote or comment at the beginning of `text`; empty if there is none.
std::string_view closing_of(std::string_view text) {
  if (text.starts_with("/*")) return "*/";
  if (text.starts_with('[')) return "]";
  for (const std::string_view quote : {"'", "\"", "`"}) {
    if (text.starts_with(quote)) return quote;
  }
  return {};
}

// Scripts of other databases end their statements with such a line, and sqlite3 accepts that.
bool is_terminator(std::string_view line) {
  const std::string word(absl::StripAsciiWhitespace({line.data(), line.size()}));
  return word == "/" || absl::AsciiStrToLower(word) == "go";
}

}  // namespace

std::vector<std::string> Splitter::add_line(std::string_view line) {
  ++lines_;
  std::vector<std::string> statements;
  if (closing_.empty() && !has_words_ && line.starts_with('#')) return statements;
  if (closing_.empty() && is_terminator(line) && may_end()) line = ";";
  while (!line.empty()) {
    if (closing_.empty() && !has_words_ && line.starts_with('.')) {
      statements.emplace_back(std::exchange(line, {}));
    } else if (!closing_.empty() || !line.starts_with(';')) {
      take_part(line);
    } else {
      const bool ends = may_end();
      line.remove_prefix(1);
      text_ += ';';
      checked_ = ends ? 0 : text_.size();
      if (ends && std::exchange(has_words_, false)) statements.push_back(std::move(text_));
      if (ends) text_.clear();
    }
  }
  has_words_ ? text_.push_back('\n') : text_.clear();
  return statements;
}

void Splitter::take_part(std::string_view& line) {
  std::size_t size = 1;
  if (!closing_.empty()) {
    const std::size_t end = line.find(closing_);
    size = end == std::string_view::npos ? line.size() : end + std::exchange(closing_, {}).size();
  } else if (line.starts_with("--")) {
    size = line.size();
  } else if (line.starts_with(synod::kByteOrderMark)) {
    size = synod::kByteOrderMark.size();
  } else {
    closing_ = closing_of(line);
    opened_in_ = lines_;
    size = std::max<std::size_t>(closing_.size(), 1);
    has_words_ = has_words_ || (closing_ != "*/" && !absl::ascii_isspace(line.front()));
  }
  if (has_words_) text_.append(line.substr(0, size));
  line.remove_prefix(size);
}

bool Splitter::may_end() const {
  // Within a trigger, SQLite looks only for END between two semicolons.
  std::string text = (checked_ == 0 ? "" : "CREATE TRIGGER;") + text_.substr(checked_) + ";";
  std::ranges::replace(text, '\0', ' ');
  return sqlite3_complete(text.c_str()) != 0;
}

std::optional<std::size_t> Splitter::line_of_open_quote() const {
  return closing_.empty() || closing_ == "*/" ? std::nullopt : std::optional(opened_in_);
}

}  // namespace sql
