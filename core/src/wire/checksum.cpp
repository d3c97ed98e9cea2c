#include <synod/checksum.hpp>

#include <isa-l/crc.h>

#include <algorithm>
#include <cstring>

namespace synod {
namespace {

[[gnu::noinline]] std::uint32_t sum_by_library(std::span<const std::byte> bytes,
                                               std::uint32_t before) {
  std::uint32_t sum = ~before;
  constexpr std::size_t kStepMax = 1u << 30;  // The library counts in an int.
  while (!bytes.empty()) {
    const std::size_t step = std::min(bytes.size(), kStepMax);
    // The library does not write to the buffer, although its interface does not say so.
    auto* start = reinterpret_cast<unsigned char*>(const_cast<std::byte*>(bytes.data()));
    sum = crc32_iscsi(start, static_cast<int>(step), sum);
    bytes = bytes.subspan(step);
  }
  return ~sum;
}

#ifdef __x86_64__
// ISA-L uses the wide vector registers, and version 2.30 leaves them dirty. That stalls the next
// SSE instruction.
[[gnu::target("avx"), gnu::noinline]] std::uint32_t long_sum_on_x86(
    std::span<const std::byte> bytes, std::uint32_t before) {
  const std::uint32_t sum = sum_by_library(bytes, before);
  __builtin_ia32_vzeroupper();
  return sum;
}

// For a short input, that stall takes longer than the processor's own instruction.
[[gnu::target("avx")]] std::uint32_t sum_on_x86(std::span<const std::byte> bytes,
                                                std::uint32_t before) {
  if (bytes.size() > 4096) return long_sum_on_x86(bytes, before);
  const std::byte* at = bytes.data();
  std::uint64_t wide = ~before;
#pragma GCC unroll 4
  for (std::size_t words = bytes.size() / sizeof(wide); words > 0; --words, at += sizeof(wide)) {
    std::uint64_t word = 0;
    std::memcpy(&word, at, sizeof(word));
    wide = __builtin_ia32_crc32di(wide, word);
  }
  auto sum = static_cast<std::uint32_t>(wide);
  if ((bytes.size() & sizeof(sum)) != 0) {
    std::uint32_t half = 0;
    std::memcpy(&half, at, sizeof(half));
    sum = __builtin_ia32_crc32si(sum, half);
  }
  for (const std::byte byte : bytes.last(bytes.size() % sizeof(sum)))
    sum = __builtin_ia32_crc32qi(sum, static_cast<std::uint8_t>(byte));
  return ~sum;
}
#endif

}  // namespace

std::uint32_t crc32c(std::span<const std::byte> bytes, std::uint32_t before) {
#ifdef __x86_64__
  if (__builtin_cpu_supports("avx")) return sum_on_x86(bytes, before);
#endif
  return sum_by_library(bytes, before);
}

}  // namespace synod
