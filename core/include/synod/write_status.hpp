// File: write_status.hpp
//
// How the records of a journal reach the disk. docs/how-to/disks.md explains the paths.
#pragma once

#include <cstdint>
#include <string_view>

#include <synod/detail/printing.hpp>

namespace synod {

// The later paths are the faster ones.
enum class WritePath : std::uint8_t {
  kUnknown,   // The storage is no journal, or its file system does not tell.
  kBuffered,  // A thread writes to the page cache, and syncs.
  kDirect,    // A thread writes with O_DIRECT and RWF_DSYNC.
  kIoUring,   // The node submits such writes through io_uring.
};

// As the status of a node names it.
[[nodiscard]] constexpr std::string_view to_string(WritePath path) {
  switch (path) {
    case WritePath::kBuffered:
      return "buffered";
    case WritePath::kDirect:
      return "direct";
    case WritePath::kIoUring:
      return "io_uring";
    case WritePath::kUnknown:
      break;
  }
  return "unknown";
}

struct WriteStatus {
  WritePath path = WritePath::kUnknown;  // Of the next batch.
  std::uint32_t sector_bytes = 0;  // Each batch fills whole sectors of this size; 0 if it does not.
  std::uint64_t bytes = 0;         // Of all writes to all files so far; 0 if nobody counts them.
  SYNOD_PRINTED(path, sector_bytes, bytes);
};

SYNOD_PRINTS_AS(WritePath, to_string);

}  // namespace synod
