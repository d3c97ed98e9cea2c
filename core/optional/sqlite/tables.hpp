// File: tables.hpp
//
// What the library itself reads and writes in a database: its rows, and the digest of the rest.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include <synod/database.hpp>

#include "sqlite/connection.hpp"

namespace synod::detail {

inline constexpr const char* kCreateHeadTable =
    "CREATE TABLE IF NOT EXISTS synod_head(key INTEGER PRIMARY KEY, value BLOB)";

// The first column of the first row, of one of the library's own statements.
[[nodiscard]] std::optional<std::int64_t> first_number(SqlConnection& connection,
                                                       std::string_view sql);
// Whether an index or a generated column calls the function.
[[nodiscard]] bool schema_derives_with(SqlConnection& connection, std::string_view function);
[[nodiscard]] std::string quoted_name(std::string_view name);

// Turns on the write-ahead log and creates the table for the rows, unless that is done.
void adopt_sqlite_file(SqlConnection& writer);
[[nodiscard]] bool has_sql_head_table(SqlConnection& connection);
// Whether the schema has anything but that table.
[[nodiscard]] bool has_sql_data(SqlConnection& connection);

// Empty if there is no table for them.
[[nodiscard]] std::vector<HeadRow> read_sql_head(SqlConnection& connection);
[[nodiscard]] Payload read_sql_head_row(SqlConnection& connection, std::int64_t key);
// That of row 0, or zero. Requires: the table exists.
[[nodiscard]] std::uint64_t read_sql_round(SqlConnection& connection);
void write_sql_head_row(SqlConnection& writer, std::int64_t key, std::span<const std::byte> value);
void write_sql_head(SqlConnection& writer, std::span<const HeadRow> rows);

// It has the code SQLITE_TOOBIG, like SQLite's error for a single value.
struct SqlResultTooLarge : SqlError {
  using SqlError::SqlError;
};

// Any columns. Throws SqlResultTooLarge beyond `bytes_max`, which is counted as in SqlLimits.
[[nodiscard]] SqlTable collect_sql_table(SqlConnection& connection, sqlite3_stmt* statement,
                                         std::span<const SqlValue> parameters,
                                         std::size_t bytes_max);
[[nodiscard]] std::size_t size_in_result(const SqlValue& value);

// Of the schema and of all values with their types; not of their order, nor of hidden row ids.
[[nodiscard]] std::uint64_t digest_sql_tables(SqlConnection& connection);

}  // namespace synod::detail
