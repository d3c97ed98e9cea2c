#include "sqlite/checks/temporary_file.hpp"

#include <sqlite3.h>

#include <utility>

namespace synod::detail {
namespace {

thread_local TemporaryFileLimit* innermost_file_limit = nullptr;

}  // namespace

TemporaryFileLimit::TemporaryFileLimit(std::uint64_t bytes_max)
    : bytes_max_(bytes_max), outer_(std::exchange(innermost_file_limit, this)) {}

TemporaryFileLimit::~TemporaryFileLimit() { innermost_file_limit = outer_; }

bool TemporaryFileLimit::admits(std::uint64_t bytes) {
  TemporaryFileLimit* const limit = innermost_file_limit;
  if (limit == nullptr || limit->bytes_max_ == 0 || bytes <= limit->bytes_max_) return true;
  limit->has_refused_ = true;
  return false;
}

TemporaryFileSize::TemporaryFileSize(int open_flags) {
  if ((open_flags & SQLITE_OPEN_TEMP_JOURNAL) != 0) kind_ = Kind::kSort;
  if ((open_flags & SQLITE_OPEN_TRANSIENT_DB) != 0) kind_ = Kind::kTable;
}

std::uint64_t TemporaryFileSize::count_write(std::span<const std::byte> bytes,
                                             std::uint64_t offset) {
  if (kind_ == Kind::kUncounted) return 0;
  if (kind_ == Kind::kTable) return offset + bytes.size();
  row_bytes_ += bytes.size();
  // A length has seven bits in each byte, and the highest bit says that another byte follows.
  while (length_offset_ >= offset && length_offset_ < offset + bytes.size()) {
    const auto byte = std::to_integer<std::uint32_t>(bytes[length_offset_++ - offset]);
    --row_bytes_;
    length_ = std::uint32_t(length_ << 7) | (byte & 0x7f);
    if (byte < 0x80) length_offset_ += std::exchange(length_, 0);
  }
  return row_bytes_;
}

void TemporaryFileSize::count_read() {
  if (kind_ == Kind::kSort) kind_ = Kind::kUncounted;
}

}  // namespace synod::detail
