// File: checkpointer.hpp
//
// Keeps the write-ahead log short, with little waiting for the writer.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <future>
#include <mutex>
#include <string>

#include <absl/functional/function_ref.h>

#include "sqlite/checks/file_watch.hpp"
#include "sqlite/connection.hpp"

namespace synod::detail {

using SqliteWarn = std::function<void(std::string)>;

// The log starts again only if all of it is in the file when a transaction begins. A checkpoint
// beside a busy writer never gets that far. So a few passes run in the background, each shorter
// than the last, and the writer does the small rest between two transactions.
//
// Before SQLite 3.51.3, a checkpoint that starts while the writer starts the log again can corrupt
// the file (the "WAL-reset bug"). So a pass starts only after a commit that wrote to the log while
// no pass ran: until that pass has copied this commit, the log cannot start again.
//
// The writer's thread makes all calls, except those that say otherwise.
class SqliteCheckpointer {
 public:
  // `has_only_recent_views`: at least one is open, and all are worth waiting for.
  SqliteCheckpointer(SqlConnection& writer, const SqliteOptions& options,
                     std::function<bool()> has_only_recent_views, SqliteWarn warn);
  SqliteCheckpointer(const SqliteCheckpointer&) = delete;
  SqliteCheckpointer& operator=(const SqliteCheckpointer&) = delete;
  ~SqliteCheckpointer();

  void before_begin();
  void before_commit();
  // Between transactions. The file gets its size only from a checkpoint of the whole log.
  void after_shrinking() { std::ignore = restart_log(false); }

  // Copies the whole log if no reader is in the way, and then records that the file is whole.
  // Returns whether the log may go: otherwise the next start would take it for lost.
  [[nodiscard]] bool before_close();

  // Of the log, beyond twice its limit.
  [[nodiscard]] std::uint64_t bytes_beyond_bound() const {
    return frames_ > 2 * frames_max_ ? std::uint64_t(frames_ - 2 * frames_max_) * frame_bytes_ : 0;
  }

  // Any thread. It uses SQLite's descriptor: closing another would drop the process's locks.
  void sync_file();
  // Any thread. The first error of a checkpoint that does not pass.
  [[nodiscard]] absl::Status failure() const;
  [[nodiscard]] SqliteFileWatch& watch() { return watch_; }

 private:
  void on_commit(std::int64_t frames);
  void run_pass();
  [[nodiscard]] int checkpoint(int mode, int* frames_left = nullptr);
  // Does nothing if the file has no versions. Remembers a lasting error. False after any error.
  bool update_versions(absl::FunctionRef<void(PageVersions&)> update);
  [[nodiscard]] bool is_idle() const;
  // Returns SQLite's result code.
  [[nodiscard]] int restart_log(bool waits_for_views);
  void restart_full_log();
  // Remembers a lasting error. Returns whether `code` is SQLITE_OK.
  bool note(int code);

  SqlConnection& writer_;
  SqlConnection connection_;  // The running pass has it, or else the writer's thread.
  SqliteFileWatch watch_{connection_};
  sqlite3_file* const file_;
  const std::chrono::milliseconds view_patience_;
  const std::function<bool()> has_only_recent_views_;
  const SqliteWarn warn_;
  std::size_t frame_bytes_ = 0;
  std::int64_t frames_max_ = 0;
  std::int64_t frames_ = 0;       // In the log, after the last commit.
  std::int64_t frames_held_ = 0;  // When a reader last kept the full log from starting again.
  int passes_ = 0;                // Since then, or since it started again.
  bool has_tried_early_ = false;  // The same: to start it again before it is full.
  bool has_warned_ = false;       // Since it started again.
  bool was_idle_ = false;         // Before the current commit.
  mutable std::mutex mutex_;
  absl::Status failure_;
  std::future<void> pass_;  // Last, because its destructor waits for the pass.
};

}  // namespace synod::detail
