// File: tables.hpp
//
// What the library itself reads and writes in a database: its rows, and the digest of the rest.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include <synod/database.hpp>

#include "sqlite/connection.hpp"

namespace synod::detail {

// Turns on the write-ahead log and creates the table for the rows, unless that is done.
void adopt_sqlite_file(SqlConnection& writer);
[[nodiscard]] bool has_sql_head_table(SqlConnection& connection);
// Whether the schema has anything but that table.
[[nodiscard]] bool has_sql_data(SqlConnection& connection);

// Empty if there is no table for them.
[[nodiscard]] std::vector<HeadRow> read_sql_head(SqlConnection& connection);
[[nodiscard]] Payload read_sql_head_row(SqlConnection& connection, std::uint64_t key);
void write_sql_head(SqlConnection& writer, std::span<const HeadRow> rows);

// Of the schema and of all values with their types; not of their order, nor of hidden row ids.
[[nodiscard]] std::uint64_t digest_sql_tables(SqlConnection& connection);

}  // namespace synod::detail
