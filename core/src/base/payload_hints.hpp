// A hint for those who free many payloads.
#pragma once

#include <cstdint>

#include <synod/bytes.hpp>

namespace synod {

// Payload::copy_of() keeps its counts just before the bytes. For other payloads this does no harm.
inline void prefetch_counts(const Payload& payload) {
  constexpr std::uintptr_t kCountsBytes = 32;
  const auto first = reinterpret_cast<std::uintptr_t>(payload.bytes().data());
  if (first == 0) return;
  // NOLINTBEGIN(performance-no-int-to-ptr): these addresses may lie outside of any object.
  __builtin_prefetch(reinterpret_cast<const void*>(first - kCountsBytes), 1);
  __builtin_prefetch(reinterpret_cast<const void*>(first - 1), 1);
  // NOLINTEND(performance-no-int-to-ptr)
}

}  // namespace synod
