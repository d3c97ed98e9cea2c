// File: session.hpp
//
// What a transaction or a view sees of an instance.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include <synod/rocksdb.hpp>

#include "rocksdb/instance.hpp"

namespace synod::detail {

// It remembers its first error, and throws each as database::Failure. One thread uses it at a time.
class RocksSession {
 public:
  enum class Role : std::uint8_t { kWriter, kReader };

  RocksSession(std::shared_ptr<RocksInstance> instance, Role role);
  RocksSession(const RocksSession&) = delete;
  RocksSession& operator=(const RocksSession&) = delete;
  ~RocksSession();

  [[nodiscard]] RocksInstance& instance() const { return *instance_; }
  // Null for a writer, which reads the last commit.
  [[nodiscard]] const ::rocksdb::Snapshot* snapshot() const { return snapshot_; }

  [[nodiscard]] std::optional<std::string> get(std::string_view key);
  // The keys from `first` on that begin with `prefix`.
  void scan(std::string_view first, std::string_view prefix, RocksDbReads::Visit visit);
  [[nodiscard]] std::uint64_t digest();
  [[nodiscard]] Payload row(std::uint64_t key);
  [[nodiscard]] std::vector<HeadRow> rows();

  void begin();
  // Requires a transaction, as do the next three.
  [[nodiscard]] ::rocksdb::WriteBatchWithIndex& batch();
  void write_rows(std::span<const HeadRow> rows);
  void undo_to_savepoint();
  void commit();
  void roll_back();

  bool check(const ::rocksdb::Status& status);
  [[nodiscard]] const absl::Status& trouble() const { return trouble_; }
  // Does nothing if there is trouble already.
  void add_trouble(const absl::Status& status) { trouble_.Update(status); }

 private:
  using Family = ::rocksdb::ColumnFamilyHandle;

  [[nodiscard]] ::rocksdb::ReadOptions read_options() const;
  [[nodiscard]] std::optional<std::string> find(Family* family, std::string_view key);
  [[nodiscard]] std::unique_ptr<::rocksdb::Iterator> iterate(Family* family,
                                                             const ::rocksdb::ReadOptions& options);

  std::shared_ptr<RocksInstance> instance_;
  const ::rocksdb::Snapshot* snapshot_ = nullptr;
  std::optional<::rocksdb::WriteBatchWithIndex> batch_;  // During a transaction.
  std::uint64_t undos_ = 0;                              // Each breaks the batch's iterators.
  absl::Status trouble_;
};

}  // namespace synod::detail
