// How an empty or a received file takes the place of the database (files.hpp).
#include <chrono>
#include <thread>
#include <utility>

#include <absl/functional/function_ref.h>

#include "sqlite/errors.hpp"
#include "sqlite/files.hpp"
#include "sqlite/tables.hpp"

namespace synod::detail {
namespace {

// For the work after a commit, which the node cannot repeat. It waits up to three seconds for
// descriptors, locks or space.
void outwait_shortage(const std::string& path, absl::FunctionRef<void()> work) {
  constexpr int kAttempts = 30;
  for (int attempt = 1;; ++attempt) {
    const absl::Status status = catch_sql_errors(path, [&] {
      work();
      return absl::OkStatus();
    });
    if (!will_pass(status) || attempt == kAttempts) return database::require(status);
    std::this_thread::sleep_for(std::chrono::milliseconds(100));
  }
}

}  // namespace

void SqliteFiles::remove_logs_of(const std::string& path) {
  for (const char* suffix : {"-wal", "-shm", "-journal"}) database::remove_file(path + suffix);
}

void SqliteFiles::remove_with_logs(const std::string& path) {
  remove_logs_of(path);
  database::remove_file(path);
}

void SqliteFiles::require_begin() {
  hold();
  require_open();
  if (live_ != nullptr && active_writer() == nullptr) {
    database::refuse_call(path_ + " has no transaction");
  }
}

void SqliteFiles::clear() {
  require_begin();
  successor_.reset();
  receiver_.reset();
  remove_with_logs(path_ + "-incoming");
  start_empty_successor();
  is_cleared_ = true;
}

void SqliteFiles::start_empty_successor() {
  SqlFile file = file_at(path_ + "-empty");
  if (format_ >= kEntryRulesFormat) {
    file.layout =
        options_.page_checksums ? SqlFile::Layout::kChecked : SqlFile::Layout::kShrinkable;
  }
  remove_with_logs(file.path);
  start_successor(connect_writer(std::move(file)));
}

void SqliteFiles::restore(std::span<const std::byte> piece) {
  require_transaction();
  if (!is_cleared_) database::refuse_call("restore() without clear()");
  if (!receiver_) receiver_.emplace(path_ + "-incoming", !options_.simulated);
  receiver_->add(piece);
}

void SqliteFiles::end_restore() {
  require_transaction();
  const std::vector<HeadRow> rows = read_sql_head(writer());
  start_incoming_successor();
  write_sql_head(*successor_, rows);
}

void SqliteFiles::stage(std::span<const std::byte> piece) {
  hold();
  require_open();
  if (!receiver_) receiver_.emplace(path_ + "-incoming", !options_.simulated);
  receiver_->add(piece);
  receiver_->commit();
}

void SqliteFiles::drop_staged() {
  if (!is_held_) return;
  receiver_.reset();
  is_cleared_ = false;
  remove_with_logs(path_ + "-incoming");
  if (active_writer() == nullptr) release();
}

void SqliteFiles::switch_to_staged() {
  require_begin();
  start_incoming_successor();
  remove_with_logs(path_ + "-empty");
}

void SqliteFiles::start_incoming_successor() {
  if (!receiver_ || !receiver_->is_complete()) database::refuse_piece("its last piece is missing");
  const std::string path = path_ + "-incoming";
  if (successor_ != nullptr && successor_->path() == path) {
    database::refuse_call("the restore has ended already");
  }
  receiver_->sync();
  remove_logs_of(path);
  std::unique_ptr<SqlConnection> incoming = connect_writer(file_at(path));
  if (!has_sql_head_table(*incoming)) database::refuse_piece("it lacks the table synod_head");
  start_successor(std::move(incoming));
  // Only the node's commits decide which rows there are.
  successor_->run_own("DELETE FROM synod_head WHERE key >= 0");
}

void SqliteFiles::start_successor(std::unique_ptr<SqlConnection> successor) {
  adopt_sqlite_file(*successor);
  successor->begin();
  successor_ = std::move(successor);
  if (live_ != nullptr) live_->writer().roll_back();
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
    const std::shared_ptr<PageVersions> versions = successor_->file().versions;
    const std::string path = seal_successor();
    lock.lock();
    replace_live_file(path, versions);
    if (ends_load) warn_if_unchecked();
    return absl::OkStatus();
  });
  if (status.ok()) return;
  if (!failure_.ok()) database::require(failure_ = database::as_lasting(status));
  // The live file is as it was. But a loaded one has changed, so only a new load can go on.
  database::require(ends_load ? database::as_lasting(status) : status);
}

void SqliteFiles::replace_live_file(const std::string& path,
                                    const std::shared_ptr<PageVersions>& versions) {
  // No view may open the name from here on, unless all steps succeed.
  failure_ = absl::InternalError(path_ + " is half replaced: restart the node");
  try {
    database::rename_file(path, path_ + "-ready");
  } catch (const database::Failure& failure) {
    // After another error, the file may have either name.
    if (will_pass(failure.status())) failure_ = absl::OkStatus();
    throw;
  }
  if (live_ != nullptr) live_->writer().damage().retire();
  std::shared_ptr<SqliteLiveFile> old;
  outwait_shortage(path_, [&] {
    database::exists(path_ + "-ready") ? finish_promotion() : sync_directory();
    SqlFile file = live_file();
    file.versions = versions;
    old = std::exchange(live_, make_live(connect_writer(std::move(file))));
  });
  failure_ = damage_at_open_ = absl::OkStatus();
  if (!options_.simulated) database::close_in_background(std::move(old), closing_);
}

void SqliteFiles::finish_promotion() const {
  // Each step must be durable before the next. The old file without its log is no whole commit,
  // and the new file with the old log is corrupt.
  sync_directory();
  remove_logs_of(path_);
  remove_notes();
  database::create_file(path_ + "-replaced");
  sync_directory();
  database::rename_file(path_ + "-ready", path_);
  sync_directory();
}

bool SqliteFiles::awaits_versions() const { return database::exists(path_ + "-replaced"); }

void SqliteFiles::end_promotion() const {
  if (!awaits_versions()) return;
  sync_directory();  // For the name of the versions.
  database::remove_file(path_ + "-replaced");
}

void SqliteFiles::sync_directory() const {
  if (!options_.simulated) database::sync_path(database::parent_of(path_));
}

}  // namespace synod::detail
