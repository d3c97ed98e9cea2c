#include "sqlite/guard.hpp"

#include <sqlite3.h>

#include <algorithm>
#include <array>
#include <initializer_list>
#include <map>
#include <string>
#include <vector>

#include <absl/strings/ascii.h>

namespace synod::detail {
namespace {

constexpr const char* kHeadIsPrivate = "the table synod_head belongs to Synod";
constexpr const char* kNoStatistics = "with the statistics of ANALYZE, plans differ between nodes";
constexpr const char* kNoPragma =
    "only pragmas that describe the schema may run: see SqliteOptions::configure";

bool is_word(std::string_view text, std::string_view word) {
  return std::ranges::equal(text, word, {}, absl::ascii_tolower);
}

bool is_among(std::string_view text, std::initializer_list<std::string_view> words) {
  return std::ranges::any_of(words, [&](std::string_view word) { return is_word(text, word); });
}

bool is_head_table(std::string_view name) { return is_word(name, "synod_head"); }

bool is_statistics_table(std::string_view name) {
  return is_among(name, {"sqlite_stat1", "sqlite_stat2", "sqlite_stat3", "sqlite_stat4"});
}

bool makes_statistics(const SqlAction& action) {
  // Not SQLITE_DELETE, because dropping a table deletes its statistics.
  const bool writes = action.code == SQLITE_CREATE_TABLE || action.code == SQLITE_INSERT ||
                      action.code == SQLITE_UPDATE;
  return action.code == SQLITE_ANALYZE || (writes && is_statistics_table(action.first));
}

bool may_run_pragma(const SqlAction& action, bool is_writer) {
  // ALTER TABLE runs it to check a new column.
  if (is_writer && is_word(action.first, "quick_check")) return true;
  if (is_among(action.first, {"table_info", "table_xinfo", "index_list", "index_info",
                              "index_xinfo", "foreign_key_list"})) {
    return true;
  }
  // The modules for full-text search and R*-trees ask for these.
  return action.second.empty() && is_among(action.first, {"page_size", "data_version"});
}

std::string_view table_of(const SqlAction& action) {
  switch (action.code) {
    case SQLITE_READ:
    case SQLITE_INSERT:
    case SQLITE_UPDATE:
    case SQLITE_DELETE:
    case SQLITE_DROP_TABLE:
      return action.first;
    case SQLITE_ALTER_TABLE:
    case SQLITE_CREATE_INDEX:
    case SQLITE_CREATE_TRIGGER:
    case SQLITE_CREATE_VTABLE:  // This names the module.
      return action.second;
    default:
      return {};
  }
}

bool is_in_word(char letter) {
  return absl::ascii_isalnum(letter) || !absl::ascii_isascii(letter) || letter == '_' ||
         letter == '$';
}

// Removes and returns the first token. White space and comments give an empty one.
std::string_view take_token(std::string_view& sql) {
  const auto size_through = [&](std::string_view end, std::size_t from) {
    const std::size_t at = sql.find(end, from);
    return at == std::string_view::npos ? sql.size() : at + end.size();
  };
  const bool is_comment = sql.starts_with("--") || sql.starts_with("/*");
  const bool is_mark = sql.starts_with("\xef\xbb\xbf");  // SQLite skips byte order marks.
  std::size_t size = is_mark ? 3 : 1;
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

// The name in `name AS (` or `name(columns) AS (`, if `tokens[at]` is such an AS.
std::string_view name_defined_at(const std::vector<std::string_view>& tokens, std::size_t at) {
  if (!is_word(tokens[at], "as") || !is_among(tokens[at + 1], {"(", "not", "materialized"}))
    return {};
  std::size_t name = at - 1;
  if (tokens[name] != ")") return tokens[name];
  while (name > 1 && tokens[name] != "(" && !is_word(tokens[name], "as")) --name;
  return name > 0 ? tokens[name - 1] : std::string_view();
}

}  // namespace

bool may_change_rows(std::string_view sql) {
  std::string_view first;
  while (!sql.empty() && (first.empty() || first == ";")) first = take_token(sql);
  return is_among(first, {"insert", "replace", "update", "delete", "with"});
}

bool may_expand_beyond(std::string_view sql, std::size_t tokens_max) {
  std::vector<std::string_view> tokens;
  while (!sql.empty()) {
    if (const std::string_view token = take_token(sql); !token.empty()) tokens.push_back(token);
  }
  tokens.emplace_back(";");
  const auto key_of = [](std::string_view token) {
    return absl::AsciiStrToLower(std::string(unquoted(token)));
  };
  std::map<std::string, std::size_t> uses;
  std::vector<std::string> defined;
  for (std::size_t at = 1; at + 1 < tokens.size(); ++at) {
    const std::string_view name = name_defined_at(tokens, at);
    if (!name.empty()) defined.push_back(key_of(name));
    const bool may_be_table = is_among(tokens[at - 1], {"from", "join", "in", ",", "("});
    if (may_be_table && !is_among(tokens[at + 1], {".", "("})) ++uses[key_of(tokens[at])];
    // After a comma, the definition itself has looked like a use.
    if (at >= 2 && name.data() == tokens[at - 1].data() && tokens[at - 2] == ",")
      --uses[key_of(name)];
  }
  std::size_t size = tokens.size();
  for (const std::string& name : defined) {
    size *= std::max<std::size_t>(uses[name], 1);
    if (size > tokens_max) return true;
  }
  return false;
}

const char* refusal_of_action(const SqlAction& action, bool is_writer) {
  if (action.code == SQLITE_TRANSACTION || action.code == SQLITE_SAVEPOINT) {
    return "the transaction belongs to the node: to undo changes, use Sqlite::Savepoint";
  }
  if (action.code == SQLITE_ATTACH || action.code == SQLITE_DETACH) {
    return "an attached database would not be replicated";
  }
  if (action.code == SQLITE_PRAGMA && !may_run_pragma(action, is_writer)) return kNoPragma;
  if (makes_statistics(action)) return kNoStatistics;
  // With bound parameters, it works even though it is switched off.
  if (action.code == SQLITE_FUNCTION && is_word(action.second, "fts3_tokenizer")) {
    return "fts3_tokenizer() takes and returns addresses in memory";
  }
  // Each way to create something temporary inserts a row into that schema.
  if (action.code == SQLITE_INSERT && action.schema == "temp") {
    return "temporary tables, views and triggers would not be replicated";
  }
  const std::string_view table = table_of(action);
  if (is_head_table(table)) return kHeadIsPrivate;
  if (is_among(table, {"sqlite_stmt", "sqlite_dbpage"}) ||
      (is_writer && is_word(table, "dbstat"))) {
    return "this virtual table differs between nodes";
  }
  return nullptr;
}

const char* refusal_of_text(std::string_view sql) {
  std::array<std::string_view, 3> last;
  bool is_pragma = false;
  const auto ends_in = [&](std::string_view a, std::string_view b, std::string_view c) {
    return is_word(last[0], a) && is_word(last[1], b) && is_word(last[2], c);
  };
  while (!sql.empty()) {
    const std::string_view token = take_token(sql);
    if (token.empty()) continue;
    last = {last[1], last[2], token};
    if (ends_in("insert", "or", "rollback") || ends_in("update", "or", "rollback") ||
        ends_in("on", "conflict", "rollback") || ends_in("raise", "(", "rollback")) {
      return "ROLLBACK would undo other entries too: use ABORT";
    }
    if (ends_in("deferrable", "initially", "deferred")) {
      return "a deferred foreign key would fail the commit of other entries too";
    }
    const std::string_view name = unquoted(token);
    // The authorizer is not asked when SQLite copies a whole table.
    const bool is_text = token[0] == '\'' && !is_among(last[1], {"from", "."});
    if (is_head_table(name) && !is_text) return kHeadIsPrivate;
    if (is_statistics_table(name) && !is_text) return kNoStatistics;
    // It cannot tell the state from the parts of SQLite that need these pragmas.
    is_pragma = is_pragma || is_word(token, "pragma");
    if (is_word(name, is_pragma ? "data_version" : "pragma_data_version")) {
      return "data_version differs between nodes";
    }
    if (is_word(name, is_pragma ? "quick_check" : "pragma_quick_check")) return kNoPragma;
  }
  return nullptr;
}

}  // namespace synod::detail
