#include "sqlite/guard.hpp"

#include <sqlite3.h>

#include <algorithm>
#include <array>
#include <initializer_list>
#include <map>
#include <string>
#include <vector>

#include <absl/strings/ascii.h>

#include "sqlite/entry/commands.hpp"
#include "sqlite/stand_ins.hpp"
#include "sqlite/tokens.hpp"

namespace synod::detail {
namespace {

constexpr const char* kHeadIsPrivate = "the table synod_head belongs to Synod";
constexpr const char* kLeaveHeadOut =
    "the table synod_head belongs to Synod, and differs between nodes: leave it out, as with "
    "name != 'synod_head' in a list of tables";
constexpr const char* kOrphansArePrivate = "the name synod_orphans belongs to Synod: use another";
constexpr const char* kNoStatistics = "with the statistics of ANALYZE, plans differ between nodes";
constexpr const char* kNoPragma =
    "only pragmas that describe the schema may run: see SqliteOptions::configure";
constexpr const char* kNoPragmaInView =
    "a query cannot run this pragma: run it in an entry, as between BEGIN and COMMIT";
constexpr const char* kPragmaOfNode =
    "this pragma concerns one node's file or connection: set it in SqliteOptions::configure, "
    "leave it out if it changes no result, or read it with `sqlite3 -readonly FILE`";
constexpr const char* kPragmaOfQuery =
    "this pragma reads one node's file or connection: send it as a query, outside of any "
    "transaction";

constexpr const char* kChecksOneFile =
    "this pragma checks one node's file: run it with `sqlite3 -readonly FILE`";
constexpr const char* kChecksInQuery =
    "this pragma checks one node's file: send it as a query, outside of any transaction";

const char* refusal_of_head(SqlRules rules) {
  return rules == SqlRules::kEntry ? kLeaveHeadOut : kHeadIsPrivate;
}

const char* refusal_of_check(SqlRules rules) {
  if (!is_of_entry(rules)) return kNoPragma;
  return rules == SqlRules::kEntry ? kChecksInQuery : kChecksOneFile;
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

// A query's answer need not be the same at all nodes.
bool may_run_pragma_in_view(const SqlAction& action) {
  if (is_among(action.first, {"foreign_key_check", "integrity_check", "table_list"})) return true;
  return action.second.empty() &&
         (is_tuning_pragma(action.first) ||
          is_among(action.first, {"application_id", "collation_list", "compile_options",
                                  "database_list", "freelist_count", "function_list", "module_list",
                                  "page_count", "pragma_list", "schema_version", "user_version"}));
}

bool may_run_pragma(const SqlAction& action, SqlRules rules) {
  // ALTER TABLE runs it to check a new column.
  if (is_word(action.first, "quick_check")) return true;
  if (is_of_entry(rules) && (is_sql_switch(action.first) ||
                             is_among(action.first, {"user_version", "application_id",
                                                     "defer_foreign_keys", "foreign_key_check"}) ||
                             (action.second.empty() && is_word(action.first, "foreign_keys")))) {
    return true;
  }
  if (rules == SqlRules::kView && may_run_pragma_in_view(action)) return true;
  if ((rules == SqlRules::kView || rules == SqlRules::kEntry) &&
      (action.first == kIdlePragma ||
       (action.second.empty() && is_word(action.first, "encoding")))) {
    return true;
  }
  if (is_among(action.first, {"table_info", "table_xinfo", "index_list", "index_info",
                              "index_xinfo", "foreign_key_list"})) {
    return true;
  }
  // The modules for full-text search and R*-trees ask for these.
  return action.second.empty() && is_among(action.first, {"page_size", "data_version"});
}

// It must not advise an entry that would be refused too.
const char* refusal_of_pragma_in_view(const SqlAction& action) {
  const bool runs_in_entry =
      may_run_pragma(action, SqlRules::kEntry) || is_of_command(action, SqlRules::kEntry);
  return runs_in_entry ? kNoPragmaInView : kPragmaOfNode;
}

std::string_view table_of(const SqlAction& action) {
  switch (action.code) {
    case SQLITE_READ:
    case SQLITE_INSERT:
    case SQLITE_UPDATE:
    case SQLITE_DELETE:
    case SQLITE_DROP_TABLE:
    case SQLITE_CREATE_TEMP_TABLE:
    case SQLITE_CREATE_TEMP_VIEW:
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

// The name in `name AS (` or `name(columns) AS (`, if `tokens[at]` is such an AS.
std::string_view name_defined_at(const std::vector<std::string_view>& tokens, std::size_t at) {
  if (!is_word(tokens[at], "as") || !is_among(tokens[at + 1], {"(", "not", "materialized"}))
    return {};
  std::size_t name = at - 1;
  if (tokens[name] != ")") return tokens[name];
  while (name > 1 && tokens[name] != "(" && !is_word(tokens[name], "as")) --name;
  return name > 0 ? tokens[name - 1] : std::string_view();
}

// What entries say instead of an earlier refusal.
const char* advice_for(const SqlAction& action, const char* refusal, SqlRules rules) {
  if (is_of_command(action, rules)) return "this does not work through handle(): use execute()";
  if (action.code == SQLITE_PRAGMA && is_word(action.first, "integrity_check"))
    return refusal_of_check(rules);
  if (action.code == SQLITE_PRAGMA && is_word(action.first, "writable_schema")) {
    return "an entry cannot edit the schema's table: use CREATE and ALTER. If this is a dump with "
           "virtual tables, load it with sqlite3, and give that file to `synod-sqlite found`";
  }
  if (action.code == SQLITE_PRAGMA) {
    return rules == SqlRules::kEntry && may_run_pragma_in_view(action) ? kPragmaOfQuery
                                                                       : kPragmaOfNode;
  }
  if (action.code == SQLITE_ATTACH || action.code == SQLITE_DETACH) {
    return "an attached database would not be replicated: move its tables into this one";
  }
  if (rules != SqlRules::kEntry && action.code == SQLITE_INSERT && action.schema == "temp") {
    return "temporary tables, views and triggers would not be replicated: create an ordinary one, "
           "and drop it afterwards";
  }
  return refusal;
}

const char* plain_refusal(const SqlAction& action, SqlRules rules) {
  if (action.code == SQLITE_TRANSACTION || action.code == SQLITE_SAVEPOINT) {
    return "the transaction belongs to the node: to undo changes, use Sqlite::Savepoint";
  }
  if (action.code == SQLITE_ATTACH || action.code == SQLITE_DETACH) {
    return "an attached database would not be replicated";
  }
  if (action.code == SQLITE_PRAGMA && !may_run_pragma(action, rules)) {
    return rules == SqlRules::kView ? refusal_of_pragma_in_view(action) : kNoPragma;
  }
  if (!is_of_entry(rules) && makes_statistics(action)) return kNoStatistics;
  // With bound parameters, it works even though it is switched off.
  if (action.code == SQLITE_FUNCTION && is_word(action.second, "fts3_tokenizer")) {
    return "fts3_tokenizer() takes and returns addresses in memory";
  }
  // Each way to create something temporary inserts a row into that schema.
  if (rules != SqlRules::kEntry && action.code == SQLITE_INSERT && action.schema == "temp") {
    return "temporary tables, views and triggers would not be replicated";
  }
  const std::string_view table = table_of(action);
  if (is_head_table(table) && (rules != SqlRules::kView || action.code != SQLITE_READ)) {
    return refusal_of_head(rules);
  }
  if (rules == SqlRules::kEntry && is_word(table, "synod_orphans")) return kOrphansArePrivate;
  if (is_among(table, {"sqlite_stmt", "sqlite_dbpage"}) ||
      (rules != SqlRules::kView && is_word(table, "dbstat"))) {
    return "this virtual table differs between nodes";
  }
  return nullptr;
}

// The last three tokens of a statement so far.
using LastTokens = std::array<std::string_view, 3>;

bool are_words(const LastTokens& last, std::string_view a, std::string_view b, std::string_view c) {
  return is_word(last[0], a) && is_word(last[1], b) && is_word(last[2], c);
}

const char* refusal_of_early_clause(const LastTokens& last) {
  if (are_words(last, "insert", "or", "rollback") || are_words(last, "update", "or", "rollback") ||
      are_words(last, "on", "conflict", "rollback") || are_words(last, "raise", "(", "rollback")) {
    return "ROLLBACK would undo other entries too: use ABORT";
  }
  if (!are_words(last, "deferrable", "initially", "deferred")) return nullptr;
  return "a deferred foreign key would fail the commit of other entries too";
}

bool names_clock(const LastTokens& last, std::string_view following) {
  if (is_word(last[2], "'now'")) return is_among(last[1], {"(", ","});
  if (last[1] != "(") return false;
  if (is_word(last[0], "strftime")) return take_word(following) == ")";
  return last[2] == ")" &&
         is_among(last[0], {"date", "time", "datetime", "julianday", "unixepoch"});
}

// After the parenthesis of a call: how many arguments it has.
int count_arguments(std::string_view rest) {
  int count = 0;
  for (int depth = 1; !rest.empty();) {
    const std::string_view token = take_word(rest);
    depth += int(token == "(") - int(token == ")");
    if (depth == 0) break;
    count = std::max(count, 1) + int(depth == 1 && token == ",");
  }
  return count;
}

// The writer's replacements take any arguments, but no other connection could read that schema.
bool has_wrong_arguments(const LastTokens& last, std::string_view following) {
  if (last[2] != "(" || is_among(last[0], {"table", "exists", "references", "on", "."}))
    return false;
  const std::string_view name = unquoted(last[1]);
  if (is_word(name, "randomblob")) return count_arguments(following) != 1;
  return is_among(name,
                  {"random", "changes", "total_changes", "last_insert_rowid", "current_date",
                   "current_time", "current_timestamp", "sqlite_version", "sqlite_source_id"}) &&
         count_arguments(following) != 0;
}

// Whether `finds` is true at any token of the definition of a table or an index. It also learns
// what follows, and whether the token belongs to an index or a generated column.
template <class Finds>
bool finds_in_definition(std::string_view sql, Finds finds) {
  if (!is_among(take_word(sql), {"create", "alter"})) return false;
  LastTokens last = {"", "", take_word(sql)};
  const bool is_index = is_among(last[2], {"index", "unique"});
  if (!is_index && !is_word(last[2], "table")) return false;
  int depth = 0;  // Of the parentheses of a generated column.
  while (!sql.empty() && !is_among(last[2], {"select", "values", "with"})) {
    last = {last[1], last[2], take_word(sql)};
    if (finds(last, sql, is_index || depth > 0)) return true;
    if (last[2] == "(" && (depth > 0 || is_word(last[1], "as"))) ++depth;
    if (last[2] == ")" && depth > 0) --depth;
  }
  return false;
}

// SQLite refuses these, but only for its own functions.
const char* refusal_of_definition(std::string_view sql) {
  const char* refusal = nullptr;
  finds_in_definition(sql, [&](const LastTokens& last, std::string_view rest, bool is_derived) {
    if (has_wrong_arguments(last, rest)) refusal = "wrong number of arguments to a function";
    if (is_derived && names_clock(last, rest)) {
      refusal = "an index or a generated column cannot depend on 'now': use the time in the query";
    }
    return refusal != nullptr;
  });
  return refusal;
}

}  // namespace

bool is_of_command(const SqlAction& action, SqlRules rules) {
  using enum SqlCommand::Kind;
  if (action.code == SQLITE_TRANSACTION || action.code == SQLITE_SAVEPOINT) return true;
  if (action.code != SQLITE_PRAGMA) return false;
  const SqlCommand::Kind kind = kind_of_pragma(action.first, !action.second.empty());
  return kind != kOther && (kind < kBytesMax || rules == SqlRules::kEntry);
}

bool reads_head_value(const SqlAction& action) {
  return action.code == SQLITE_READ && is_head_table(action.first) && action.second == "value";
}

// With `temp.` before the name instead of TEMP, SQLite reports the table of the main schema's name.
bool makes_temporary(const SqlAction& action) {
  return action.code == SQLITE_INSERT &&
         (is_word(action.first, "sqlite_temp_master") ||
          (action.schema == "temp" && is_word(action.first, "sqlite_master")));
}

bool changes_schema(const SqlAction& action) {
  switch (action.code) {
    case SQLITE_ALTER_TABLE:
    case SQLITE_ANALYZE:
      return true;
    case SQLITE_INSERT:
    case SQLITE_DELETE:
      return is_statistics_table(action.first) || is_word(action.first, "sqlite_master") ||
             makes_temporary(action);
    default:
      return action.code == SQLITE_UPDATE && is_statistics_table(action.first);
  }
}

bool derives_with(std::string_view sql, std::string_view function) {
  return finds_in_definition(sql, [&](const LastTokens& last, std::string_view, bool is_derived) {
    return is_derived && last[2] == "(" && is_word(unquoted(last[1]), function);
  });
}

bool may_change_rows(std::string_view sql) {
  return is_among(take_word(sql), {"insert", "replace", "update", "delete", "with"});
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

const char* refusal_of_action(const SqlAction& action, SqlRules rules) {
  const char* const refusal = plain_refusal(action, rules);
  return refusal != nullptr && is_of_entry(rules) ? advice_for(action, refusal, rules) : refusal;
}

const char* refusal_of_text(std::string_view sql, SqlRules rules) {
  const bool is_early = !is_of_entry(rules);
  if (const char* refusal = is_early ? nullptr : refusal_of_definition(sql)) return refusal;
  LastTokens last;
  bool is_pragma = false;
  while (!sql.empty()) {
    const std::string_view token = take_token(sql);
    if (token.empty()) continue;
    last = {last[1], last[2], token};
    if (const char* refusal = is_early ? refusal_of_early_clause(last) : nullptr) return refusal;
    const std::string_view name = unquoted(token);
    // The authorizer is not asked when SQLite copies a whole table.
    const bool is_text = token[0] == '\'' && !is_among(last[1], {"from", "."});
    const bool may_name_head = rules == SqlRules::kView || (rules == SqlRules::kEntry && is_pragma);
    if (is_head_table(name) && !is_text && !may_name_head) return refusal_of_head(rules);
    if (rules == SqlRules::kEarlyWriter && is_statistics_table(name) && !is_text)
      return kNoStatistics;
    // It cannot tell the state from the parts of SQLite that need these pragmas.
    is_pragma = is_pragma || is_word(token, "pragma");
    if (is_word(name, is_pragma ? "data_version" : "pragma_data_version")) {
      return "data_version differs between nodes";
    }
    if (rules != SqlRules::kView &&
        is_word(name, is_pragma ? "quick_check" : "pragma_quick_check")) {
      return refusal_of_check(rules);
    }
  }
  return nullptr;
}

}  // namespace synod::detail
