#include <synod/sql_state.hpp>

#include <sqlite3.h>

#include <bit>
#include <span>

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

struct HashOfValue {
  std::uint64_t operator()(std::monostate /*null*/) const { return 0; }
  std::uint64_t operator()(std::int64_t number) const { return static_cast<std::uint64_t>(number); }
  std::uint64_t operator()(double number) const { return std::bit_cast<std::uint64_t>(number); }
  std::uint64_t operator()(const auto& bytes) const {
    return fingerprint(std::as_bytes(std::span(bytes)));
  }
};

std::uint64_t hash_of_result(const SqlResult& result) {
  std::uint64_t sum = mix(result.changes) + result.last_row_id;
  for (const std::vector<SqlValue>& row : result.table.rows) {
    std::uint64_t hash = 1;
    for (const SqlValue& value : row)
      hash = mix(hash + value.index()) ^ std::visit(HashOfValue(), value);
    sum += mix(hash);
  }
  return sum;
}

}  // namespace

std::uint64_t SqlOutcome::digest() const {
  std::uint64_t hash = mix(error_code + 1);
  for (const SqlResult& result : results) hash = mix(hash + hash_of_result(result));
  return hash;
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
