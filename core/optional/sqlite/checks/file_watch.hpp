// File: file_watch.hpp
//
// Looks for damage in a live file that no statement has met yet.
#pragma once

#include <cstdint>
#include <filesystem>
#include <mutex>
#include <string>

#include <absl/functional/function_ref.h>

#include "database/damage.hpp"
#include "sqlite/connection.hpp"

namespace synod::detail {

// Only checkpoints write to the file, and they exclude the checks. So a page that fails its
// checksum is damaged, unless the log has a newer one, and any other change is the work of another
// program. Any thread may call it. It notes what it finds in the connection's Damage.
class SqliteFileWatch {
 public:
  // `connection` outlives it. It uses SQLite's descriptor: closing another would drop the
  // process's locks.
  explicit SqliteFileWatch(SqlConnection& connection);

  // Returns the result of `checkpoint`.
  int exclude_checks(absl::FunctionRef<int()> checkpoint);
  // Whether the files are still the node's own. It waits for no checkpoint.
  void check_files();
  // As Database::scrub(). Of a file without trailers, it only finds the unreadable sectors.
  [[nodiscard]] std::uint64_t scrub(std::uint64_t bytes);

  [[nodiscard]] const database::File& log() const { return log_; }

 private:
  [[nodiscard]] std::filesystem::file_time_type change_time() const;
  void check_change_time() const;
  [[nodiscard]] bool is_in_log(std::uint32_t number) const;

  const std::string path_;
  database::Damage& damage_;
  sqlite3_file* const file_;
  const std::size_t checked_bytes_;  // Of a page; zero without trailers.
  const database::File log_;         // SQLite keeps no locks on the log, so it may be opened twice.
  const database::OpenedFile identity_;
  const database::OpenedFile log_identity_;
  std::mutex mutex_;
  std::filesystem::file_time_type changed_at_;  // By the last checkpoint.
  std::int64_t scrubbed_to_ = 0;
};

}  // namespace synod::detail
