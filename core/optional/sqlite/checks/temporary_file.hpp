// File: temporary_file.hpp
//
// The limit on the files in which SQLite sorts, and keeps the tables and indexes of one statement.
// All nodes must refuse the same statements, so a file's size is counted in a way that does not
// depend on a node's cache.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

namespace synod::detail {

// SQLite keeps at most this of a sort in memory, or a single row, however large the cache is.
inline constexpr std::uint64_t kSortMemoryMax = 512 << 20;

// While it lives, it limits each temporary file that this thread writes. It hides an outer one.
class TemporaryFileLimit {
 public:
  // 0: no limit.
  explicit TemporaryFileLimit(std::uint64_t bytes_max);
  TemporaryFileLimit(const TemporaryFileLimit&) = delete;
  TemporaryFileLimit& operator=(const TemporaryFileLimit&) = delete;
  ~TemporaryFileLimit();

  // Whether the limit of this thread, if it has one, allows a file of this size.
  [[nodiscard]] static bool admits(std::uint64_t bytes);
  [[nodiscard]] bool has_refused() const { return has_refused_; }

 private:
  std::uint64_t bytes_max_;
  TemporaryFileLimit* outer_;
  bool has_refused_ = false;
};

// What counts of one file.
//
// A sort writes all its rows, in runs of the cache's size, before it reads any. Each run begins
// with its length. So the bytes before the first read, without those lengths, are the same for all
// caches. The file for merging the runs is read after one run at most, and so never counts more.
//
// A statement's table or index has a cache of a fixed size, so its file simply counts as it is.
class TemporaryFileSize {
 public:
  // `open_flags` are those of SQLite's xOpen. Files of other kinds do not count.
  explicit TemporaryFileSize(int open_flags = 0);

  // Returns the size after this write, or 0 if the write does not count.
  [[nodiscard]] std::uint64_t count_write(std::span<const std::byte> bytes, std::uint64_t offset);
  void count_read();

 private:
  enum class Kind : std::uint8_t { kUncounted, kSort, kTable };

  Kind kind_ = Kind::kUncounted;
  // These three are of a sort.
  std::uint64_t row_bytes_ = 0;
  std::uint64_t length_offset_ = 0;  // Of the next byte that belongs to the length of a run.
  std::uint64_t length_ = 0;         // As far as its bytes have been written.
};

}  // namespace synod::detail
