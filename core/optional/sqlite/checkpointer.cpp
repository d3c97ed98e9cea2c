#include "sqlite/checkpointer.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

#include "sqlite/checks/page_trailer.hpp"
#include "sqlite/checks/vfs.hpp"
#include "sqlite/errors.hpp"

namespace synod::detail {
namespace {

constexpr int kPassesBeforeRestart = 3;
// How long the writer waits for any reader of an older commit.
constexpr std::chrono::milliseconds kPatienceWithReaders{100};

}  // namespace

SqliteCheckpointer::SqliteCheckpointer(SqlConnection& writer, const SqliteOptions& options,
                                       std::function<bool()> has_only_recent_views, SqliteWarn warn)
    : writer_(writer),
      connection_(writer.file(), SqlConnection::Role::kCheckpointer, options),
      file_(unchecked_file(connection_.handle())),
      view_patience_(options.view_patience),
      has_only_recent_views_(std::move(has_only_recent_views)),
      warn_(std::move(warn)) {
  connection_.scan_own("PRAGMA page_size", {}, [&](const SqlRow& row) {
    frame_bytes_ = row.as<std::size_t>() + kFrameHeaderBytes;
    frames_max_ = std::max<std::int64_t>(std::int64_t(options.wal_bytes_max / frame_bytes_), 2);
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
  if (frames_ - frames_held_ >= frames_max_) {
    restart_full_log();
  } else if (passes_ >= kPassesBeforeRestart && is_idle() &&
             !std::exchange(has_tried_early_, true)) {
    std::ignore = restart_log(false);
  }
  database::require(failure());
}

void SqliteCheckpointer::before_commit() { was_idle_ = is_idle(); }

void SqliteCheckpointer::on_commit(std::int64_t frames) {
  if (frames <= frames_ || frames_ == 0) {
    frames_held_ = passes_ = 0;
    has_tried_early_ = has_warned_ = false;
  }
  frames_ = frames;
  if (!was_idle_ || frames_ - frames_held_ < frames_max_ / 2) return;
  if (passes_++ >= kPassesBeforeRestart) return;
  try {
    pass_ = std::async(std::launch::async, [this] { run_pass(); });
  } catch (const std::exception&) {
    passes_ = kPassesBeforeRestart;  // Without a thread, the writer does it all.
  }
}

bool SqliteCheckpointer::before_close() {
  if (connection_.versions() == nullptr) return true;
  if (pass_.valid()) pass_.wait();
  int frames_left = 0;
  if (!note(checkpoint(SQLITE_CHECKPOINT_PASSIVE, &frames_left)) || frames_left != 0) return false;
  return update_versions([](PageVersions& versions) { versions.end_log(); });
}

int SqliteCheckpointer::checkpoint(int mode, int* frames_left) {
  int frames = 0;
  int copied = 0;
  if (PageVersions* const versions = connection_.versions()) versions->before_checkpoint();
  const int code = watch_.exclude_checks([&] {
    return sqlite3_wal_checkpoint_v2(connection_.handle(), "main", mode, &frames, &copied);
  });
  if (frames_left != nullptr) *frames_left = frames - copied;
  return code;
}

bool SqliteCheckpointer::update_versions(absl::FunctionRef<void(PageVersions&)> update) {
  if (connection_.versions() == nullptr) return true;
  const absl::Status status = catch_sql_errors(connection_.path(), [&] {
    update(*connection_.versions());
    return absl::OkStatus();
  });
  const std::lock_guard lock(mutex_);
  if (!will_pass(status)) failure_.Update(status);
  return status.ok();
}

void SqliteCheckpointer::run_pass() {
  if (!note(checkpoint(SQLITE_CHECKPOINT_PASSIVE))) return;
  // SQLite syncs the file only after the last frame, and would leave that to the writer.
  note(file_->pMethods->xSync(file_, SQLITE_SYNC_NORMAL));
  update_versions([](PageVersions& versions) { versions.sync(); });
}

bool SqliteCheckpointer::is_idle() const {
  return !pass_.valid() || pass_.wait_for(std::chrono::seconds(0)) == std::future_status::ready;
}

int SqliteCheckpointer::restart_log(bool waits_for_views) {
  if (pass_.valid()) pass_.wait();
  const auto start = std::chrono::steady_clock::now();
  // A busy handler would wait for a reader's slot even after newer readers have taken it over.
  for (;; sqlite3_sleep(1)) {
    const bool is_worth_waiting = waits_for_views && has_only_recent_views_();
    const int code = checkpoint(SQLITE_CHECKPOINT_RESTART);
    if (note(code)) frames_ = 0;
    if ((code & 0xff) != SQLITE_BUSY) return code;
    // While the writer waits, the views that begin no longer need the log once the older ones have
    // ended. So it waits for two views in a row at most.
    const auto waited = std::chrono::steady_clock::now() - start;
    if (waited >= kPatienceWithReaders && (!is_worth_waiting || waited >= 2 * view_patience_))
      return code;
  }
}

void SqliteCheckpointer::restart_full_log() {
  const bool is_held = (restart_log(true) & 0xff) == SQLITE_BUSY;
  const bool is_held_again = is_held && frames_held_ > 0;
  frames_held_ = frames_;
  passes_ = 0;
  has_tried_early_ = false;
  if (!is_held_again || std::exchange(has_warned_, true)) return;
  warn_(
      "the write-ahead log " + connection_.path() +
      "-wal has twice its size of SqliteOptions::wal_bytes_max, and grows on, because a snapshot, "
      "a long read or another program still needs it: check the space on the disk");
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
