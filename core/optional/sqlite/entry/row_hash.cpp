#include "sqlite/entry/row_hash.hpp"

#include <bit>
#include <span>

#include <synod/hash.hpp>
#include <synod/sql.hpp>

namespace synod::detail {
namespace {

// Whether the hook shows a whole number in a REAL column as an integer depends on the release, so
// a number counts by its nearest double and by what that lacks.
std::uint64_t hash_of_value(sqlite3_value* value) {
  const int type = sqlite3_value_type(value);
  if (type == SQLITE_NULL) return 1;
  if (type == SQLITE_INTEGER || type == SQLITE_FLOAT) {
    // Adding zero turns a negative zero into the one that an integer has.
    return mix(std::bit_cast<std::uint64_t>(sqlite3_value_double(value) + 0.0)) +
           static_cast<std::uint64_t>(sqlite3_value_int64(value));
  }
  const auto* const bytes = static_cast<const std::byte*>(sqlite3_value_blob(value));
  const auto size = static_cast<std::size_t>(sqlite3_value_bytes(value));
  if (bytes == nullptr && size > 0) throw SqlError(SQLITE_NOMEM, sqlite3_errstr(SQLITE_NOMEM));
  return fingerprint({bytes, size}) + type;
}

}  // namespace

std::uint64_t hash_of_change(sqlite3* handle, int operation, std::string_view table,
                             std::int64_t row_id) {
  const std::uint64_t place = mix(fingerprint(std::as_bytes(std::span(table))) + operation) ^
                              static_cast<std::uint64_t>(row_id);
  std::uint64_t hash = mix(place);
  const int columns = operation == SQLITE_DELETE ? 0 : sqlite3_preupdate_count(handle);
  for (int column = 0; column < columns; ++column) {
    sqlite3_value* value = nullptr;
    const int code = sqlite3_preupdate_new(handle, column, &value);
    // Releases disagree on the values of a row with a virtual column.
    if (code == SQLITE_RANGE) return mix(place);
    if (code != SQLITE_OK) throw SqlError(code, sqlite3_errstr(code));
    hash = mix(hash ^ hash_of_value(value));
  }
  return hash;
}

std::uint64_t hash_of_row(sqlite3_stmt* query) {
  std::uint64_t hash = 0;
  for (int column = 0; column < sqlite3_column_count(query); ++column)
    hash = mix(hash ^ hash_of_value(sqlite3_column_value(query, column)));
  return hash;
}

}  // namespace synod::detail
