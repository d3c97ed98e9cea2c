#include "sqlite/entry/commands.hpp"

#include <sqlite3.h>

#include <algorithm>

#include <synod/sql.hpp>

#include "sqlite/tokens.hpp"

namespace synod::detail {
namespace {

using CommandKind = SqlCommand::Kind;

// A doubled quote is two tokens that touch.
std::string take_name(std::string_view& sql) {
  const std::string_view first = take_word(sql);
  std::string name(unquoted(first));
  const bool is_quoted = name.size() < first.size() && first[0] != '[';
  while (is_quoted && sql.starts_with(first[0])) {
    const std::string_view next = take_token(sql);
    name.append(next.substr(0, next.size() - 1));
  }
  return name;
}

bool skip_word(std::string_view& sql, std::string_view word) {
  std::string_view rest = sql;
  if (!is_word(take_word(rest), word)) return false;
  sql = rest;
  return true;
}

std::string take_qualified_name(std::string_view& sql) {
  const std::string name = take_name(sql);
  return skip_word(sql, ".") ? take_name(sql) : name;
}

SqlCommand pragma_in(std::string_view rest) {
  const std::string name = take_qualified_name(rest);
  const bool has_value = !take_word(rest).empty();
  return {kind_of_pragma(name, has_value), take_name(rest)};
}

SqlCommand roll_back_in(std::string_view rest) {
  while (!rest.empty()) {
    if (!is_word(take_word(rest), "to")) continue;
    skip_word(rest, "savepoint");
    return {CommandKind::kRollBackTo, take_name(rest)};
  }
  return {CommandKind::kRollBack};
}

SqlCommand vacuum_in(std::string_view rest) {
  while (!rest.empty()) {
    if (!is_word(take_word(rest), "into")) continue;
    throw SqlError(SQLITE_AUTH, "each node would write that file: run `synod-sqlite export`");
  }
  return {CommandKind::kVacuum};
}

SqlCommand create_in(std::string_view rest) {
  if (!skip_word(rest, "temp")) skip_word(rest, "temporary");
  if (!skip_word(rest, "table")) return {CommandKind::kOther};
  const bool is_optional = skip_word(rest, "if") && skip_word(rest, "not");
  if (is_optional) skip_word(rest, "exists");
  const std::string name = take_qualified_name(rest);
  if (!skip_word(rest, "as")) return {CommandKind::kOther};
  return {CommandKind::kCreateTableAs, std::string(rest), is_optional ? name : ""};
}

}  // namespace

bool is_sql_switch(std::string_view pragma) {
  return std::ranges::any_of(kSqlSwitches, [&](auto name) { return is_word(pragma, name); });
}

CommandKind kind_of_pragma(std::string_view name, bool has_value) {
  if (is_word(name, "optimize")) return CommandKind::kOptimize;
  if (is_word(name, "incremental_vacuum")) return CommandKind::kVacuum;
  if (has_value && is_word(name, "foreign_keys")) return CommandKind::kForeignKeys;
  if (has_value && is_word(name, "synod_bytes_max")) return CommandKind::kBytesMax;
  if (has_value && is_word(name, "synod_counters")) return CommandKind::kCounters;
  return has_value && is_word(name, "synod_steps_max") ? CommandKind::kStepsMax
                                                       : CommandKind::kOther;
}

SqlCommand command_in(std::string_view sql) {
  const std::string_view first = take_word(sql);
  if (is_among(first, {"select", "insert", "update", "delete", "replace", "with", "values"})) {
    return {CommandKind::kRows};
  }
  if (is_word(first, "pragma")) return pragma_in(sql);
  if (is_word(first, "begin")) return {CommandKind::kBegin};
  if (is_among(first, {"commit", "end"})) return {CommandKind::kCommit};
  if (is_word(first, "rollback")) return roll_back_in(sql);
  if (is_word(first, "savepoint")) return {CommandKind::kSavepoint, take_name(sql)};
  if (is_word(first, "release")) {
    skip_word(sql, "savepoint");
    return {CommandKind::kRelease, take_name(sql)};
  }
  if (is_word(first, "vacuum")) return vacuum_in(sql);
  if (is_word(first, "analyze")) return {CommandKind::kAnalyze};
  if (is_word(first, "create")) return create_in(sql);
  if (is_word(first, "alter")) return {CommandKind::kAlterTable};
  if (!is_word(first, "drop") || !skip_word(sql, "table")) return {CommandKind::kOther};
  if (skip_word(sql, "if")) skip_word(sql, "exists");
  return {CommandKind::kDropTable, take_qualified_name(sql)};
}

}  // namespace synod::detail
