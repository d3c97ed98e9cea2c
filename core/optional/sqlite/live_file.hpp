// File: live_file.hpp
//
// All connections to one database file.
#pragma once

#include <atomic>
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
  SqliteLiveFile(std::unique_ptr<SqlConnection> writer, const SqliteOptions& options);

  [[nodiscard]] SqlConnection& writer() { return *writer_; }
  void begin();
  void commit();

  // Any thread may call these.
  void sync();
  // Null if no reader is idle.
  [[nodiscard]] std::unique_ptr<SqlConnection> take_reader();
  void give_back(std::unique_ptr<SqlConnection> reader);

 private:
  std::unique_ptr<SqlConnection> writer_;  // First, so that it closes last and can tidy up.
  // Both are absent in a simulation. SQLite keeps no locks on the log, so it may be opened twice.
  std::optional<SqliteCheckpointer> checkpointer_;
  std::optional<database::File> log_;
  std::atomic<bool> was_synced_ = false;
  std::mutex mutex_;
  std::vector<std::unique_ptr<SqlConnection>> idle_readers_;
};

}  // namespace synod::detail
