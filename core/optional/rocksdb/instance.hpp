// File: instance.hpp
//
// One open RocksDB, in one directory.
#pragma once

#include <atomic>
#include <cstdint>
#include <deque>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <rocksdb/db.h>
#include <rocksdb/utilities/write_batch_with_index.h>

#include <absl/status/status.h>

#include <synod/bytes.hpp>

#include "database/damage.hpp"

namespace synod::detail {

[[nodiscard]] absl::Status status_of_rocks(const ::rocksdb::Status& status,
                                           const std::string& path);
[[nodiscard]] inline std::string_view text_of_slice(const ::rocksdb::Slice& slice) {
  return {slice.data(), slice.size()};
}

// The data is in the default column family, and the rows are in `synod_head`, under keys of eight
// big-endian bytes. One thread writes; any may read. Errors throw database::Failure.
class RocksInstance {
 public:
  enum class Mode : std::uint8_t { kCreate, kOpen };

  RocksInstance(std::string path, const ::rocksdb::Options& options, bool is_simulated, Mode mode);
  RocksInstance(const RocksInstance&) = delete;
  RocksInstance& operator=(const RocksInstance&) = delete;
  ~RocksInstance();

  [[nodiscard]] ::rocksdb::DB& handle() const { return *handle_; }
  [[nodiscard]] ::rocksdb::ColumnFamilyHandle* values() const { return families_[0]; }
  [[nodiscard]] ::rocksdb::ColumnFamilyHandle* head() const { return families_[1]; }
  [[nodiscard]] const std::string& path() const { return path_; }
  [[nodiscard]] bool is_simulated() const { return is_simulated_; }
  // These two also note damage.
  [[nodiscard]] absl::Status judge(const ::rocksdb::Status& status) const;
  void require(const ::rocksdb::Status& status) const;

  // Any thread. Looks whether the directory is still in its place, and returns all that is known.
  [[nodiscard]] absl::Status check_files() const;
  // As Database::scrub(), for one thread at a time.
  [[nodiscard]] std::uint64_t scrub(std::uint64_t bytes);

  void write(::rocksdb::WriteBatchWithIndex& batch);
  // For a database that no view reads yet. Only flush() makes it durable.
  void write_unlogged(::rocksdb::WriteBatch& batch);
  // After a failed write, RocksDB takes no other until this succeeds.
  void resume();
  // Any thread. Unavailable from a failed write until resume().
  void sync() const;
  // Moves all writes into tables, and syncs those.
  void flush();
  // The directory goes with the object, which views may keep for a while.
  void remove_when_closed();

  // All keys that write() has begun to change since a snapshot, sorted. Nothing if too many.
  [[nodiscard]] std::optional<std::vector<std::string>> keys_since(
      const ::rocksdb::Snapshot& snapshot) const;
  // A name beside the directory that no other call gives.
  [[nodiscard]] std::string new_export_path();

 private:
  struct Change {
    std::uint64_t sequence;  // RocksDB's number before the write.
    Bytes keys;
  };

  void require_write(const ::rocksdb::Status& status);
  void remember_keys(::rocksdb::WriteBatchWithIndex& batch);

  const std::string path_;
  const bool is_simulated_;
  const std::size_t change_bytes_max_;
  mutable database::Damage damage_;
  std::optional<database::OpenedFile> identity_;  // Absent in a simulation.
  std::string scrub_from_;                        // A key.
  bool has_scrubbed_all_ = false;
  std::unique_ptr<::rocksdb::Env> environment_;  // Null in a simulation.
  std::unique_ptr<::rocksdb::DB> handle_;
  std::vector<::rocksdb::ColumnFamilyHandle*> families_;
  std::atomic<bool> has_failed_ = false;
  std::atomic<bool> is_obsolete_ = false;
  std::atomic<std::uint64_t> exports_ = 0;

  mutable std::mutex mutex_;
  std::deque<Change> changes_;  // All whose sequence is at least `known_from_`.
  std::uint64_t known_from_ = 0;
  std::size_t change_bytes_ = 0;
};

}  // namespace synod::detail
