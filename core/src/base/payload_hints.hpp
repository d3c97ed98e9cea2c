// Hints for those who read or free many payloads.
#pragma once

#include <bit>
#include <cstdint>

#include <synod/bytes.hpp>
#include <synod/detail/cache/prefetch.hpp>

namespace synod {

// The processor finds the rest of a long payload by itself. A fixed length needs no loop.
inline void prefetch_start(const Payload& payload) {
  const auto first = std::bit_cast<std::uintptr_t>(payload.bytes().data());
  for (std::size_t line = 0; line < 5; ++line)
    prefetch_line(first + line * AddressRange::kLineBytes);
}

// Payload::copy_of() keeps its counts just before the bytes. For other payloads this does no harm.
inline void prefetch_counts(const Payload& payload) {
  constexpr std::uintptr_t kHeadBytes = 32;
  const auto first = std::bit_cast<std::uintptr_t>(payload.bytes().data());
  if (first == 0) return;
  prefetch_line(first - kHeadBytes);
  prefetch_line(first - 1);
}

}  // namespace synod
