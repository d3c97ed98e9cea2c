#include "sqlite/checkpointer.hpp"

#include <algorithm>
#include <chrono>

#include "sqlite/errors.hpp"

namespace synod::detail {
namespace {

constexpr int kPassesBeforeRestart = 3;
// How long the writer waits for views of older commits to end.
constexpr std::chrono::milliseconds kPatienceWithReaders{100};
constexpr std::int64_t kFrameHeaderBytes = 24;

}  // namespace

SqliteCheckpointer::SqliteCheckpointer(SqlConnection& writer, const SqliteOptions& options)
    : writer_(writer), connection_(writer.path(), SqlConnection::Role::kCheckpointer, options) {
  connection_.check(
      sqlite3_file_control(connection_.handle(), "main", SQLITE_FCNTL_FILE_POINTER, &file_));
  connection_.scan_own("PRAGMA page_size", {}, [&](const SqlRow& row) {
    const std::size_t frames = options.wal_bytes_max / (row.as<std::size_t>() + kFrameHeaderBytes);
    frames_max_ = std::max<std::int64_t>(std::int64_t(frames), 2);
    return true;
  });
  // This also turns SQLite's own checkpoints off.
  sqlite3_wal_hook(
      writer_.handle(),
      [](void* self, sqlite3* /*handle*/, const char* /*schema*/, int frames) {
        static_cast<SqliteCheckpointer*>(self)->on_commit(frames);
        return SQLITE_OK;
      },
      this);
}

SqliteCheckpointer::~SqliteCheckpointer() { sqlite3_wal_hook(writer_.handle(), nullptr, nullptr); }

void SqliteCheckpointer::before_begin() {
  const bool is_full = frames_ - frames_held_ >= frames_max_;
  if (is_full || (passes_ >= kPassesBeforeRestart && is_idle())) restart_log();
  database::require(failure());
}

void SqliteCheckpointer::before_commit() { was_idle_ = is_idle(); }

void SqliteCheckpointer::on_commit(std::int64_t frames) {
  if (frames <= frames_) frames_held_ = passes_ = 0;
  frames_ = frames;
  if (!was_idle_ || frames_ - frames_held_ < frames_max_ / 2) return;
  if (passes_++ >= kPassesBeforeRestart) return;
  try {
    pass_ = std::async(std::launch::async, [this] { run_pass(); });
  } catch (const std::exception&) {
    passes_ = kPassesBeforeRestart;  // Without a thread, the writer does it all.
  }
}

void SqliteCheckpointer::run_pass() {
  if (!note(sqlite3_wal_checkpoint(connection_.handle(), "main"))) return;
  // SQLite syncs the file only after the last frame, and would leave that to the writer.
  note(file_->pMethods->xSync(file_, SQLITE_SYNC_NORMAL));
}

bool SqliteCheckpointer::is_idle() const {
  return !pass_.valid() || pass_.wait_for(std::chrono::seconds(0)) == std::future_status::ready;
}

void SqliteCheckpointer::restart_log() {
  if (pass_.valid()) pass_.wait();
  passes_ = 0;
  // A busy handler would wait for a reader's slot even after newer readers have taken it over.
  for (auto waited = std::chrono::milliseconds(0);; ++waited) {
    const int code = sqlite3_wal_checkpoint_v2(connection_.handle(), "main",
                                               SQLITE_CHECKPOINT_RESTART, nullptr, nullptr);
    if (note(code)) {
      frames_held_ = frames_ = 0;
      return;
    }
    if ((code & 0xff) != SQLITE_BUSY || waited >= kPatienceWithReaders) break;
    sqlite3_sleep(1);
  }
  frames_held_ = frames_;
}

bool SqliteCheckpointer::note(int code) {
  if (code == SQLITE_OK) return true;
  const absl::Status status =
      status_of_sql_error(refined_sql_error(connection_.handle(), code), connection_.path(),
                          std::string("in a checkpoint: ") + sqlite3_errstr(code));
  const std::lock_guard lock(mutex_);
  if (!will_pass(status)) failure_.Update(status);
  return false;
}

void SqliteCheckpointer::sync_file() {
  note(file_->pMethods->xSync(file_, SQLITE_SYNC_NORMAL));
  database::require(failure());
}

absl::Status SqliteCheckpointer::failure() const {
  const std::lock_guard lock(mutex_);
  return failure_;
}

}  // namespace synod::detail
