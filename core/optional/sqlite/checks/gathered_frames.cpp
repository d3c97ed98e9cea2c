#include "sqlite/checks/gathered_frames.hpp"

#include "sqlite/checks/page_trailer.hpp"

namespace synod::detail {

int GatheredFrames::write(sqlite3_file* log, std::span<const std::byte> bytes,
                          std::int64_t offset) {
  constexpr std::size_t kBytesMax = 96 << 10;  // SQLite writes less than 128 KiB at once.
  // Only the header of a commit has the size of the database.
  if (std::ssize(bytes) == kFrameHeaderBytes) is_gathering_ = big_endian(bytes.subspan(4, 4)) == 0;
  if (!is_gathering_ || offset != end() || bytes_.size() + bytes.size() > kBytesMax) {
    if (const int code = flush(log); code != SQLITE_OK) return code;
    offset_ = offset;
  }
  if (!is_gathering_) return log->pMethods->xWrite(log, bytes.data(), int(bytes.size()), offset);
  bytes_.append_range(bytes);
  return SQLITE_OK;
}

int GatheredFrames::flush(sqlite3_file* log) {
  if (bytes_.empty()) return SQLITE_OK;
  const int code = log->pMethods->xWrite(log, bytes_.data(), int(bytes_.size()), offset_);
  if (code == SQLITE_OK) bytes_.clear();
  return code;
}

}  // namespace synod::detail
