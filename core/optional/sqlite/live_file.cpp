#include "sqlite/live_file.hpp"

#include <algorithm>
#include <utility>

#include "sqlite/checks/log_check.hpp"
#include "sqlite/entry/entry.hpp"
#include "sqlite/tables.hpp"

namespace synod::detail {
namespace {

constexpr std::size_t kIdleReadersMax = 16;
// Fewer free pages are soon used again.
constexpr std::int64_t kFreePagesMin = 1024;

}  // namespace

SqliteLiveFile::SqliteLiveFile(std::unique_ptr<SqlConnection> writer, const SqliteOptions& options,
                               SqliteWarn warn)
    : writer_(std::move(writer)), view_patience_(options.view_patience) {
  idle_readers_.reserve(kIdleReadersMax);
  adopt_sqlite_file(*writer_);
  can_shrink_ = first_number(*writer_, "PRAGMA auto_vacuum") == 2;
  if (options.simulated) return;
  if (PageVersions* const versions = writer_->versions()) {
    const std::string& path = writer_->path();
    versions->keep(path, {read_log_state(writer_->handle(), path), read_sql_round(*writer_)});
  }
  checkpointer_.emplace(
      *writer_, options, [this] { return has_only_recent_views(); }, std::move(warn));
}

void SqliteLiveFile::begin() {
  if (checkpointer_) checkpointer_->before_begin();
  writer_->begin();
  // SQLite believes the index of the log, even if an older copy was written over it.
  const PageVersions* const versions = writer_->versions();
  if (versions == nullptr || read_sql_round(*writer_) == versions->committed_round()) return;
  writer_->damage().note(writer_->path() + "-shm shows another commit than the node's last",
                         database::Damage::Kind::kLasts);
}

void SqliteLiveFile::commit() {
  const bool has_shrunk = shrink();
  if (checkpointer_) checkpointer_->before_commit();
  writer_->commit();
  if (checkpointer_ && has_shrunk) checkpointer_->after_shrinking();
}

void SqliteLiveFile::tidy_on_close() {
  if (!checkpointer_ || checkpointer_->before_close()) writer_->tidy_on_close();
}

// No statement can tell where a row lies, so each node does this when it likes.
bool SqliteLiveFile::shrink() {
  const bool is_wanted = writer_->entry().take_wish_to_shrink();
  const std::int64_t free = can_shrink_ ? *first_number(*writer_, "PRAGMA freelist_count") : 0;
  if (free < (is_wanted ? 1 : kFreePagesMin)) return false;
  if (!is_wanted && 2 * free < first_number(*writer_, "PRAGMA page_count")) return false;
  writer_->run_own("PRAGMA incremental_vacuum");
  return true;
}

absl::Status SqliteLiveFile::check_files() {
  if (checkpointer_) checkpointer_->watch().check_files();
  return writer_->damage().status();
}

std::uint64_t SqliteLiveFile::scrub(std::uint64_t bytes, SqliteScrubPlace& place) {
  const std::uint64_t done = checkpointer_ ? checkpointer_->watch().scrub(bytes, place) : 0;
  database::require(writer_->damage().status());
  return done;
}

void SqliteLiveFile::sync() {
  if (!checkpointer_) return;
  // A commit is in the log, or SQLite synced the file before it started the log again.
  checkpointer_->watch().log().sync();
  if (!was_synced_) {
    // The file may be new, or a copy that is still in the page cache.
    checkpointer_->sync_file();
    try {
      database::sync_name(writer_->path());
    } catch (const database::Failure& failure) {
      // A directory that does not open has lost nothing, so the node may try again.
      if (!will_pass(failure.status())) throw;
      database::require(absl::UnavailableError(failure.what()));
    }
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

void SqliteLiveFile::lend(const SqlConnection& reader) {
  const std::lock_guard lock(mutex_);
  lent_at_[&reader] = std::chrono::steady_clock::now();
}

bool SqliteLiveFile::has_only_recent_views() {
  const auto since = std::chrono::steady_clock::now() - view_patience_;
  const std::lock_guard lock(mutex_);
  return !lent_at_.empty() &&
         std::ranges::all_of(lent_at_, [&](const auto& each) { return each.second > since; });
}

void SqliteLiveFile::give_back(std::unique_ptr<SqlConnection> reader) {
  std::unique_lock lock(mutex_);
  lent_at_.erase(reader.get());
  lock.unlock();
  if (!reader->trouble().ok()) return;
  reader->roll_back();
  // A statement that the state left running would show the old commit to the next view.
  if (sqlite3_txn_state(reader->handle(), nullptr) != SQLITE_TXN_NONE) return;
  lock.lock();
  if (idle_readers_.size() < kIdleReadersMax) idle_readers_.push_back(std::move(reader));
}

}  // namespace synod::detail
