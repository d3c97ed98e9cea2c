#include <synod/sql_state.hpp>

#include <sqlite3.h>

#include <synod/hash.hpp>

#include "sqlite/guard.hpp"
#include "sqlite/tables.hpp"

namespace synod {
namespace {

// Outcomes stay in the sessions of all nodes, but an answer goes only to its client.
constexpr SqlLimits kAnswerLimits = {.bytes_max = kSqlBytesMax, .value_bytes_max = kSqlBytesMax};

std::size_t size_of_table(const SqlTable& table) {
  std::size_t bytes = 0;
  for (const std::vector<SqlValue>& row : table.rows) {
    for (const SqlValue& value : row) bytes += detail::size_in_result(value);
  }
  return bytes;
}

}  // namespace

// A transaction that only reads, or fails, leaves the data alike whatever it returns.
std::uint64_t SqlOutcome::digest() const {
  std::uint64_t hash = 0;
  for (const SqlResult& result : results) hash = mix(hash + result.changes);
  return error_code == 0 ? hash : 0;
}

SqlOutcome SqlState::apply(const ApplyContext& /*context*/, const SqlTransaction& transaction,
                           Sqlite& db) const {
  SqlOutcome outcome;
  try {
    Sqlite::Savepoint savepoint(db);
    std::size_t bytes_left = SqlLimits().bytes_max;
    for (const auto& [sql, parameters] : transaction.statements) {
      const std::int64_t before = sqlite3_total_changes64(db.handle());
      SqlResult result{.table = db.table(sql, parameters, bytes_left)};
      bytes_left -= size_of_table(result.table);
      result.changes =
          detail::may_change_rows(sql) && sqlite3_total_changes64(db.handle()) != before
              ? sqlite3_changes64(db.handle())
              : 0;
      result.last_row_id = sqlite3_last_insert_rowid(db.handle());
      outcome.results.push_back(std::move(result));
    }
    savepoint.keep();
  } catch (const SqlError& error) {
    outcome.error_code = error.code();
    outcome.error = error.what();
  }
  return outcome;
}

SqlOutcome SqlState::answer(const SqlStatement& query, Sqlite::View& view) const {
  try {
    return {.results = {{.table = view.table(query.sql, kAnswerLimits, query.parameters)}}};
  } catch (const SqlError& error) {
    return {.error_code = error.code(), .error = error.what()};
  }
}

}  // namespace synod
