// File: file_watch.hpp
//
// Looks for damage in a live file that no statement has met yet.
#pragma once

#include <cstdint>
#include <filesystem>
#include <mutex>
#include <optional>
#include <span>
#include <string>

#include <absl/functional/function_ref.h>

#include "database/damage.hpp"
#include "sqlite/connection.hpp"

namespace synod::detail {

// How far a pass of the scrub has come. It reads the file, and then the log from its end.
struct SqliteScrubPlace {
  std::uint32_t pages = 0;
  std::optional<std::uint32_t> frames_left;  // Nothing until the file is done.
};

// Only checkpoints write to the file, and they exclude the checks. So a page that fails a
// check is damaged, unless the log has a newer one, and any other change is the work of another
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
  [[nodiscard]] std::uint64_t scrub(std::uint64_t bytes, SqliteScrubPlace& place);

  [[nodiscard]] const database::File& log() const { return log_; }

 private:
  [[nodiscard]] std::filesystem::file_time_type change_time() const;
  void check_change_time() const;
  // False at the end of the pass.
  [[nodiscard]] bool scrub_next(std::span<std::byte> page, SqliteScrubPlace& place);
  // False if the file ends before this page.
  [[nodiscard]] bool scrub_page(std::span<std::byte> page, std::uint32_t number);
  void check_page(std::span<const std::byte> page, std::uint32_t number);
  void scrub_frame(std::span<std::byte> page, std::uint32_t frame);

  const std::string path_;
  database::Damage& damage_;
  sqlite3_file* const file_;
  const std::size_t checked_bytes_;  // Of a page; zero without trailers.
  PageVersions* const versions_;     // Null without trailers.
  const database::File log_;         // SQLite keeps no locks on the log, so it may be opened twice.
  const database::OpenedFile identity_;
  const database::OpenedFile log_identity_;
  std::mutex mutex_;
  std::filesystem::file_time_type changed_at_;  // By the last checkpoint.
};

}  // namespace synod::detail
