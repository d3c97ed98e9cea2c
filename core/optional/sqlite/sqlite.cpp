#include <synod/sqlite.hpp>

#include <filesystem>
#include <system_error>
#include <utility>

#include <absl/cleanup/cleanup.h>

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

std::uint64_t size_of_live_file(const detail::SqliteFiles& files) {
  std::error_code error;
  const std::uint64_t bytes = std::filesystem::file_size(files.path(), error);
  return error ? 0 : bytes;
}

}  // namespace

Sqlite::Sqlite(std::string path, SqliteOptions options)
    : files_(std::make_unique<detail::SqliteFiles>(std::move(path), std::move(options))) {}

Sqlite::~Sqlite() = default;

detail::SqlConnection& Sqlite::connection() const { return files_->writer(); }

void Sqlite::execute_script(std::string_view sql) { connection().run_script(sql); }

SqlTable Sqlite::table(std::string_view sql, std::span<const SqlValue> parameters,
                       std::size_t bytes_max) {
  absl::Cleanup on_error = [this] { connection().note_failure(); };
  const detail::SqlConnection::Statement statement = connection().prepare(sql);
  try {
    SqlTable table =
        detail::collect_sql_table(connection(), statement.get(), parameters, bytes_max);
    std::move(on_error).Cancel();
    return table;
  } catch (const detail::SqlResultTooLarge& error) {
    if (!connection().entry().has_limits()) throw;
    const char* const advice =
        sqlite3_stmt_readonly(statement.get()) != 0
            ? "read it as a query, or in several entries with LIMIT or substr()"
            : "leave out RETURNING and read the rows with a query, or change fewer rows in one "
              "entry";
    throw SqlError(error.code(), std::string(error.what()) +
                                     ", which is what the entry's results have left: " + advice);
  }
}

std::uint64_t Sqlite::digest() { return detail::digest_sql_tables(connection()); }

absl::StatusOr<std::vector<HeadRow>> Sqlite::open() {
  stored_bytes_ = size_of_live_file(*files_);
  return detail::catch_sql_errors(
      files_->path(), [&]() -> absl::StatusOr<std::vector<HeadRow>> { return files_->open(); });
}

absl::Status Sqlite::begin() { return call_files(*files_, &detail::SqliteFiles::begin); }

absl::Status Sqlite::commit(std::span<const HeadRow> rows) {
  absl::Status status = call_files(*files_, &detail::SqliteFiles::commit, rows);
  stored_bytes_ = size_of_live_file(*files_);
  return status;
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

absl::Status Sqlite::stage(std::span<const std::byte> piece) {
  return call_files(*files_, &detail::SqliteFiles::stage, piece);
}

// The next open() removes what is left.
void Sqlite::drop_staged() { std::ignore = call_files(*files_, &detail::SqliteFiles::drop_staged); }

absl::Status Sqlite::switch_to_staged() {
  return call_files(*files_, &detail::SqliteFiles::switch_to_staged);
}

std::uint64_t Sqlite::bytes_kept_for_views() const { return files_->bytes_kept_for_views(); }

absl::Status Sqlite::sync() { return call_files(*files_, &detail::SqliteFiles::sync); }

absl::StatusOr<std::unique_ptr<DatabaseView>> Sqlite::view() {
  return detail::catch_sql_errors(
      files_->path(),
      [&]() -> absl::StatusOr<std::unique_ptr<DatabaseView>> { return files_->view(); });
}

absl::Status Sqlite::known_damage() const { return files_->known_damage(); }

bool Sqlite::can_scrub() const { return files_->can_scrub(); }

absl::StatusOr<std::uint64_t> Sqlite::scrub(std::uint64_t bytes) {
  return detail::catch_sql_errors(
      files_->path(), [&]() -> absl::StatusOr<std::uint64_t> { return files_->scrub(bytes); });
}

void Sqlite::set_format(std::uint8_t format) { files_->set_format(format); }

void Sqlite::begin_entry(RoundNum round, bool is_migration) {
  files_->begin_entry(round, is_migration);
}

bool Sqlite::end_entry() { return files_->end_entry(); }

std::uint64_t Sqlite::hash_of_writes() { return files_->hash_of_writes(); }

Payload Sqlite::make_stamp() { return files_->make_stamp(); }

void Sqlite::apply_stamp(std::span<const std::byte> stamp) { files_->apply_stamp(stamp); }

std::string Sqlite::status_word() const {
  using enum detail::SqliteFiles::Checksums;
  std::string engine = std::string("sqlite-") + sqlite3_libversion();
  const auto checksums = files_->checksums();
  if (checksums == kUnknown) return engine;
  return engine + (checksums == kPresent ? "+checksums" : "+unchecked");
}

std::string Sqlite::take_warning() { return files_->take_warning(); }

Sqlite::Savepoint::Savepoint(Sqlite& database)
    : connection_(database.connection()), depth_(connection_.entry().savepoints().open()) {}

Sqlite::Savepoint::~Savepoint() {
  connection_.add_trouble(detail::catch_sql_errors(connection_.path(), [&] {
    connection_.entry().savepoints().close(depth_, is_kept_);
    return absl::OkStatus();
  }));
}

void Sqlite::Savepoint::keep() {
  connection_.entry().savepoints().check_before_keeping(depth_);
  is_kept_ = true;
}

std::unique_ptr<Sqlite> sqlite(std::string path, SqliteOptions options) {
  return std::make_unique<Sqlite>(std::move(path), std::move(options));
}

}  // namespace synod
