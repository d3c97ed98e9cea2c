#include "sqlite/stand_ins.hpp"

#include <cstdint>
#include <initializer_list>
#include <span>
#include <vector>

#include <absl/strings/ascii.h>
#include <absl/strings/numbers.h>
#include <absl/strings/str_cat.h>

#include "sqlite/tokens.hpp"

namespace synod::detail {
namespace {

using Tokens = std::span<const std::string_view>;

// No statement that has a stand-in is longer.
constexpr std::size_t kStandInTokensMax = 8;

std::string idle_statement() { return "PRAGMA " + std::string(kIdlePragma); }

// Removes `words` from the front, if they are all there.
bool skip_tokens(Tokens& tokens, std::initializer_list<std::string_view> words) {
  Tokens rest = tokens;
  for (const std::string_view word : words) {
    if (rest.empty() || !is_word(unquoted(rest.front()), word)) return false;
    rest = rest.subspan(1);
  }
  tokens = rest;
  return true;
}

// SQLite answers these with their new value.
bool echoes_its_number(std::string_view name) {
  return is_among(name, {"analysis_limit", "busy_timeout", "journal_size_limit", "mmap_size",
                         "soft_heap_limit", "threads", "wal_autocheckpoint"});
}

// Of `= value` or `(value)`. Empty if the tokens have another form.
std::string value_of_pragma(Tokens tokens) {
  if (!skip_tokens(tokens, {"="})) {
    if (!skip_tokens(tokens, {"("}) || tokens.empty() || tokens.back() != ")") return {};
    tokens = tokens.first(tokens.size() - 1);
  }
  const std::string sign = skip_tokens(tokens, {"-"}) ? "-" : "";
  return tokens.size() == 1 ? sign + std::string(unquoted(tokens.front())) : "";
}

std::optional<std::string> stand_in_for_pragma(Tokens tokens) {
  skip_tokens(tokens, {"main", "."});
  if (tokens.empty() || !is_tuning_pragma(unquoted(tokens.front()))) return std::nullopt;
  const std::string name = absl::AsciiStrToLower(std::string(unquoted(tokens.front())));
  const std::string value = value_of_pragma(tokens.subspan(1));
  if (value.empty() && tokens.size() > 1) return std::nullopt;
  // SQLite too answers with the mode that stays, if it cannot change that.
  if (name == "journal_mode") return "SELECT 'wal' AS journal_mode";
  if (name == "locking_mode") return "SELECT 'normal' AS locking_mode";
  if (value.empty()) return std::nullopt;
  std::int64_t number = 0;
  if (!echoes_its_number(name) || !absl::SimpleAtoi(value, &number)) return idle_statement();
  return absl::StrCat("SELECT ", number, " AS ", name == "busy_timeout" ? "timeout" : name);
}

// A tool that empties or drops each table of its list does not mean the library's.
bool clears_head_table(Tokens tokens) {
  if (!skip_tokens(tokens, {"delete", "from"}) &&
      !skip_tokens(tokens, {"drop", "table", "if", "exists"}) &&
      !skip_tokens(tokens, {"drop", "table"})) {
    return false;
  }
  skip_tokens(tokens, {"main", "."});
  return skip_tokens(tokens, {"synod_head"}) && tokens.empty();
}

}  // namespace

bool is_tuning_pragma(std::string_view name) {
  return echoes_its_number(name) ||
         is_among(name,
                  {"auto_vacuum", "automatic_index", "cache_size", "cache_spill", "cell_size_check",
                   "checkpoint_fullfsync", "encoding", "fullfsync", "journal_mode", "locking_mode",
                   "page_size", "read_uncommitted", "synchronous", "temp_store"});
}

std::optional<std::string> take_stand_in(std::string_view& sql, SqlRules rules) {
  if (rules != SqlRules::kView && rules != SqlRules::kEntry) return std::nullopt;
  std::string_view rest = sql;
  const std::string_view first = take_word(rest);
  if (!is_among(first, {"pragma", "delete", "drop"})) return std::nullopt;
  std::vector<std::string_view> tokens = {first};
  while (!rest.empty()) {
    const std::string_view token = take_token(rest);
    if (token == ";") break;
    if (!token.empty()) tokens.push_back(token);
    if (tokens.size() > kStandInTokensMax) return std::nullopt;
  }
  std::optional<std::string> stand_in;
  if (is_word(first, "pragma")) stand_in = stand_in_for_pragma(Tokens(tokens).subspan(1));
  if (rules == SqlRules::kEntry && clears_head_table(tokens)) stand_in = idle_statement();
  if (stand_in) sql = rest;
  return stand_in;
}

}  // namespace synod::detail
