// File: checksum.hpp
//
// CRC-32C (Castagnoli), as in iSCSI: the checksum of frames and of the journal. It detects every
// error burst of up to 32 bits. It does not protect against an attacker.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

namespace synod {

// Returns the checksum of `bytes`. To extend a checksum, pass it as `before`.
[[nodiscard]] std::uint32_t crc32c(std::span<const std::byte> bytes, std::uint32_t before = 0);

}  // namespace synod
