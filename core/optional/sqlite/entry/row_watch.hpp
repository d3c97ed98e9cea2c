// File: row_watch.hpp
//
// Looks at each row that an entry's statements write, from format 10 on.
#pragma once

#include <sqlite3.h>

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include <synod/sql.hpp>

namespace synod::detail {

class SqlConnection;

// The lowest limit that an entry may set.
inline constexpr std::uint64_t kBytesMaxMin = 1 << 20;

// It objects to a statement that adds too many bytes, or that may have got a random row id.
// Invariant: it judges only by values, because the pages that hold them differ between nodes.
//
// SQLite's hook cannot fail a statement. So an objection lowers the limit on values, which ends a
// statement at its next large row, and the connection asks for objections after each step.
class SqlRowWatch {
 public:
  // Call it when the connection is configured.
  explicit SqlRowWatch(SqlConnection& writer);

  // `bytes_max` is 0 for no limit. Without `counts_whole_rows`, an update counts by how much its
  // row grows, on which releases of SQLite disagree. end() does not throw.
  void begin(std::uint64_t bytes_max, bool counts_whole_rows);
  void end();
  void begin_statement();
  // `value` is that of the pragma.
  void set_bytes_max(const std::string& value);
  // Call it after a statement that may have renamed a virtual table.
  void find_virtual_tables();
  // Call it between entries, if the schema may have changed.
  void forget_virtual_tables() { virtual_tables_.reset(); }
  // Counts the current row of a query whose result will be stored without the hook. Throws
  // SqlError beyond the limit.
  void count_row_of(sqlite3_stmt* query);
  // Counts the last row, if the hook could not. Call it after a step that has not failed.
  void count_written_row();

  void object(const SqlError& error);
  // Ends the running statement at its next large value. It allocates nothing. object() must follow.
  void refuse_large_values();

  // Of the rows that were written since begin(), in any order. 0 without `counts_whole_rows`.
  [[nodiscard]] std::uint64_t hash() const { return hash_; }
  [[nodiscard]] std::uint64_t bytes_max() const { return bytes_max_; }
  [[nodiscard]] bool has_objection() const { return objection_.has_value(); }
  // Requires: there is one.
  [[nodiscard]] SqlError take_objection();

 private:
  using Names = std::set<std::string, std::less<>>;
  using ReadValue = int (*)(sqlite3*, int, sqlite3_value**);
  struct RowSize {
    std::uint64_t bytes = 0;
    bool has_virtual_column = false;
  };
  struct UncountedRow {
    std::string query;
    std::int64_t id = 0;
  };

  void note_row_id(const char* schema, const char* table, std::int64_t row_id);
  void on_row(int operation, const char* schema, const char* table, std::int64_t row_id);
  void hash_change(int operation, std::string_view table, std::int64_t row_id);
  [[nodiscard]] std::uint64_t stored_size_of(sqlite3_value* value) const;
  [[nodiscard]] RowSize stored_size_of_row(ReadValue read);
  // Empty if the hook shows all values of the table.
  [[nodiscard]] const std::string& query_of_row(const char* schema, const char* table);
  [[nodiscard]] bool is_index_of_module(std::string_view table) const;
  [[nodiscard]] bool has_largest_row_id(const char* schema, const char* table);
  [[nodiscard]] bool is_over_limit() const { return bytes_max_ != 0 && bytes_ > bytes_max_; }
  [[nodiscard]] SqlError error_of_limit() const;
  void limit_values();

  SqlConnection& writer_;
  const int configured_value_limit_;
  std::uint64_t bytes_max_ = 0;
  std::uint64_t bytes_ = 0;  // That the outermost statement has added.
  bool counts_whole_rows_ = false;
  std::uint64_t hash_ = 0;
  std::optional<UncountedRow> uncounted_;
  std::optional<SqlError> objection_;
  std::optional<Names> virtual_tables_;
  std::map<std::string, bool> has_largest_row_id_;      // By table, during one statement.
  std::map<std::string, std::string> queries_of_rows_;  // Likewise.
};

}  // namespace synod::detail
