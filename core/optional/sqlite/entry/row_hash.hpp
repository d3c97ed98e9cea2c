// File: row_hash.hpp
//
// Hashes of what an entry writes, which the nodes compare (ADR 73). They are alike in any release
// of SQLite.
#pragma once

#include <sqlite3.h>

#include <cstdint>
#include <string_view>

namespace synod::detail {

// These throw SqlError. Of the change that the pre-update hook shows now.
[[nodiscard]] std::uint64_t hash_of_change(sqlite3* handle, int operation, std::string_view table,
                                           std::int64_t row_id);
// Of the query's current row.
[[nodiscard]] std::uint64_t hash_of_row(sqlite3_stmt* query);

}  // namespace synod::detail
