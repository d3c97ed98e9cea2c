#include "sqlite/entry/savepoints.hpp"

#include <utility>

#include "database/failure.hpp"
#include "sqlite/connection.hpp"
#include "sqlite/entry/entry.hpp"

namespace synod::detail {

std::size_t SqlSavepoints::open() {
  // Outside a transaction it would begin one, and commit it.
  if (!writer_.is_in_transaction()) {
    throw SqlError(SQLITE_AUTH, "a savepoint outside the node's transaction");
  }
  // Inside a write, SQLite would be busy for ever. Undoing would end a read, but only if an earlier
  // entry of this node's transaction has changed the schema.
  if (writer_.has_running_statement(/*counts_reads=*/true)) {
    throw SqlError(SQLITE_AUTH, "a savepoint while a statement runs: read all its rows first");
  }
  push({Owner::kObject});
  return levels_.size() - 1;
}

void SqlSavepoints::check_before_keeping(std::size_t depth) {
  // Savepoints with names end with it, as they do with a COMMIT.
  if (levels_.size() > depth + 1 && levels_[depth + 1].owner == Owner::kBegin) {
    throw SqlError(SQLITE_AUTH, kUnendedTransaction);
  }
  if (depth == 0) writer_.entry().check_foreign_keys();
}

void SqlSavepoints::close(std::size_t depth, bool is_kept) {
  if (writer_.has_running_statement(/*counts_reads=*/!is_kept)) {
    database::refuse_call("a savepoint has ended while a statement ran");
  }
  pop_to(depth, is_kept);
}

void SqlSavepoints::push(Level level) {
  writer_.run_own("SAVEPOINT synod");
  levels_.push_back(std::move(level));
}

void SqlSavepoints::pop_to(std::size_t depth, bool is_kept) {
  while (levels_.size() > depth) {
    levels_.pop_back();
    if (!is_kept) writer_.run_own("ROLLBACK TO synod");
    writer_.run_own("RELEASE synod");
  }
}

void SqlSavepoints::commit_to(std::size_t depth) {
  if (depth == 0) writer_.entry().check_foreign_keys();
  pop_to(depth, true);
}

std::size_t SqlSavepoints::first_of_sql() const {
  std::size_t depth = levels_.size();
  while (depth > 0 && levels_[depth - 1].owner != Owner::kObject) --depth;
  return depth;
}

std::size_t SqlSavepoints::depth_of(const std::string& name) const {
  for (std::size_t above = levels_.size(); above > first_of_sql(); --above) {
    const Level& level = levels_[above - 1];
    if (level.owner == Owner::kName && sqlite3_stricmp(level.name.c_str(), name.c_str()) == 0) {
      return above - 1;
    }
  }
  throw SqlError(SQLITE_ERROR, "no such savepoint: " + name);
}

void SqlSavepoints::run(const SqlCommand& command, std::uint64_t statement) {
  using enum SqlCommand::Kind;
  const bool is_in_transaction = first_of_sql() < levels_.size();
  if (command.kind == kSavepoint) return push({Owner::kName, command.argument, statement});
  if (command.kind == kRelease) return commit_to(depth_of(command.argument));
  if (command.kind == kRollBackTo) {
    pop_to(depth_of(command.argument) + 1, false);
    return writer_.run_own("ROLLBACK TO synod");
  }
  if (command.kind == kBegin) {
    if (!is_in_transaction) return push({Owner::kBegin, "", statement});
    throw SqlError(SQLITE_ERROR, "cannot start a transaction within a transaction");
  }
  if (!is_in_transaction) {
    throw SqlError(SQLITE_ERROR, std::string("no transaction is active; ") + kUnendedTransaction);
  }
  command.kind == kCommit ? commit_to(first_of_sql()) : pop_to(first_of_sql(), false);
}

std::optional<std::uint64_t> SqlSavepoints::undo_open_ones() {
  const std::size_t depth = first_of_sql();
  if (depth == levels_.size()) return std::nullopt;
  const std::uint64_t statement = levels_[depth].statement;
  pop_to(depth, false);
  return statement;
}

}  // namespace synod::detail
