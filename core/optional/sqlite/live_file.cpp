#include "sqlite/live_file.hpp"

#include <utility>

#include "sqlite/tables.hpp"

namespace synod::detail {
namespace {

constexpr std::size_t kIdleReadersMax = 16;

}  // namespace

SqliteLiveFile::SqliteLiveFile(std::unique_ptr<SqlConnection> writer, const SqliteOptions& options)
    : writer_(std::move(writer)) {
  idle_readers_.reserve(kIdleReadersMax);
  adopt_sqlite_file(*writer_);
  if (options.simulated) return;
  checkpointer_.emplace(*writer_, options);
  log_.emplace(writer_->path() + "-wal", O_RDONLY);
}

void SqliteLiveFile::begin() {
  if (checkpointer_) checkpointer_->before_begin();
  writer_->begin();
}

void SqliteLiveFile::commit() {
  if (checkpointer_) checkpointer_->before_commit();
  writer_->commit();
}

void SqliteLiveFile::sync() {
  if (!checkpointer_) return;
  // A commit is in the log, or SQLite synced the file before it started the log again.
  log_->sync();
  if (!was_synced_) {
    // The file may be new, or a copy that is still in the page cache.
    checkpointer_->sync_file();
    database::sync_name(writer_->path());
    was_synced_ = true;
  }
  database::require(checkpointer_->failure());
}

std::unique_ptr<SqlConnection> SqliteLiveFile::take_reader() {
  const std::lock_guard lock(mutex_);
  if (idle_readers_.empty()) return nullptr;
  std::unique_ptr<SqlConnection> reader = std::move(idle_readers_.back());
  idle_readers_.pop_back();
  return reader;
}

void SqliteLiveFile::give_back(std::unique_ptr<SqlConnection> reader) {
  if (!reader->trouble().ok()) return;
  reader->roll_back();
  // A statement that the state left running would show the old commit to the next view.
  if (sqlite3_txn_state(reader->handle(), nullptr) != SQLITE_TXN_NONE) return;
  const std::lock_guard lock(mutex_);
  if (idle_readers_.size() < kIdleReadersMax) idle_readers_.push_back(std::move(reader));
}

}  // namespace synod::detail
