// File: generations.hpp
//
// Which directory is the database, and how another takes its place.
#pragma once

#include <atomic>
#include <cstdint>
#include <future>
#include <memory>
#include <mutex>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "database/file.hpp"
#include "rocksdb/pieces.hpp"
#include "rocksdb/session.hpp"

namespace synod::detail {

// The members of RocksDb, with exceptions for errors.
//
// The database is PATH/synod-N with the highest N. clear() and end_restore() never touch it. They
// move the transaction to a successor, PATH/synod-empty or PATH/synod-incoming, which the commit
// syncs and renames to the next N. The old directory keeps its name until its last view ends,
// because RocksDB opens files by name at any time.
//
// If open() finds the database damaged, there is no live one until the first such commit.
class RocksGenerations {
 public:
  RocksGenerations(std::string path, RocksDbOptions options);

  [[nodiscard]] std::vector<HeadRow> open();
  void begin();
  void commit(std::span<const HeadRow> rows);
  void roll_back();
  [[nodiscard]] absl::Status trouble() const;
  void clear();
  void restore(std::span<const std::byte> piece);
  void end_restore();
  void stage(std::span<const std::byte> piece);
  void drop_staged();
  void switch_to_staged();
  void sync();
  [[nodiscard]] std::unique_ptr<DatabaseView> view();
  [[nodiscard]] absl::Status known_damage();
  [[nodiscard]] bool can_scrub() const { return !options_.simulated; }
  [[nodiscard]] std::uint64_t scrub(std::uint64_t bytes);
  // Of the tables, at the opening or at the last sync.
  [[nodiscard]] std::uint64_t stored_bytes() const { return stored_bytes_; }

  // The session that has the transaction.
  [[nodiscard]] RocksSession& writer() const;

 private:
  [[nodiscard]] std::vector<HeadRow> open_newest();
  // The names in the directory. Fails if one is not the library's.
  [[nodiscard]] std::vector<std::string> own_names() const;
  [[nodiscard]] std::string path_of(const std::string& suffix) const;
  [[nodiscard]] std::shared_ptr<RocksInstance> open_generation() const;
  [[nodiscard]] std::shared_ptr<RocksInstance> create_empty() const;
  [[nodiscard]] std::vector<HeadRow> open_sound_generation();
  // Null if the database was damaged when it opened.
  [[nodiscard]] std::shared_ptr<RocksInstance> shared_live();
  void measure(const RocksInstance& instance);
  void require_open() const;
  void require_transaction() const;
  void start_successor(std::shared_ptr<RocksInstance> instance);
  void promote_successor();
  // Commits, closes and syncs the successor. After an error it is gone.
  void seal_successor();
  // Makes a closed and synced database the next generation.
  void install(const std::string& path);
  void switch_to_newest();
  void sync_directory(const std::string& path) const;

  std::string path_;
  const RocksDbOptions options_;
  ::rocksdb::Options rocks_options_;
  std::optional<database::File> lock_;
  std::uint64_t generation_ = 0;
  std::atomic<std::uint64_t> stored_bytes_ = 0;
  std::mutex mutex_;  // Other threads hold it to read the next three.
  std::shared_ptr<RocksInstance> live_;
  absl::Status damage_at_open_;
  absl::Status failure_;  // A promotion failed halfway, so only a new open() can go on.
  std::unique_ptr<RocksSession> writer_;
  bool is_cleared_ = false;  // restore() may be called.
  std::optional<RocksPieceReceiver> receiver_;
  std::unique_ptr<RocksSession> successor_;
  std::future<void> closing_;  // It takes long to remove an old generation.
};

}  // namespace synod::detail
