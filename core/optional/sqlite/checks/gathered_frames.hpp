// Joins the writes to a write-ahead log: SQLite makes two for each page.
#pragma once

#include <sqlite3.h>

#include <cstdint>
#include <span>

#include <synod/bytes.hpp>

namespace synod::detail {

// Invariant: it holds only frames that no commit covers. The header of a commit's frame flushes
// them, and until the next other header all writes pass. No other connection reads such frames, so
// they may end with this object. The calls return SQLite's codes, and an error loses no bytes.
class GatheredFrames {
 public:
  [[nodiscard]] int write(sqlite3_file* log, std::span<const std::byte> bytes, std::int64_t offset);
  [[nodiscard]] int flush(sqlite3_file* log);
  void discard() {
    bytes_.clear();
    is_gathering_ = false;
  }
  [[nodiscard]] bool has_any_of(std::int64_t offset, std::int64_t size) const {
    return !bytes_.empty() && offset < end() && offset + size > offset_;
  }

 private:
  [[nodiscard]] std::int64_t end() const { return offset_ + std::ssize(bytes_); }

  std::int64_t offset_ = 0;
  Bytes bytes_;
  bool is_gathering_ = false;
};

}  // namespace synod::detail
