// File: stand_ins.hpp
//
// Statements that programs and tools send out of habit. They would concern only one node's
// connection, or the library's table, so a statement without an effect runs in their place.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "sqlite/guard.hpp"

namespace synod::detail {

// SQLite ignores a pragma that it does not know.
inline constexpr std::string_view kIdlePragma = "synod_nothing";

// If the first statement of `sql` is such a one, this removes it, and returns what runs instead.
[[nodiscard]] std::optional<std::string> take_stand_in(std::string_view& sql, SqlRules rules);
// Whether the pragma only tunes a connection or lays out a new file, and so changes no result.
[[nodiscard]] bool is_tuning_pragma(std::string_view name);

}  // namespace synod::detail
