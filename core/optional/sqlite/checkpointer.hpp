// File: checkpointer.hpp
//
// Keeps the write-ahead log short, with little waiting for the writer.
#pragma once

#include <cstdint>
#include <future>
#include <mutex>

#include "sqlite/connection.hpp"

namespace synod::detail {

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
  SqliteCheckpointer(SqlConnection& writer, const SqliteOptions& options);
  SqliteCheckpointer(const SqliteCheckpointer&) = delete;
  SqliteCheckpointer& operator=(const SqliteCheckpointer&) = delete;
  ~SqliteCheckpointer();

  void before_begin();
  void before_commit();

  // Any thread. It uses SQLite's descriptor: closing another would drop the process's locks.
  void sync_file();
  // Any thread. The first error of a checkpoint that does not pass.
  [[nodiscard]] absl::Status failure() const;

 private:
  void on_commit(std::int64_t frames);
  void run_pass();
  [[nodiscard]] bool is_idle() const;
  void restart_log();
  // Remembers a lasting error. Returns whether `code` is SQLITE_OK.
  bool note(int code);

  SqlConnection& writer_;
  SqlConnection connection_;  // The running pass has it, or else the writer's thread.
  sqlite3_file* file_ = nullptr;
  std::int64_t frames_max_ = 0;
  std::int64_t frames_ = 0;       // In the log, after the last commit.
  std::int64_t frames_held_ = 0;  // When a reader last kept the log from starting again.
  int passes_ = 0;                // Since then, or since it started again.
  bool was_idle_ = false;         // Before the current commit.
  mutable std::mutex mutex_;
  absl::Status failure_;
  std::future<void> pass_;  // Last, because its destructor waits for the pass.
};

}  // namespace synod::detail
