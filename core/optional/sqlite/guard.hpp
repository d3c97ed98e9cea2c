// File: guard.hpp
//
// What a state's SQL may not do. The refusals depend only on the statement, so all nodes agree.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace synod::detail {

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
  kEarlyEntry,   // In format 9. Its refusals never change either.
  kEntry,
};

[[nodiscard]] constexpr bool is_of_entry(SqlRules rules) { return rules >= SqlRules::kEarlyEntry; }

// These return the reason for a refusal, or null.
[[nodiscard]] const char* refusal_of_action(const SqlAction& action, SqlRules rules);
// For the clauses of which the authorizer is not told.
[[nodiscard]] const char* refusal_of_text(std::string_view sql, SqlRules rules);
// Whether it belongs to a SqlCommand that the library runs in SQLite's place.
[[nodiscard]] bool is_of_command(const SqlAction& action, SqlRules rules);
// Whether it reads what the library has stored in its own table. A view gets NULL for that.
[[nodiscard]] bool reads_head_value(const SqlAction& action);
// Whether it creates a temporary table, index, view or trigger.
[[nodiscard]] bool makes_temporary(const SqlAction& action);
// With the statistics.
[[nodiscard]] bool changes_schema(const SqlAction& action);

// Whether the statement defines an index or a generated column that calls `function`.
[[nodiscard]] bool derives_with(std::string_view sql, std::string_view function);
// Whether a statement that writes is an insert, an update or a delete.
[[nodiscard]] bool may_change_rows(std::string_view sql);
// SQLite copies a common table expression for each use, and no limit stops that. This tells whether
// the copies may have more than `tokens_max` tokens. It is an estimate, and usually too high.
[[nodiscard]] bool may_expand_beyond(std::string_view sql, std::size_t tokens_max);

}  // namespace synod::detail
