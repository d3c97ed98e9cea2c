// File: hash.hpp
//
// Fast fingerprints that are the same on every machine. They are not cryptographic.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include <synod/detail/recorded.hpp>
#include <synod/types.hpp>

namespace synod {

// Spreads the bits of `value` (the finaliser of SplitMix64, Steele, Lea and Flood 2014).
[[nodiscard]] constexpr std::uint64_t mix(std::uint64_t value) {
  value = (value ^ (value >> 30)) * 0xbf58476d1ce4e5b9ull;
  value = (value ^ (value >> 27)) * 0x94d049bb133111ebull;
  return value ^ (value >> 31);
}

[[nodiscard]] constexpr std::uint64_t hash_of(const EntryId& id) {
  return mix(id.origin.round.value() + id.origin.key + 0x9e3779b97f4a7c15ull * (id.number + 1));
}

[[nodiscard]] std::uint64_t fingerprint(std::span<const std::byte> bytes);

// Fingerprints a stream of bytes. The result does not depend on how the caller splits it.
class RunningFingerprint {
 public:
  void add(std::span<const std::byte> bytes);
  [[nodiscard]] std::uint64_t value() const { return mix(blocks_ ^ fingerprint(rest_)); }

 private:
  std::uint64_t blocks_ = 0;     // The value after the last whole block.
  std::vector<std::byte> rest_;  // The bytes since then.

  SYNOD_RECORDED(blocks_, rest_);
};

}  // namespace synod
