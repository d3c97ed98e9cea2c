#include "host/posix/sector_size.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>

#include <bit>
#include <fstream>
#include <string>

#include <synod/file_system.hpp>

namespace synod::posix {
namespace {

// Linux tells it since 6.1, for most file systems. 0: there are no direct writes.
std::optional<std::uint32_t> told_sector_bytes([[maybe_unused]] int file) {
#ifdef STATX_DIOALIGN
  struct statx status = {};
  if (::statx(file, "", AT_EMPTY_PATH, STATX_DIOALIGN, &status) == 0 &&
      (status.stx_mask & STATX_DIOALIGN) != 0) {
    return status.stx_dio_mem_align <= FileSystem::kSectorAlignment ? status.stx_dio_offset_align
                                                                    : 0;
  }
#endif
  return std::nullopt;
}

// 0 if there is no such device. A partition has the queue of its disk.
std::uint32_t device_sector_bytes(int file) {
  struct stat status = {};
  if (::fstat(file, &status) != 0) return 0;
  const std::string device = "/sys/dev/block/" + std::to_string(major(status.st_dev)) + ":" +
                             std::to_string(minor(status.st_dev));
  for (const char* const queue : {"/queue", "/../queue"}) {
    std::uint32_t bytes = 0;
    if (std::ifstream(device + queue + "/logical_block_size") >> bytes) return bytes;
  }
  return 0;
}

}  // namespace

std::optional<std::uint32_t> direct_sector_bytes(int file) {
  const std::optional<std::uint32_t> told = told_sector_bytes(file);
  const std::uint32_t bytes = told.has_value() ? *told : device_sector_bytes(file);
  const bool is_usable = std::has_single_bit(bytes) && 512 <= bytes && bytes <= 32u << 10;
  return is_usable ? std::optional(bytes) : std::nullopt;
}

}  // namespace synod::posix
