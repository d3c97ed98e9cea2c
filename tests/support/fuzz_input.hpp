// For fuzz targets: turns the fuzzer's bytes into input that passes the checksums.
#pragma once

#include <algorithm>
#include <span>

#include <synod/bytes.hpp>
#include <synod/checksum.hpp>

namespace synod::testing {

// Takes a length of one byte, and at most that many bytes. The length 255 takes all the rest.
inline std::span<const std::byte> take_chunk(ByteReader& in) {
  const std::size_t length = in.u8();
  return in.raw(length == 255 ? in.left() : std::min(length, in.left()));
}

// Lets the input change a few bytes. Most inputs change none.
inline void damage(std::span<std::byte> bytes, ByteReader& in) {
  while (in.u8() >= 0xe0 && !bytes.empty()) {
    const std::size_t low = in.u8();
    const std::size_t at = (low + 256 * std::size_t{in.u8()}) % bytes.size();
    bytes[at] ^= std::byte{in.u8()};
  }
}

// Damages a header that ends in its own checksum, and corrects that checksum. Returns the checksum.
inline std::uint32_t forge(std::span<std::byte> header, ByteReader& in) {
  const std::span<std::byte> summed = header.first(header.size() - sizeof(std::uint32_t));
  damage(summed, in);
  const std::uint32_t sum = crc32c(summed);
  std::memcpy(header.data() + summed.size(), &sum, sizeof(sum));
  return sum;
}

}  // namespace synod::testing
