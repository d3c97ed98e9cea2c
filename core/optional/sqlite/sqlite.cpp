#include <synod/sqlite.hpp>

#include <utility>

#include "sqlite/errors.hpp"
#include "sqlite/files.hpp"
#include "sqlite/tables.hpp"

namespace synod {
namespace {

template <class Member, class... Arguments>
absl::Status call_files(detail::SqliteFiles& files, Member member, Arguments... arguments) {
  return detail::catch_sql_errors(files.path(), [&] {
    (files.*member)(arguments...);
    return absl::OkStatus();
  });
}

}  // namespace

Sqlite::Sqlite(std::string path, SqliteOptions options)
    : files_(std::make_unique<detail::SqliteFiles>(std::move(path), std::move(options))) {}

Sqlite::~Sqlite() = default;

detail::SqlConnection& Sqlite::connection() const { return files_->writer(); }

void Sqlite::execute_script(std::string_view sql) { connection().run_script(sql); }

std::uint64_t Sqlite::digest() { return detail::digest_sql_tables(connection()); }

absl::StatusOr<std::vector<HeadRow>> Sqlite::open() {
  return detail::catch_sql_errors(
      files_->path(), [&]() -> absl::StatusOr<std::vector<HeadRow>> { return files_->open(); });
}

absl::Status Sqlite::begin() { return call_files(*files_, &detail::SqliteFiles::begin); }

absl::Status Sqlite::commit(std::span<const HeadRow> rows) {
  return call_files(*files_, &detail::SqliteFiles::commit, rows);
}

void Sqlite::roll_back() { files_->roll_back(); }

absl::Status Sqlite::trouble() const { return files_->trouble(); }

absl::Status Sqlite::clear() { return call_files(*files_, &detail::SqliteFiles::clear); }

absl::Status Sqlite::restore(std::span<const std::byte> piece) {
  return call_files(*files_, &detail::SqliteFiles::restore, piece);
}

absl::Status Sqlite::end_restore() {
  return call_files(*files_, &detail::SqliteFiles::end_restore);
}

absl::Status Sqlite::sync() { return call_files(*files_, &detail::SqliteFiles::sync); }

absl::StatusOr<std::unique_ptr<DatabaseView>> Sqlite::view() {
  return detail::catch_sql_errors(
      files_->path(),
      [&]() -> absl::StatusOr<std::unique_ptr<DatabaseView>> { return files_->view(); });
}

Sqlite::Savepoint::Savepoint(Sqlite& database) : connection_(database.connection()) {
  // Outside a transaction it would begin one, and commit it.
  if (!connection_.is_in_transaction()) {
    throw SqlError(SQLITE_AUTH, "a savepoint outside the node's transaction");
  }
  // Inside a write, SQLite would be busy for ever. Undoing would end a read, but only if an earlier
  // entry of this node's transaction has changed the schema.
  if (connection_.has_running_statement(/*counts_reads=*/true)) {
    throw SqlError(SQLITE_AUTH, "a savepoint while a statement runs: read all its rows first");
  }
  connection_.run_own("SAVEPOINT synod");
}

Sqlite::Savepoint::~Savepoint() {
  connection_.add_trouble(detail::catch_sql_errors(connection_.path(), [&] {
    if (connection_.has_running_statement(/*counts_reads=*/!is_kept_)) {
      database::refuse_call("a savepoint has ended while a statement ran");
    }
    if (!is_kept_) connection_.run_own("ROLLBACK TO synod");
    connection_.run_own("RELEASE synod");
    return absl::OkStatus();
  }));
}

std::unique_ptr<Sqlite> sqlite(std::string path, SqliteOptions options) {
  return std::make_unique<Sqlite>(std::move(path), std::move(options));
}

}  // namespace synod
