#include "sqlite/files.hpp"

#include <algorithm>
#include <functional>
#include <thread>
#include <utility>

#include "sqlite/checks/log_check.hpp"
#include "sqlite/checks/page_trailer.hpp"
#include "sqlite/checks/vfs.hpp"
#include "sqlite/entry/copy_meter.hpp"
#include "sqlite/errors.hpp"
#include "sqlite/tables.hpp"

namespace synod::detail {
namespace {

constexpr const char* kUncountedCopies =
    "this node cannot count the bytes that a statement copies, so it may go on with one that fails "
    "at other nodes: load Synod before any use of SQLite, and leave SQLite's allocator in place";

// The next two open a descriptor, so no connection may have the file.
bool has_trailers(const std::string& path) {
  const database::File file(path, O_RDONLY);
  return checked_page_bytes([&](std::uint64_t offset, std::span<std::byte> bytes) {
           std::ranges::fill(bytes.subspan(file.read(offset, bytes)), std::byte{0});
         }) != 0;
}

// SQLite builds the index of the log anew, but in the old file, which it maps into memory.
void remove_unreadable_index(const std::string& path) {
  if (!database::exists(path)) return;
  try {
    Bytes content(std::filesystem::file_size(path));
    std::ignore = database::File(path, O_RDONLY).read(0, content);
  } catch (const database::Failure& failure) {
    if (absl::IsDataLoss(failure.status())) database::remove_file(path);
  }
}

// Notes as damage what the log or the file has lost while no node had them open.
void check_opened_file(SqlConnection& writer, PageVersions& versions) {
  check_recovered_log(writer);
  const std::string& path = writer.path();
  const OpenedCommit commit{read_log_state(writer.handle(), path),
                            has_sql_head_table(writer) ? read_sql_round(writer) : 0};
  const auto read_page = std::bind_front(read_intact_page, writer.handle());
  versions.adopt(VersionFile::find(path), path, [&] { return commit; }, read_page, writer.damage());
  versions.load_log(path, commit.log, checked_page_bytes(writer.handle()), writer.damage());
  versions.compare_log_with_file(path, read_page, writer.damage());
  // The pages that SQLite has read so far were not compared with their versions.
  writer.check(sqlite3_db_release_memory(writer.handle()));
  writer.run_own("SELECT sum(length(sql)) FROM sqlite_schema");
}

std::string warning_of_lost_versions(const std::string& path) {
  return path + kVersionsSuffix +
         " is missing, damaged, or older than the database, so the node begins it anew, and cannot "
         "notice a write that the disk has lost before now. That is expected once after release "
         "0.3 "
         "or another program has written to the database. To rule out such a loss, make sure that "
         "another node is healthy, stop this one, and move away all files whose names begin with " +
         path + ": the node then fetches a database";
}

}  // namespace

SqliteFiles::SqliteFiles(std::string path, SqliteOptions options)
    : path_(std::move(path)),
      options_(std::move(options)),
      stamper_(options_.simulated || options_.allow_nondeterminism ? std::chrono::milliseconds(0)
                                                                   : options_.stamp_interval) {}

SqliteFiles::~SqliteFiles() {
  if (!options_.simulated) SqliteOpenFiles::of_process().forget(*this);
  if (live_ != nullptr && failure_.ok() && live_->check_files().ok()) live_->tidy_on_close();
}

// --- Opening.

std::vector<HeadRow> SqliteFiles::open() {
  const std::lock_guard lock(mutex_);
  if (lock_.has_value() || closed_.has_value()) database::refuse_call(path_ + " is open already");
  path_ = database::resolved(path_);
  if (std::filesystem::is_directory(path_)) {
    database::refuse_call(path_ + " is a directory: name a file in it");
  }
  if (!SqlCopyMeter::works()) warn(kUncountedCopies);
  used_at_ = SqliteOpenFiles::Clock::now();
  try {
    lock_files();
    return open_live_file();
  } catch (const SqlError& error) {
    unlock_files();
    if (error.code() != SQLITE_NOTADB) throw;
    database::refuse_call(path_ + " is not a SQLite database: move it away, or use another path");
  } catch (const std::exception&) {
    unlock_files();
    throw;
  }
}

std::vector<HeadRow> SqliteFiles::open_live_file() {
  if (database::exists(path_ + "-ready")) finish_promotion();
  if (!database::exists(path_)) remove_notes();
  remove_unreadable_index(path_ + "-shm");
  // A killed process may have renamed the file without a sync. A new log must not outlast that.
  sync_directory();
  const SqlFile file = live_file();
  file.damage->read_mark();
  try {
    database::require(file.damage->status());
    return open_sound_file(file);
  } catch (const SqlError& error) {
    if (error.code() == SQLITE_NOTADB && has_trailers(path_)) {
      file.damage->note(path_ + " has a damaged header", database::Damage::Kind::kLasts);
    }
    if (file.damage->status().ok()) throw;
  } catch (const database::Failure& failure) {
    if (absl::IsDataLoss(failure.status())) {
      file.damage->note(failure.what(), database::Damage::Kind::kMayPass);
    }
    if (file.damage->status().ok()) throw;
  }
  damage_at_open_ = file.damage->status();
  return {};
}

std::vector<HeadRow> SqliteFiles::open_sound_file(const SqlFile& file) {
  // SQLite takes a file of one byte for an empty database.
  if (database::exists(path_) && std::filesystem::file_size(path_) == 1) {
    throw SqlError(SQLITE_NOTADB, "one byte");
  }
  std::unique_ptr<SqlConnection> writer = connect_writer(file);
  PageVersions* const versions = writer->versions();
  if (versions != nullptr) check_opened_file(*writer, *versions);
  std::vector<HeadRow> rows = read_sql_head(*writer);
  database::require(file.damage->status());
  if (rows.empty() && has_sql_data(*writer)) {
    database::refuse_call(path_ +
                          " has data that no node wrote: move it away, or use another path. "
                          "`synod-sqlite found` begins a cluster with it");
  }
  // Damage would make the node overwrite the file, so it first gets the rows to refuse a stranger.
  if (versions != nullptr && versions->may_be_older_copy()) {
    damage_at_open_ = absl::DataLossError("an older file has replaced " + path_);
    is_damage_deferred_ = !rows.empty();
    return rows;
  }
  remove_with_logs(path_ + "-empty");
  remove_with_logs(path_ + "-incoming");
  // This comes first, because make_live() begins new versions even if it then fails.
  if (versions != nullptr && !versions->has_file() && !rows.empty() && !awaits_versions()) {
    warn(warning_of_lost_versions(path_));
  }
  live_ = make_live(std::move(writer));
  is_blank_ = rows.empty();
  if (!is_blank_) warn_if_unchecked();
  return rows;
}

SqlFile SqliteFiles::live_file() const {
  SqlFile file = file_at(path_);
  file.damage = std::make_shared<database::Damage>(path_ + "-damaged");
  return file;
}

SqlFile SqliteFiles::file_at(std::string path) const {
  SqlFile file{std::move(path)};
  if (!options_.simulated) file.versions = std::make_shared<PageVersions>();
  return file;
}

void SqliteFiles::remove_notes() const {
  for (const char* suffix : {"-damaged", kVersionsSuffix}) database::remove_file(path_ + suffix);
}

std::shared_ptr<SqliteLiveFile> SqliteFiles::make_live(std::unique_ptr<SqlConnection> writer) {
  auto live = std::make_shared<SqliteLiveFile>(std::move(writer), options_,
                                               [this](std::string text) { warn(std::move(text)); });
  end_promotion();
  return live;
}

std::unique_ptr<SqlConnection> SqliteFiles::connect_writer(SqlFile file) const {
  // SQLite would let all read a new file, and report the error of a second attempt, which is only
  // for reading. Its further files get the mode of this one.
  if (!database::exists(file.path)) database::create_file(file.path);
  return std::make_unique<SqlConnection>(std::move(file), SqlConnection::Role::kWriter, options_);
}

// --- Transactions.

void SqliteFiles::require_open() const {
  database::require(failure_);
  if (live_ == nullptr && damage_at_open_.ok()) database::refuse_call(path_ + " is not open");
}

void SqliteFiles::require_transaction() {
  if (!writer().is_in_transaction()) database::refuse_call(path_ + " has no transaction");
  database::require(trouble());
}

SqlConnection& SqliteFiles::writer() {
  hold();
  require_open();
  if (successor_ == nullptr) database::require(damage_at_open_);
  SqlConnection& connection = successor_ != nullptr ? *successor_ : live_->writer();
  connection.entry().set_format(format_);
  return connection;
}

SqlConnection* SqliteFiles::active_writer() {
  if (!is_held_ || !failure_.ok() || (live_ == nullptr && successor_ == nullptr)) return nullptr;
  return writer().is_in_transaction() ? &writer() : nullptr;
}

absl::Status SqliteFiles::trouble() {
  std::unique_lock lock(mutex_, std::defer_lock);
  if (!is_held_) lock.lock();
  if (!failure_.ok()) return failure_;
  if (successor_ != nullptr) return successor_->trouble();
  return live_ == nullptr ? damage_at_open_ : live_->writer().trouble();
}

void SqliteFiles::begin() {
  hold();
  require_open();
  undo();
  if (live_ == nullptr) return;
  // Only now is it known that no earlier release will write to the file.
  if (is_blank_ && format_ >= kEntryRulesFormat) return start_empty_successor();
  if (format_ >= kEntryRulesFormat) warn_if_unchecked();
  const absl::Status status = catch_sql_errors(path_, [&] {
    live_->begin();
    return absl::OkStatus();
  });
  if (will_pass(status)) database::require(status);
  if (status.ok()) return;
  // clear() needs nothing of a damaged file. All else in the transaction fails.
  const absl::Status damage = live_->writer().damage().status();
  live_->writer().begin_in_trouble(damage.ok() ? status : damage);
}

void SqliteFiles::commit(std::span<const HeadRow> rows) {
  require_transaction();
  may_need_sync_ = true;
  write_sql_head(writer(), rows);
  if (successor_ == nullptr) {
    live_->commit();
  } else {
    successor_->commit();
    promote_successor();
  }
  if (receiver_) receiver_->commit();
  is_blank_ = false;
  note_checksums();
  verdicts_.clear();
  bytes_kept_for_views_ = live_->bytes_kept_for_views();
  release();
}

void SqliteFiles::roll_back() {
  if (!is_held_) return;
  undo();
  release();
}

void SqliteFiles::undo() {
  successor_.reset();
  if (live_ != nullptr) live_->writer().roll_back();
  if (receiver_) receiver_->roll_back();
}

// --- Entries.

void SqliteFiles::begin_entry(RoundNum round, bool is_migration) {
  SqlConnection* const connection = active_writer();
  if (connection == nullptr || format_ < kEntryRulesFormat) return;
  connection->entry().begin(round, is_migration, verdicts_);
}

bool SqliteFiles::end_entry() {
  SqlConnection* const connection = active_writer();
  return connection == nullptr || connection->entry().end();
}

std::uint64_t SqliteFiles::hash_of_writes() {
  SqlConnection* const connection = active_writer();
  return connection != nullptr ? connection->entry().hash_of_writes() : 0;
}

void SqliteFiles::apply_stamp(std::span<const std::byte> bytes) {
  const std::optional<SqlStamp> stamp = SqlStamp::decode(bytes);
  SqlConnection* const connection = active_writer();
  if (!stamp || connection == nullptr || format_ < kEntryRulesFormat) return;
  connection->entry().apply_stamp(*stamp);
  if (std::string text = stamper_.compare(*stamp); !text.empty()) warn(std::move(text));
}

void SqliteFiles::note_checksums() {
  const bool has_them = checked_page_bytes(live_->writer().handle()) != 0;
  checksums_ = has_them ? Checksums::kPresent : Checksums::kAbsent;
  if (has_them) has_warned_of_checksums_ = false;
}

void SqliteFiles::warn_if_unchecked() {
  note_checksums();
  if (checksums_ == Checksums::kPresent || options_.simulated) return;
  if (std::exchange(has_warned_of_checksums_, true)) return;
  warn(path_ +
       " has no checksums, so damage in it can go unnoticed: stop the node, and run `synod-sqlite "
       "rewrite` on it. That needs a cluster of format 9 or later");
}

void SqliteFiles::warn(std::string text) {
  const std::lock_guard lock(warning_mutex_);
  warning_ = std::move(text);
}

std::string SqliteFiles::take_warning() {
  const std::lock_guard lock(warning_mutex_);
  return std::exchange(warning_, {});
}

// --- From other threads.

void SqliteFiles::sync() {
  std::unique_lock lock(mutex_);
  if (closed_.has_value()) return;
  require_open();
  database::require(sync_failure_);
  const std::shared_ptr<SqliteLiveFile> file = live_;
  lock.unlock();
  if (file != nullptr) file->sync();
}

absl::Status SqliteFiles::known_damage() {
  const std::lock_guard lock(mutex_);
  if (closed_.has_value()) return check_closed_file();
  if (std::exchange(is_damage_deferred_, false)) return absl::OkStatus();
  return live_ == nullptr ? damage_at_open_ : live_->check_files();
}

std::uint64_t SqliteFiles::scrub(std::uint64_t bytes) {
  std::unique_lock lock(mutex_);
  const bool was_closed = closed_.has_value();
  use();
  require_open();
  if (was_closed) database::require(damage_at_open_);
  const std::shared_ptr<SqliteLiveFile> file = live_;
  lock.unlock();
  return file == nullptr ? 0 : file->scrub(bytes, scrub_place_);
}

// The node does not repeat a read, so this waits up to a second for other databases to close.
absl::Status SqliteFiles::use_for_view(std::unique_lock<std::mutex>& lock) {
  constexpr int kAttempts = 100;
  for (int attempt = 1;; ++attempt) {
    absl::Status status = catch_sql_errors(path_, [this] {
      use();
      return absl::OkStatus();
    });
    if (status.ok() || attempt == kAttempts) return status;
    lock.unlock();
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
    lock.lock();
  }
}

std::unique_ptr<DatabaseView> SqliteFiles::view() {
  std::unique_lock lock(mutex_);
  database::require(use_for_view(lock));
  require_open();
  database::require(damage_at_open_);
  std::shared_ptr<SqliteLiveFile> file = live_;
  std::unique_ptr<SqlConnection> reader = file->take_reader();
  if (reader == nullptr) {
    // It opens the file by its name.
    database::require(file->check_files());
    reader = std::make_unique<SqlConnection>(file->file(), SqlConnection::Role::kReader, options_);
  }
  lock.unlock();
  reader->begin();
  file->lend(*reader);
  return std::make_unique<Sqlite::View>(std::move(file), std::move(reader));
}

}  // namespace synod::detail
