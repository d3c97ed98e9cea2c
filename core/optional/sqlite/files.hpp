// File: files.hpp
//
// Which file is the database, and how another takes its place.
#pragma once

#include <atomic>
#include <future>
#include <memory>
#include <mutex>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "sqlite/entry/entry.hpp"
#include "sqlite/live_file.hpp"
#include "sqlite/open_files.hpp"
#include "sqlite/pages.hpp"

namespace synod::detail {

// The members of Sqlite, with exceptions for errors.
//
// clear(), end_restore() and switch_to_staged() never touch the live file. They move the
// transaction to a successor, PATH-empty or PATH-incoming. The commit syncs that and renames it to
// PATH-ready, which decides: from then on this object, or the next open(), removes the old log and
// renames PATH-ready to PATH. The empty file PATH-replaced exists from just before that until the
// new file has its versions, so that a crash in between does not look like their loss.
//
// If open() finds the file damaged, there is no live file until the first such commit.
//
// Another thread may close the files while no transaction, view or other call uses them. They are
// synced then, and count as damaged unless the next use finds them unchanged.
class SqliteFiles final : private SqliteOpenFiles::Member {
 public:
  // Whether the pages have them. That is unknown until a sound file has a commit.
  enum class Checksums : std::uint8_t { kUnknown, kPresent, kAbsent };

  SqliteFiles(std::string path, SqliteOptions options);
  SqliteFiles(const SqliteFiles&) = delete;
  SqliteFiles& operator=(const SqliteFiles&) = delete;
  ~SqliteFiles();

  [[nodiscard]] std::vector<HeadRow> open();
  void begin();
  void commit(std::span<const HeadRow> rows);
  void roll_back();
  [[nodiscard]] absl::Status trouble();
  void clear();
  void restore(std::span<const std::byte> piece);
  void end_restore();
  void stage(std::span<const std::byte> piece);
  void drop_staged();
  void switch_to_staged();
  [[nodiscard]] std::uint64_t bytes_kept_for_views() const { return bytes_kept_for_views_; }
  void sync();
  [[nodiscard]] std::unique_ptr<DatabaseView> view();
  [[nodiscard]] absl::Status known_damage();
  [[nodiscard]] bool can_scrub() const { return !options_.simulated; }
  [[nodiscard]] std::uint64_t scrub(std::uint64_t bytes);
  void set_format(std::uint8_t format) { format_ = format; }
  void begin_entry(RoundNum round, bool is_migration);
  [[nodiscard]] bool end_entry();
  [[nodiscard]] std::uint64_t hash_of_writes();
  [[nodiscard]] Payload make_stamp() { return stamper_.make(); }
  void apply_stamp(std::span<const std::byte> bytes);
  [[nodiscard]] Checksums checksums() const { return checksums_; }
  [[nodiscard]] std::string take_warning();

  // The connection that has the transaction.
  [[nodiscard]] SqlConnection& writer();
  [[nodiscard]] const std::string& path() const { return path_; }

 private:
  struct Closed {
    std::vector<HeadRow> rows;
    std::shared_ptr<database::Damage> damage;
    database::OpenedFile identity;
    std::filesystem::file_time_type written_at = {};
  };

  // files_closing.cpp. The files stay open from the writer's hold() to its release().
  void hold();
  void release();
  void try_to_close() override;
  [[nodiscard]] SqliteOpenFiles::Clock::time_point used_at() const override { return used_at_; }
  void lock_files();
  void unlock_files();
  // The callers of these four hold the mutex. The first opens the files if they are closed.
  void use();
  [[nodiscard]] absl::Status close_files();
  [[nodiscard]] absl::Status check_closed_file() const;
  [[nodiscard]] absl::Status open_closed_file();

  [[nodiscard]] std::vector<HeadRow> open_live_file();
  // A file that has just replaced the database is not expected to have versions.
  [[nodiscard]] std::vector<HeadRow> open_sound_file(const SqlFile& file);
  [[nodiscard]] SqlFile live_file() const;
  [[nodiscard]] SqlFile file_at(std::string path) const;
  // Removes the mark of damage and the versions, which concern a file that is gone.
  void remove_notes() const;
  [[nodiscard]] std::shared_ptr<SqliteLiveFile> make_live(std::unique_ptr<SqlConnection> writer);
  [[nodiscard]] std::unique_ptr<SqlConnection> connect_writer(SqlFile file) const;
  // Null if no connection has a transaction.
  [[nodiscard]] SqlConnection* active_writer();
  void undo();
  // The caller holds the mutex, as `lock`.
  [[nodiscard]] absl::Status use_for_view(std::unique_lock<std::mutex>& lock);
  void start_incoming_successor();
  // Also in a damaged file.
  void require_begin();
  void start_empty_successor();
  void warn(std::string text);
  // These two look at the live file. The second warns only once.
  void note_checksums();
  void warn_if_unchecked();
  void require_open() const;
  void require_transaction();
  void start_successor(std::unique_ptr<SqlConnection> successor);
  // Closes and syncs the committed successor, and returns its path. After an error it is gone.
  [[nodiscard]] std::string seal_successor();
  void promote_successor();
  // The caller holds the mutex. `versions` knows the pages that the successor's commit wrote.
  void replace_live_file(const std::string& path, const std::shared_ptr<PageVersions>& versions);
  void finish_promotion() const;
  [[nodiscard]] bool awaits_versions() const;
  // Requires: the live file has begun its versions, if it keeps any.
  void end_promotion() const;
  void sync_directory() const;
  static void remove_logs_of(const std::string& path);
  static void remove_with_logs(const std::string& path);

  std::string path_;
  const SqliteOptions options_;
  std::optional<database::File> lock_;
  std::uint8_t format_ = 0;
  SqlVerdicts verdicts_;
  SqlStamper stamper_;
  bool is_blank_ = false;  // The live file has had no commit.
  bool has_warned_of_checksums_ = false;
  std::atomic<Checksums> checksums_ = Checksums::kUnknown;
  SqliteScrubPlace scrub_place_;  // Here, so that a pass goes on after the files were closed.
  std::atomic<std::uint64_t> bytes_kept_for_views_ = 0;
  std::atomic<SqliteOpenFiles::Clock::time_point> used_at_ = SqliteOpenFiles::Clock::now();
  std::mutex warning_mutex_;
  std::string warning_;
  // Other threads hold it to use the next eight, and to open a connection by the file's name. The
  // writer needs it only to change them, or while it does not hold the files.
  std::mutex mutex_;
  bool is_held_ = false;
  std::optional<Closed> closed_;
  std::atomic<bool> may_need_sync_ = true;
  absl::Status sync_failure_;  // Of an attempt to close.
  std::shared_ptr<SqliteLiveFile> live_;
  absl::Status damage_at_open_;
  bool is_damage_deferred_ = false;  // Past the known_damage() that follows open().
  absl::Status failure_;             // A promotion failed halfway, so only a new open() can go on.
  bool is_cleared_ = false;          // restore() may be called.
  std::optional<SqlitePageReceiver> receiver_;
  std::unique_ptr<SqlConnection> successor_;
  std::future<void> closing_;  // Closing a removed file frees its blocks, which takes long.
};

}  // namespace synod::detail
