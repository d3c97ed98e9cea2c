// File: files.hpp
//
// Which file is the database, and how another takes its place.
#pragma once

#include <future>
#include <memory>
#include <mutex>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "sqlite/live_file.hpp"
#include "sqlite/pages.hpp"

namespace synod::detail {

// The members of Sqlite, with exceptions for errors.
//
// clear() and end_restore() never touch the live file. They move the transaction to a successor,
// PATH-empty or PATH-incoming. The commit syncs that and renames it to PATH-ready, which decides:
// from then on this object, or the next open(), removes the old log and renames PATH-ready to PATH.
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

  // The connection that has the transaction.
  [[nodiscard]] SqlConnection& writer() const;
  [[nodiscard]] const std::string& path() const { return path_; }

 private:
  [[nodiscard]] std::vector<HeadRow> open_live_file();
  [[nodiscard]] std::unique_ptr<SqlConnection> connect_writer(const std::string& path) const;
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

  std::string path_;
  const SqliteOptions options_;
  std::optional<database::File> lock_;
  // Other threads hold it to read the next two, and to open a connection by the file's name.
  std::mutex mutex_;
  std::shared_ptr<SqliteLiveFile> live_;
  absl::Status failure_;     // A promotion failed halfway, so only a new open() can go on.
  bool is_cleared_ = false;  // restore() may be called.
  std::optional<SqlitePageReceiver> receiver_;
  std::unique_ptr<SqlConnection> successor_;
  std::future<void> closing_;  // Closing a removed file frees its blocks, which takes long.
};

}  // namespace synod::detail
