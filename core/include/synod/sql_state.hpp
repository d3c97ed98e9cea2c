// File: sql_state.hpp
//
// A ready state whose entries are SQL: docs/how-to/databases.md. Link synod::sqlite.
//
//   synod::serve<synod::SqlState>(options, {}, synod::sqlite(file));
//   client.async_append(synod::SqlStatement{"INSERT INTO t VALUES (?)", {"text"}}, token);
//
// To add components, such as Membership, derive from it.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include <cereal/types/string.hpp>
#include <cereal/types/variant.hpp>
#include <cereal/types/vector.hpp>

#include <synod/sqlite.hpp>

namespace synod {

struct ApplyContext;  // synod/state.hpp

// One statement.
struct SqlStatement {
  std::string sql;                        // Its text.
  std::vector<SqlValue> parameters = {};  // One for each `?`.

  // For cereal.
  void serialize(auto& archive) { archive(CEREAL_NVP(sql), CEREAL_NVP(parameters)); }
  SYNOD_PRINTED(sql, parameters);
};

// Statements that take effect together, or not at all.
struct SqlTransaction {
  // It does nothing.
  SqlTransaction() = default;
  // A statement alone is a transaction.
  SqlTransaction(SqlStatement statement) { statements.push_back(std::move(statement)); }
  // Several statements.
  explicit SqlTransaction(std::vector<SqlStatement> all) : statements(std::move(all)) {}

  std::vector<SqlStatement> statements;  // In the order in which they run.

  // For cereal.
  void serialize(auto& archive) { archive(CEREAL_NVP(statements)); }
  SYNOD_PRINTED(statements);
};

// What one statement has given.
struct SqlResult {
  SqlTable table = {};           // Its columns and rows.
  std::int64_t changes = 0;      // The rows that it inserted, updated or deleted.
  std::int64_t last_row_id = 0;  // Of the transaction's last insert so far; 0 before the first.

  // For cereal.
  void serialize(auto& archive) {
    archive(cereal::make_nvp("columns", table.columns), cereal::make_nvp("rows", table.rows),
            CEREAL_NVP(changes), CEREAL_NVP(last_row_id));
  }
  SYNOD_PRINTED(table, changes, last_row_id);
};

// The outcome of a transaction, or the answer to a query.
struct SqlOutcome {
  // One for each statement. After an error, only for those before it, and they have no effect.
  std::vector<SqlResult> results = {};
  std::int32_t error_code = 0;  // As SqlError::code(); 0 if there was no error.
  std::string error = {};       // Its text.

  // What the nodes compare. It omits the rows and the error, which may depend on the release of
  // SQLite, and for EXPLAIN on the process.
  [[nodiscard]] std::uint64_t digest() const;
  // For cereal.
  void serialize(auto& archive) {
    archive(CEREAL_NVP(results), CEREAL_NVP(error_code), CEREAL_NVP(error));
  }
  SYNOD_PRINTED(results, error_code, error);
};

// Its clients may read and change all data. A transaction's results must stay within the default of
// SqlLimits::bytes_max, and those of a query within kSqlBytesMax.
class SqlState {
 public:
  using Database = Sqlite;       // Give the node synod::sqlite().
  using Entry = SqlTransaction;  // A statement converts to one.
  using Outcome = SqlOutcome;    // Also the answer to a query.
  using Query = SqlStatement;    // One that only reads.

  // Runs the statements, and undoes all of them if one fails.
  [[nodiscard]] SqlOutcome apply(const ApplyContext& context, const SqlTransaction& transaction,
                                 Sqlite& db) const;
  // Runs a statement that only reads, for a second at most.
  [[nodiscard]] SqlOutcome answer(const SqlStatement& query, Sqlite::View& view) const;
};

}  // namespace synod
