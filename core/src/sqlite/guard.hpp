// File: guard.hpp
//
// What a state's SQL may not do. The refusals depend only on the statement, so all nodes agree.
#pragma once

#include <string_view>

struct sqlite3;

namespace synod::detail {

// The arguments of SQLite's authorizer. Absent names are empty.
struct SqlAction {
  int code;
  std::string_view first;
  std::string_view second;
  std::string_view schema;
};

[[nodiscard]] bool is_head_table(std::string_view name);

// These return the reason for a refusal, or null.
[[nodiscard]] const char* refusal_of_action(const SqlAction& action, bool is_writer);
// For the clauses of which the authorizer is not told.
[[nodiscard]] const char* refusal_of_text(std::string_view sql);

// Replaces the functions whose result depends on the connection's past; with `is_strict` also
// those that depend on the machine. The authorizer would miss those in a column's default.
// Returns SQLite's result code.
[[nodiscard]] int replace_unsafe_functions(sqlite3* handle, bool is_strict);

}  // namespace synod::detail
