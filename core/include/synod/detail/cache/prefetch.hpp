// File: prefetch.hpp
//
// Asks the processor to fetch memory that will be needed soon. Not for applications. Apart from
// load_line(), these requests are only hints, so an address need not be valid. Another thread may
// be writing there.
#pragma once

#include <algorithm>
#include <bit>
#include <cstddef>
#include <cstdint>

namespace synod {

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

// A processor drops hints when it has too many, but never a load. The value goes unused, and C++
// sees no access, so another thread may be writing there. Requires: the line's page is readable.
inline void load_line(std::uintptr_t address) {
#ifdef __x86_64__
  asm volatile("cmpb $0, (%0)" : : "r"(address) : "cc");
#else
  prefetch_line(address);  // With tagged memory, a load beside an object would fault.
#endif
}

#ifdef __x86_64__
inline constexpr bool kLoadsLines = true;
#else
inline constexpr bool kLoadsLines = false;  // load_line() only hints.
#endif

// Addresses that need not be valid.
struct AddressRange {
  static constexpr std::size_t kLineBytes = 64;  // Of the processor's cache.
  // Where std::make_shared() puts its counts: just before the object.
  static constexpr std::size_t kCountsBytes = 2 * sizeof(void*);

  [[nodiscard]] static AddressRange of(const void* first, std::size_t bytes) {
    const auto begin = std::bit_cast<std::uintptr_t>(first);
    return {begin, first != nullptr ? begin + bytes : 0};
  }
  // Two members of one object, and those between them.
  template <class First, class Last>
  [[nodiscard]] static AddressRange from_to(const First& first, const Last& last) {
    return {std::bit_cast<std::uintptr_t>(&first), std::bit_cast<std::uintptr_t>(&last + 1)};
  }

  [[nodiscard]] AddressRange first(std::size_t bytes_max) const {
    return {begin, std::min(end, begin + bytes_max)};
  }
  [[nodiscard]] AddressRange and_before(std::size_t bytes) const {
    return {begin - std::min(begin, bytes), end};
  }
  [[nodiscard]] AddressRange with_counts() const { return and_before(kCountsBytes); }
  void prefetch() const {
    for (std::uintptr_t at = begin - begin % kLineBytes; at < end; at += kLineBytes)
      prefetch_line(at);
  }

  std::uintptr_t begin = 0;
  std::uintptr_t end = 0;
};

inline void prefetch_bytes(const void* first, std::size_t bytes) {
  AddressRange::of(first, bytes).prefetch();
}
template <class Object>
void prefetch_object(const Object* object) {
  prefetch_bytes(object, sizeof(Object));  // NOLINT(bugprone-sizeof-expression): any type.
}

}  // namespace synod
