// File: savepoints.hpp
//
// The state's transactions and savepoints, inside the node's transaction.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sqlite/entry/commands.hpp"

namespace synod::detail {

class SqlConnection;

// Each level is one of SQLite's savepoints. SQL cannot end one that is older than the innermost
// Sqlite::Savepoint. Errors throw SqlError.
class SqlSavepoints {
 public:
  explicit SqlSavepoints(SqlConnection& writer) : writer_(writer) {}

  // For a Sqlite::Savepoint. open() returns its depth.
  [[nodiscard]] std::size_t open();
  void check_before_keeping(std::size_t depth);
  void close(std::size_t depth, bool is_kept);

  // Requires: it is one from kBegin to kRollBackTo.
  void run(const SqlCommand& command, std::uint64_t statement);
  // Undoes the levels that SQL has left open, and returns the statement of the first.
  std::optional<std::uint64_t> undo_open_ones();
  // SQLite has ended the transaction.
  void forget() { levels_.clear(); }

 private:
  enum class Owner : std::uint8_t { kObject, kBegin, kName };
  struct Level {
    Owner owner;
    std::string name = {};
    std::uint64_t statement = 0;
  };

  void push(Level level);
  void pop_to(std::size_t depth, bool is_kept);
  [[nodiscard]] std::size_t first_of_sql() const;
  [[nodiscard]] std::size_t depth_of(const std::string& name) const;
  void commit_to(std::size_t depth);

  SqlConnection& writer_;
  std::vector<Level> levels_;
};

inline constexpr const char* kUnendedTransaction =
    "a transaction cannot outlast its entry: put BEGIN and COMMIT into the same one";

}  // namespace synod::detail
