// Finds out whether a file can be written past the page cache, and in what units.
#pragma once

#include <cstdint>
#include <optional>

namespace synod::posix {

// The device's logical block size, to which O_DIRECT needs offsets and lengths aligned. Empty if
// the file system has no direct writes, or does not lie on one block device.
[[nodiscard]] std::optional<std::uint32_t> direct_sector_bytes(int file);

}  // namespace synod::posix
