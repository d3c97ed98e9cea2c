// File: live_file.hpp
//
// All connections to one database file.
#pragma once

#include <atomic>
#include <chrono>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <vector>

#include "database/file.hpp"
#include "sqlite/checkpointer.hpp"
#include "sqlite/connection.hpp"

namespace synod::detail {

// Views share it, so it stays readable through its open descriptors after another file has taken
// its name. No connection may be opened then.
class SqliteLiveFile {
 public:
  SqliteLiveFile(std::unique_ptr<SqlConnection> writer, const SqliteOptions& options,
                 SqliteWarn warn);

  [[nodiscard]] SqlConnection& writer() { return *writer_; }
  void begin();
  void commit();
  // Moves the log into the file, so that closing removes it. No commit may follow.
  void tidy_on_close();
  [[nodiscard]] std::uint64_t bytes_kept_for_views() const {
    return checkpointer_ ? checkpointer_->bytes_beyond_bound() : 0;
  }

  // Any thread may call these.
  void sync();
  // Looks whether the files are still in their place, and returns all that is known.
  [[nodiscard]] absl::Status check_files();
  [[nodiscard]] std::uint64_t scrub(std::uint64_t bytes, SqliteScrubPlace& place);
  [[nodiscard]] const SqlFile& file() const { return writer_->file(); }
  // Null if no reader is idle.
  [[nodiscard]] std::unique_ptr<SqlConnection> take_reader();
  // From the first of these calls to the second, the reader counts as a view.
  void lend(const SqlConnection& reader);
  void give_back(std::unique_ptr<SqlConnection> reader);

 private:
  // Returns whether it has given free pages back.
  [[nodiscard]] bool shrink();
  [[nodiscard]] bool has_only_recent_views();

  std::unique_ptr<SqlConnection> writer_;  // First, so that it closes last and can tidy up.
  std::optional<SqliteCheckpointer> checkpointer_;  // Absent in a simulation.
  const std::chrono::milliseconds view_patience_;
  bool can_shrink_ = false;
  std::atomic<bool> was_synced_ = false;
  std::mutex mutex_;
  std::vector<std::unique_ptr<SqlConnection>> idle_readers_;
  std::map<const SqlConnection*, std::chrono::steady_clock::time_point> lent_at_;
};

}  // namespace synod::detail
