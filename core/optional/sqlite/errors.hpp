// File: errors.hpp
//
// Which of SQLite's errors belong to one machine, and what they mean to the node.
#pragma once

#include <string>
#include <type_traits>

#include <absl/status/status.h>

#include <synod/sql.hpp>

#include "database/failure.hpp"

namespace synod::detail {

// Whether another node might run the same statement on the same data without this error.
[[nodiscard]] bool is_local_sql_error(int code);
// Whether SQLite has found sound pages whose contents disagree, such as an index and its table.
[[nodiscard]] bool is_inconsistency(int code);
// SQLITE_FULL if the call on `handle` has failed for lack of space or descriptors, SQLITE_BUSY for
// lack of a lock, or else `code`.
[[nodiscard]] int refined_sql_error(sqlite3* handle, int code);
[[nodiscard]] absl::Status status_of_sql_error(int code, const std::string& path,
                                               const std::string& message);

// Returns the result of `work`, or its exception as a status.
template <class Work>
std::invoke_result_t<Work> catch_sql_errors(const std::string& path, Work work) {
  try {
    return work();
  } catch (const SqlError& error) {
    return status_of_sql_error(error.code(), path, error.what());
  } catch (const std::exception&) {
    return database::current_failure();
  }
}

}  // namespace synod::detail
