// File: log_check.hpp
//
// Finds damage in the write-ahead log that SQLite's recovery takes for the end of the log.
#pragma once

#include <string>

#include "sqlite/checks/page_versions.hpp"
#include "sqlite/connection.hpp"

namespace synod::detail {

// Requires: the connection has read from the database at `path`.
[[nodiscard]] LogState read_log_state(sqlite3* handle, const std::string& path);

// As ReadPage. Requires: the file's pages have trailers.
[[nodiscard]] Bytes read_intact_page(sqlite3* handle, std::uint32_t number);

// A checkpoint may have copied later frames already. The database is then a mixture of two commits,
// although each of its pages is intact. Notes that as the connection's damage. Call it when the
// connection has just opened a file whose pages have trailers.
void check_recovered_log(SqlConnection& writer);

}  // namespace synod::detail
