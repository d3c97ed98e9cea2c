// File: guard.hpp
//
// What a state's SQL may not do. The refusals depend only on the statement, so all nodes agree.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string_view>

struct sqlite3;

namespace synod::detail {

class SqlEntry;

// The arguments of SQLite's authorizer. Absent names are empty.
struct SqlAction {
  int code;
  std::string_view first;
  std::string_view second;
  std::string_view schema;
};

enum class SqlRules : std::uint8_t {
  kView,
  kEarlyWriter,  // Before format 9, and between entries. Its refusals never change (ADR 45).
  kEntry,
};

// These return the reason for a refusal, or null.
[[nodiscard]] const char* refusal_of_action(const SqlAction& action, SqlRules rules);
// For the clauses of which the authorizer is not told.
[[nodiscard]] const char* refusal_of_text(std::string_view sql, SqlRules rules);
// Whether it belongs to a SqlCommand that the library runs in SQLite's place.
[[nodiscard]] bool is_of_command(const SqlAction& action);
// With the statistics.
[[nodiscard]] bool changes_schema(const SqlAction& action);

// Whether the statement defines an index or a generated column that calls `function`.
[[nodiscard]] bool derives_with(std::string_view sql, std::string_view function);
// Whether a statement that writes is an insert, an update or a delete.
[[nodiscard]] bool may_change_rows(std::string_view sql);
// SQLite copies a common table expression for each use, and no limit stops that. This tells whether
// the copies may have more than `tokens_max` tokens. It is an estimate, and usually too high.
[[nodiscard]] bool may_expand_beyond(std::string_view sql, std::size_t tokens_max);

// Replaces the functions whose result depends on the connection's past; with `is_strict` also
// those that depend on the machine. The authorizer would miss those in a column's default.
// While `*entry` is open, they give its values, and otherwise an error. Returns SQLite's result
// code.
[[nodiscard]] int replace_unsafe_functions(sqlite3* handle, bool is_strict,
                                           const std::unique_ptr<SqlEntry>& entry);
// Replaces printf(), which goes on repeating a character beyond SQLITE_LIMIT_LENGTH.
[[nodiscard]] int replace_slow_functions(sqlite3* handle);

}  // namespace synod::detail
