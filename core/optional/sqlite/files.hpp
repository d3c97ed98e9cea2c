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
#include "sqlite/pages.hpp"

namespace synod::detail {

// The members of Sqlite, with exceptions for errors.
//
// clear() and end_restore() never touch the live file. They move the transaction to a successor,
// PATH-empty or PATH-incoming. The commit syncs that and renames it to PATH-ready, which decides:
// from then on this object, or the next open(), removes the old log and renames PATH-ready to PATH.
//
// If open() finds the file damaged, there is no live file until the first such commit.
class SqliteFiles {
 public:
  SqliteFiles(std::string path, SqliteOptions options);
  SqliteFiles(const SqliteFiles&) = delete;
  SqliteFiles& operator=(const SqliteFiles&) = delete;
  ~SqliteFiles();

  [[nodiscard]] std::vector<HeadRow> open();
  void begin();
  void commit(std::span<const HeadRow> rows);
  void roll_back();
  [[nodiscard]] absl::Status trouble() const;
  void clear();
  void restore(std::span<const std::byte> piece);
  void end_restore();
  void sync();
  [[nodiscard]] std::unique_ptr<DatabaseView> view();
  [[nodiscard]] absl::Status known_damage();
  [[nodiscard]] bool can_scrub() const { return !options_.simulated; }
  [[nodiscard]] std::uint64_t scrub(std::uint64_t bytes);
  void set_format(std::uint8_t format) { format_ = format; }
  void begin_entry(RoundNum round, bool is_migration);
  [[nodiscard]] bool end_entry();
  [[nodiscard]] Payload make_stamp() { return stamper_.make(); }
  void apply_stamp(std::span<const std::byte> bytes);
  [[nodiscard]] bool has_checksums() const { return has_checksums_; }
  [[nodiscard]] std::string take_warning();

  // The connection that has the transaction.
  [[nodiscard]] SqlConnection& writer() const;
  [[nodiscard]] const std::string& path() const { return path_; }

 private:
  [[nodiscard]] std::vector<HeadRow> open_live_file();
  [[nodiscard]] std::vector<HeadRow> open_sound_file(const SqlFile& file);
  [[nodiscard]] SqlFile live_file() const;
  [[nodiscard]] std::shared_ptr<SqliteLiveFile> make_live(std::unique_ptr<SqlConnection> writer);
  [[nodiscard]] std::unique_ptr<SqlConnection> connect_writer(SqlFile file) const;
  // Null if no connection has a transaction.
  [[nodiscard]] SqlConnection* active_writer() const;
  // Null if the file was damaged when it opened.
  [[nodiscard]] std::shared_ptr<SqliteLiveFile> shared_live();
  void start_empty_successor();
  void warn(std::string text);
  void require_open() const;
  void require_transaction() const;
  void start_successor(std::unique_ptr<SqlConnection> successor);
  // Closes and syncs the committed successor, and returns its path. After an error it is gone.
  [[nodiscard]] std::string seal_successor();
  void promote_successor();
  // The caller holds the mutex.
  void replace_live_file(const std::string& path);
  void finish_promotion() const;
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
  std::atomic<bool> has_checksums_ = false;
  std::mutex warning_mutex_;
  std::string warning_;
  // Other threads hold it to read the next three, and to open a connection by the file's name.
  std::mutex mutex_;
  std::shared_ptr<SqliteLiveFile> live_;
  absl::Status damage_at_open_;
  absl::Status failure_;     // A promotion failed halfway, so only a new open() can go on.
  bool is_cleared_ = false;  // restore() may be called.
  std::optional<SqlitePageReceiver> receiver_;
  std::unique_ptr<SqlConnection> successor_;
  std::future<void> closing_;  // Closing a removed file frees its blocks, which takes long.
};

}  // namespace synod::detail
