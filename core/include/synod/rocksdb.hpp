// File: rocksdb.hpp
//
// RocksDB as the database of a state on disk: docs/how-to/databases.md. Link synod::rocksdb.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include <absl/functional/function_ref.h>

#include <synod/database.hpp>

namespace rocksdb {
class DB;
class Snapshot;
class Status;
class WriteBatchWithIndex;
struct Options;
}  // namespace rocksdb

namespace synod {
namespace detail {
class RocksGenerations;
class RocksPieceSender;
class RocksSession;
}  // namespace detail

// The options of synod::rocksdb().
struct RocksDbOptions {
  // The cache of blocks, which also holds the indexes and filters.
  std::size_t cache_bytes = 32 << 20;
  // The size of a table in memory. There may be two, and open() replays their log.
  std::size_t write_buffer_bytes = 16 << 20;
  // For the simulator: no syncs, no compactions, and pieces that depend only on the data. A real
  // power cut may destroy the database.
  bool simulated = false;
  // Changes RocksDB's options, such as the compression. It must do the same on every node. Keep the
  // comparator, the paths and the options of the write-ahead log, and add no compaction filter.
  std::function<void(::rocksdb::Options&)> configure = nullptr;
};

// What a database and its views share. Keys are ordered by their bytes. Each error is one of this
// machine: it throws std::runtime_error, and shows in trouble().
class RocksDbReads {
 public:
  // Gets a key and its value, which live until it returns. False ends the scan.
  using Visit = absl::FunctionRef<bool(std::string_view key, std::string_view value)>;

  virtual ~RocksDbReads() = default;

  // The value of a key.
  [[nodiscard]] std::optional<std::string> get(std::string_view key);
  // Visits the keys that begin with `prefix`, in ascending order.
  void scan(std::string_view prefix, Visit visit);
  // Visits the keys from `first` on, in ascending order.
  void scan_from(std::string_view first, Visit visit);

  // For RocksDB's own functions that read: pass batch() or snapshot() to them, and each status to
  // check(). The data is in the default column family. Keep nothing beyond the node's call.
  [[nodiscard]] ::rocksdb::DB& handle();
  // True if the status is OK, false if it is NotFound. Treats any other like an error of get().
  bool check(const ::rocksdb::Status& status);

 private:
  [[nodiscard]] virtual detail::RocksSession& session() const = 0;
};

// A transaction is a batch of writes in memory, which reads see on top of the last commit.
class RocksDb final : public Database, public RocksDbReads {
 public:
  class View;
  class Savepoint;

  explicit RocksDb(std::string path, RocksDbOptions options = {});
  ~RocksDb() override;

  // Sets the value of a key. A scan that is under way sees the change, if it comes to that key.
  void put(std::string_view key, std::string_view value);
  // Like put(). The key need not exist.
  void erase(std::string_view key);
  // The open transaction. Code that uses RocksDB's own functions writes only to this.
  [[nodiscard]] ::rocksdb::WriteBatchWithIndex& batch();
  // Like View::digest(), with the changes of the open transaction. It reads all data.
  [[nodiscard]] std::uint64_t digest();

  [[nodiscard]] absl::StatusOr<std::vector<HeadRow>> open() override;
  [[nodiscard]] absl::Status begin() override;
  [[nodiscard]] absl::Status commit(std::span<const HeadRow> rows) override;
  void roll_back() override;
  [[nodiscard]] absl::Status trouble() const override;
  [[nodiscard]] absl::Status clear() override;
  [[nodiscard]] absl::Status restore(std::span<const std::byte> piece) override;
  [[nodiscard]] absl::Status end_restore() override;
  [[nodiscard]] absl::Status sync() override;
  [[nodiscard]] absl::StatusOr<std::unique_ptr<DatabaseView>> view() override;
  [[nodiscard]] absl::Status known_damage() const override;
  [[nodiscard]] bool can_scrub() const override;
  [[nodiscard]] absl::StatusOr<std::uint64_t> scrub(std::uint64_t bytes) override;
  [[nodiscard]] bool can_stage() const override { return true; }
  [[nodiscard]] absl::Status stage(std::span<const std::byte> piece) override;
  void drop_staged() override;
  [[nodiscard]] absl::Status switch_to_staged() override;
  [[nodiscard]] bool needs_own_thread() const override { return false; }
  [[nodiscard]] std::string status_word() const override;
  [[nodiscard]] std::uint64_t stored_bytes() const override;

 private:
  [[nodiscard]] detail::RocksSession& session() const override;

  std::unique_ptr<detail::RocksGenerations> generations_;
};

// Undoes all changes since its construction when it is destroyed, unless keep() was called.
// Savepoints nest, and must end within their entry. Undoing takes time for each write in the
// transaction, so check before you write where you can.
class RocksDb::Savepoint {
 public:
  explicit Savepoint(RocksDb& database);
  Savepoint(const Savepoint&) = delete;
  Savepoint& operator=(const Savepoint&) = delete;
  ~Savepoint();

  // The changes stay.
  void keep() { is_kept_ = true; }

 private:
  detail::RocksSession& session_;
  bool is_kept_ = false;
};

// Reads one commit.
class RocksDb::View final : public DatabaseView, public RocksDbReads {
 public:
  // Made by RocksDb::view().
  explicit View(std::unique_ptr<detail::RocksSession> session);
  ~View() override;

  // For the ReadOptions of calls to handle().
  [[nodiscard]] const ::rocksdb::Snapshot* snapshot() const;

  [[nodiscard]] absl::StatusOr<Payload> row(std::uint64_t key) override;
  [[nodiscard]] absl::StatusOr<bool> next_piece(Bytes& out) override;
  [[nodiscard]] absl::StatusOr<std::uint64_t> digest() override;
  [[nodiscard]] absl::Status trouble() const override;

 private:
  [[nodiscard]] detail::RocksSession& session() const override;

  std::unique_ptr<detail::RocksSession> session_;
  std::unique_ptr<detail::RocksPieceSender> sender_;
};

// A database in the directory `path`, for a node to open. Nothing else may be in that directory.
//
// The data is in `path`/synod-N, and N rises whenever the database is replaced. Whenever a table in
// memory is full, one commit waits for a sync, so that a power cut cannot take commits from the
// middle.
[[nodiscard]] std::unique_ptr<RocksDb> rocksdb(std::string path, RocksDbOptions options = {});

}  // namespace synod
