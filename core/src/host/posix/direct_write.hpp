// Writes to a file that is open with O_DIRECT.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

namespace synod::posix {

// Whether this errno of a direct write says that a simpler way of writing may work.
[[nodiscard]] bool is_refusal(int code);

// Writes and syncs the bytes. Returns errno, or 0.
[[nodiscard]] int write_directly(int file, std::uint64_t offset, std::span<const std::byte> bytes);

}  // namespace synod::posix
