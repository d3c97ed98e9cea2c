#include <synod/sql.hpp>

#include <sqlite3.h>

#include "sqlite/connection.hpp"

namespace synod {

void SqlParameter::set_unsigned(std::uint64_t value) {
  if (!std::in_range<std::int64_t>(value)) {
    throw SqlError(SQLITE_MISMATCH, std::to_string(value) + " is too large for SQLite");
  }
  value_ = static_cast<std::int64_t>(value);
}

int SqlRow::size() const { return sqlite3_column_count(statement_); }

std::string SqlRow::name(int column) const {
  std::ignore = type_of(column);
  const char* const text = sqlite3_column_name(statement_, column);
  if (text == nullptr) throw std::bad_alloc();
  return text;
}

int SqlRow::type_of(int column) const {
  if (column < 0 || column >= size()) {
    throw SqlError(SQLITE_RANGE, "there is no column " + std::to_string(column));
  }
  return sqlite3_column_type(statement_, column);
}

bool SqlRow::is_null(int column) const { return type_of(column) == SQLITE_NULL; }

std::int64_t SqlRow::integer(int column) const {
  if (type_of(column) != SQLITE_INTEGER) mismatch(column, "is not an integer");
  return sqlite3_column_int64(statement_, column);
}

void SqlRow::read(int column, double& value) const {
  const int type = type_of(column);
  if (type != SQLITE_FLOAT && type != SQLITE_INTEGER) mismatch(column, "is not a number");
  value = sqlite3_column_double(statement_, column);
}

void SqlRow::read(int column, std::string& value) const {
  const int type = type_of(column);
  if (type != SQLITE_TEXT && type != SQLITE_BLOB) mismatch(column, "is not a text");
  const auto* text = reinterpret_cast<const char*>(sqlite3_column_text(statement_, column));
  if (text != nullptr) value.assign(text, sqlite3_column_bytes(statement_, column));
}

void SqlRow::read(int column, Bytes& value) const {
  const int type = type_of(column);
  if (type != SQLITE_TEXT && type != SQLITE_BLOB) mismatch(column, "is not a blob");
  const auto* first = static_cast<const std::byte*>(sqlite3_column_blob(statement_, column));
  if (first != nullptr) value.assign(first, first + sqlite3_column_bytes(statement_, column));
}

void SqlRow::read(int column, SqlValue& value) const {
  const int type = type_of(column);
  if (type == SQLITE_INTEGER) value = integer(column);
  if (type == SQLITE_FLOAT) read(column, value.emplace<double>());
  if (type == SQLITE_TEXT) read(column, value.emplace<std::string>());
  if (type == SQLITE_BLOB) read(column, value.emplace<Bytes>());
}

void SqlRow::expect_size(int columns) const {
  if (columns == size()) return;
  throw SqlError(SQLITE_RANGE, "the statement has " + std::to_string(size()) + " columns, not " +
                                   std::to_string(columns));
}

void SqlRow::mismatch(int column, const char* what) const {
  throw SqlError(SQLITE_MISMATCH, "column " + std::to_string(column) + " " +
                                      (is_null(column) ? "is NULL: read it as an optional" : what));
}

sqlite3* SqlQueries::handle() { return connection().handle(); }

int SqlQueries::check(int code) { return connection().check(code); }

std::int64_t SqlQueries::run(std::string_view sql, std::initializer_list<SqlParameter> parameters,
                             absl::FunctionRef<bool(const SqlRow&)> visit) {
  return connection().run(sql, {parameters.begin(), parameters.size()}, visit);
}

std::int64_t SqlQueries::run_list(std::string_view sql, std::span<const SqlValue> parameters,
                                  absl::FunctionRef<bool(const SqlRow&)> visit) {
  return connection().run(sql, std::vector<SqlParameter>(parameters.begin(), parameters.end()),
                          visit);
}

}  // namespace synod
