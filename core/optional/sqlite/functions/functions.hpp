// File: functions.hpp
//
// The replacements for SQL functions whose results differ between nodes, or that ignore limits.
// Those that replace return SQLite's result code. `writer` is null for a connection that only
// reads. A writer keeps the results of SQLite's own functions before format 10, as release 0.3
// does.
#pragma once

#include <array>
#include <memory>
#include <string_view>
#include <vector>

struct sqlite3;

namespace synod::detail {

class SqlConnection;
class SqlEntry;
using SqlEntryPointer = std::unique_ptr<SqlEntry>;

// Those that can take 'now'.
inline constexpr std::array<const char*, 7> kDateFunctions = {
    "date", "time", "datetime", "julianday", "unixepoch", "strftime", "timediff"};

// Whether the functions of this connection follow the rules of format 10.
[[nodiscard]] bool has_newest_rules(const SqlEntryPointer* writer);

// Replaces the functions whose result depends on the connection's past; with `is_strict` also
// those that depend on the machine. The authorizer would miss those in a column's default.
// While `*entry` is open, they give its values, and otherwise an error.
[[nodiscard]] int replace_unsafe_functions(sqlite3* handle, bool is_strict,
                                           const SqlEntryPointer& entry);
// A reader has changed nothing, so changes() and its like would always give 0. They fail instead.
[[nodiscard]] int refuse_counting_functions(sqlite3* handle);
// Replaces printf() and format(). Beyond SQLITE_LIMIT_LENGTH, SQLite's own give NULL instead of an
// error, and go on repeating a character.
[[nodiscard]] int replace_formatting_functions(sqlite3* handle, const SqlEntryPointer* writer);
// Replaces bm25() of FTS5, which also gives the column `rank`.
[[nodiscard]] int replace_ranking_function(sqlite3* handle, const SqlEntryPointer* writer);
// Replaces exp(), sin() and the others for which IEEE 754 does not fix the last bit. The
// connection's SqlRounding decides on their results.
[[nodiscard]] int replace_inexact_functions(SqlConnection& connection);
// Their names.
[[nodiscard]] std::vector<std::string_view> inexact_functions();

}  // namespace synod::detail
