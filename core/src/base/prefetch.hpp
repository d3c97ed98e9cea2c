// Asks the processor to fetch memory that a loop over a batch will need soon. These requests are
// only hints, so an address need not be valid.
#pragma once

#include <bit>
#include <cstddef>
#include <cstdint>

namespace synod {

inline constexpr std::size_t kCacheLineBytes = 64;

// g++ removes a loop or a function that only prefetches, unless it also has a volatile statement.
inline void prefetch_line(std::uintptr_t address) {
  __builtin_prefetch(std::bit_cast<const void*>(address));
  asm volatile("");
}

// The same for a line that will be written. g++ would use this instruction only with a flag, but
// processors that lack it ignore it.
inline void prefetch_line_to_write(std::uintptr_t address) {
#ifdef __x86_64__
  asm volatile("prefetchw (%0)" : : "r"(address));
#else
  __builtin_prefetch(std::bit_cast<const void*>(address), 1);
  asm volatile("");
#endif
}

inline void prefetch_bytes(const void* first, std::size_t bytes) {
  const auto begin = std::bit_cast<std::uintptr_t>(first);
  for (std::uintptr_t at = begin - begin % kCacheLineBytes; at < begin + bytes;
       at += kCacheLineBytes)
    prefetch_line(at);
}

}  // namespace synod
