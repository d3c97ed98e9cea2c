#include "sqlite/files.hpp"

#include <utility>

#include "sqlite/errors.hpp"
#include "sqlite/tables.hpp"

namespace synod::detail {
namespace {

void remove_logs_of(const std::string& path) {
  for (const char* suffix : {"-wal", "-shm", "-journal"}) database::remove_file(path + suffix);
}

void remove_with_logs(const std::string& path) {
  remove_logs_of(path);
  database::remove_file(path);
}

}  // namespace

SqliteFiles::SqliteFiles(std::string path, SqliteOptions options)
    : path_(std::move(path)), options_(std::move(options)) {}

SqliteFiles::~SqliteFiles() {
  if (live_ != nullptr && failure_.ok()) live_->writer().tidy_on_close();
}

std::vector<HeadRow> SqliteFiles::open() {
  if (live_ != nullptr) database::refuse_call(path_ + " is open already");
  path_ = database::resolved(path_);
  if (std::filesystem::is_directory(path_)) {
    database::refuse_call(path_ + " is a directory: name a file in it");
  }
  database::make_directories(database::parent_of(path_));
  try {
    lock_.emplace(path_ + "-lock", O_RDWR | O_CREAT).lock(path_);
    return open_live_file();
  } catch (const SqlError& error) {
    lock_.reset();
    if (error.code() != SQLITE_NOTADB) throw;
    database::refuse_call(path_ + " is not a SQLite database: move it away, or use another path");
  } catch (const std::exception&) {
    lock_.reset();
    throw;
  }
}

std::vector<HeadRow> SqliteFiles::open_live_file() {
  if (database::exists(path_ + "-ready")) finish_promotion();
  // SQLite takes a file of one byte for an empty database.
  if (database::exists(path_) && std::filesystem::file_size(path_) == 1) {
    throw SqlError(SQLITE_NOTADB, "one byte");
  }
  std::unique_ptr<SqlConnection> writer = connect_writer(path_);
  std::vector<HeadRow> rows = read_sql_head(*writer);
  if (rows.empty() && has_sql_data(*writer)) {
    database::refuse_call(path_ +
                          " has data that no node wrote: move it away, or use another path, "
                          "and add the data through entries");
  }
  remove_with_logs(path_ + "-empty");
  remove_with_logs(path_ + "-incoming");
  // A killed process may have renamed the file without a sync. A new log must not outlast that.
  sync_directory();
  live_ = std::make_shared<SqliteLiveFile>(std::move(writer), options_);
  return rows;
}

std::unique_ptr<SqlConnection> SqliteFiles::connect_writer(const std::string& path) const {
  return std::make_unique<SqlConnection>(path, SqlConnection::Role::kWriter, options_);
}

void SqliteFiles::require_open() const {
  database::require(failure_);
  if (live_ == nullptr) database::refuse_call(path_ + " is not open");
}

void SqliteFiles::require_transaction() const {
  if (!writer().is_in_transaction()) database::refuse_call(path_ + " has no transaction");
  database::require(trouble());
}

SqlConnection& SqliteFiles::writer() const {
  require_open();
  return successor_ != nullptr ? *successor_ : live_->writer();
}

absl::Status SqliteFiles::trouble() const {
  return live_ == nullptr || !failure_.ok() ? failure_ : writer().trouble();
}

void SqliteFiles::begin() {
  require_open();
  roll_back();
  const absl::Status status = catch_sql_errors(path_, [&] {
    live_->begin();
    return absl::OkStatus();
  });
  if (will_pass(status)) database::require(status);
  // clear() needs nothing of a damaged file. All else in the transaction fails.
  if (!status.ok()) live_->writer().begin_in_trouble(status);
}

void SqliteFiles::commit(std::span<const HeadRow> rows) {
  require_transaction();
  write_sql_head(writer(), rows);
  if (successor_ == nullptr) {
    live_->commit();
  } else {
    successor_->commit();
    promote_successor();
  }
  if (receiver_) receiver_->commit();
}

void SqliteFiles::roll_back() {
  successor_.reset();
  if (live_ != nullptr) live_->writer().roll_back();
  if (receiver_) receiver_->roll_back();
}

void SqliteFiles::clear() {
  if (!writer().is_in_transaction()) database::refuse_call(path_ + " has no transaction");
  successor_.reset();
  receiver_.reset();
  remove_with_logs(path_ + "-incoming");
  remove_with_logs(path_ + "-empty");
  start_successor(connect_writer(path_ + "-empty"));
  is_cleared_ = true;
}

void SqliteFiles::restore(std::span<const std::byte> piece) {
  require_transaction();
  if (!is_cleared_) database::refuse_call("restore() without clear()");
  if (!receiver_) receiver_.emplace(path_ + "-incoming", !options_.simulated);
  receiver_->add(piece);
}

void SqliteFiles::end_restore() {
  require_transaction();
  if (!receiver_ || !receiver_->is_complete()) database::refuse_piece("its last piece is missing");
  const std::string path = path_ + "-incoming";
  if (writer().path() == path) database::refuse_call("end_restore() was called twice");
  receiver_->sync();
  const std::vector<HeadRow> rows = read_sql_head(writer());
  remove_logs_of(path);
  std::unique_ptr<SqlConnection> incoming = connect_writer(path);
  if (!has_sql_head_table(*incoming)) database::refuse_piece("it lacks the table synod_head");
  start_successor(std::move(incoming));
  // Only the node's commits decide which rows there are.
  successor_->run_own("DELETE FROM synod_head");
  write_sql_head(*successor_, rows);
}

void SqliteFiles::start_successor(std::unique_ptr<SqlConnection> successor) {
  adopt_sqlite_file(*successor);
  successor->begin();
  successor_ = std::move(successor);
  live_->writer().roll_back();
}

std::string SqliteFiles::seal_successor() {
  const std::unique_ptr<SqlConnection> successor = std::move(successor_);
  successor->check(sqlite3_wal_checkpoint_v2(successor->handle(), "main",
                                             SQLITE_CHECKPOINT_TRUNCATE, nullptr, nullptr));
  successor->close();
  remove_logs_of(successor->path());
  if (!options_.simulated) database::sync_path(successor->path());
  return successor->path();
}

void SqliteFiles::promote_successor() {
  const bool ends_load = successor_->path() == path_ + "-incoming";
  if (ends_load) {
    receiver_.reset();
    is_cleared_ = false;
  }
  std::unique_lock lock(mutex_, std::defer_lock);
  const absl::Status status = catch_sql_errors(path_, [&] {
    const std::string path = seal_successor();
    lock.lock();
    replace_live_file(path);
    return absl::OkStatus();
  });
  if (status.ok()) return;
  if (!failure_.ok()) database::require(failure_ = database::as_lasting(status));
  // The live file is as it was. But a loaded one has changed, so only a new load can go on.
  database::require(ends_load ? database::as_lasting(status) : status);
}

void SqliteFiles::replace_live_file(const std::string& path) {
  // No view may open the name from here on, unless all steps succeed.
  failure_ = absl::InternalError(path_ + " is half replaced: restart the node");
  try {
    database::rename_file(path, path_ + "-ready");
  } catch (const database::Failure& failure) {
    // After another error, the file may have either name.
    if (will_pass(failure.status())) failure_ = absl::OkStatus();
    throw;
  }
  finish_promotion();
  auto old =
      std::exchange(live_, std::make_shared<SqliteLiveFile>(connect_writer(path_), options_));
  failure_ = absl::OkStatus();
  if (options_.simulated) return;
  closing_ = std::async([old = std::move(old), earlier = std::move(closing_)]() mutable {
    old.reset();
    earlier = {};
  });
}

void SqliteFiles::finish_promotion() const {
  // Each step must be durable before the next. The old file without its log is no whole commit,
  // and the new file with the old log is corrupt.
  sync_directory();
  remove_logs_of(path_);
  sync_directory();
  database::rename_file(path_ + "-ready", path_);
  sync_directory();
}

void SqliteFiles::sync_directory() const {
  if (!options_.simulated) database::sync_path(database::parent_of(path_));
}

void SqliteFiles::sync() {
  std::unique_lock lock(mutex_);
  require_open();
  const std::shared_ptr<SqliteLiveFile> file = live_;
  lock.unlock();
  file->sync();
}

std::unique_ptr<DatabaseView> SqliteFiles::view() {
  std::unique_lock lock(mutex_);
  require_open();
  std::shared_ptr<SqliteLiveFile> file = live_;
  std::unique_ptr<SqlConnection> reader = file->take_reader();
  if (reader == nullptr) {
    reader = std::make_unique<SqlConnection>(path_, SqlConnection::Role::kReader, options_);
  }
  lock.unlock();
  reader->begin();
  return std::make_unique<Sqlite::View>(std::move(file), std::move(reader));
}

}  // namespace synod::detail
