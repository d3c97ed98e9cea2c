// How an idle database closes its files, and opens them again (files.hpp).
#include <utility>

#include "sqlite/errors.hpp"
#include "sqlite/files.hpp"
#include "sqlite/tables.hpp"

namespace synod::detail {
namespace {

std::filesystem::file_time_type time_of_last_write(const std::string& path) {
  std::error_code error;
  return std::filesystem::last_write_time(path, error);
}

}  // namespace

void SqliteFiles::hold() {
  if (is_held_) return;
  const std::lock_guard lock(mutex_);
  use();
  is_held_ = true;
}

void SqliteFiles::release() {
  const std::lock_guard lock(mutex_);
  used_at_ = SqliteOpenFiles::Clock::now();
  is_held_ = receiver_.has_value();
}

void SqliteFiles::try_to_close() {
  const std::unique_lock lock(mutex_, std::try_to_lock);
  if (!lock || is_held_ || live_.use_count() != 1 || !failure_.ok() || !sync_failure_.ok()) return;
  // After an error the files stay open, and the node meets it with its own calls.
  std::ignore = catch_sql_errors(path_, [this] { return close_files(); });
}

absl::Status SqliteFiles::close_files() {
  database::require(live_->check_files());
  // A later descriptor might not learn that a write has failed.
  const absl::Status synced = catch_sql_errors(path_, [this] {
    if (may_need_sync_) live_->sync();
    return absl::OkStatus();
  });
  if (!will_pass(synced)) sync_failure_ = synced;
  database::require(synced);
  Closed closed{read_sql_head(live_->writer()), live_->file().damage, database::OpenedFile(path_)};
  database::require(closed.damage->status());
  live_->tidy_on_close();
  live_.reset();
  closed_ = std::move(closed);
  closed_->written_at = time_of_last_write(path_);
  may_need_sync_ = false;
  unlock_files();
  return absl::OkStatus();
}

absl::Status SqliteFiles::check_closed_file() const {
  closed_->identity.check(*closed_->damage);
  if (time_of_last_write(path_) != closed_->written_at) {
    closed_->damage->note("another program has written to " + path_,
                          database::Damage::Kind::kMayPass);
  }
  return closed_->damage->status();
}

void SqliteFiles::lock_files() {
  database::make_directories(database::parent_of(path_));
  if (!options_.simulated) SqliteOpenFiles::of_process().enter(*this, path_);
  lock_.emplace(path_ + "-lock", O_RDWR | O_CREAT).lock(path_);
  for (const char* suffix : {"", "-wal", "-shm", "-versions", "-lock"})
    make_private(path_ + suffix);
}

void SqliteFiles::unlock_files() {
  lock_.reset();
  if (!options_.simulated) SqliteOpenFiles::of_process().leave(*this);
}

void SqliteFiles::use() {
  used_at_ = SqliteOpenFiles::Clock::now();
  if (!closed_.has_value()) return;
  absl::Status status = catch_sql_errors(path_, [this] {
    lock_files();
    return absl::OkStatus();
  });
  // Without the lock, the node must not even replace the file.
  if (!status.ok()) status = absl::UnavailableError(status.message());
  if (status.ok()) status = catch_sql_errors(path_, [this] { return open_closed_file(); });
  if (!status.ok()) live_.reset();
  if (will_pass(status)) {
    unlock_files();
    database::require(status);
  }
  if (!status.ok()) damage_at_open_ = absl::DataLossError(status.message());
  closed_.reset();
}

absl::Status SqliteFiles::open_closed_file() {
  database::require(check_closed_file());
  const std::vector<HeadRow> rows = open_live_file();
  if (!damage_at_open_.ok() || rows == closed_->rows) return damage_at_open_;
  closed_->damage->note(path_ + " has another commit than when the node closed it",
                        database::Damage::Kind::kLasts);
  return closed_->damage->status();
}

}  // namespace synod::detail
