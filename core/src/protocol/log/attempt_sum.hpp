// What a state on disk says about its entries, beyond their ids (docs/formats/snapshot.md).
#pragma once

#include <cstdint>

#include <synod/entry.hpp>
#include <synod/hash.hpp>

namespace synod::protocol {

inline constexpr std::uint8_t kAttemptSumFormat = 9;

// The digest of the log covers only ids, but two attempts at one entry can differ in
// Entry::released_below, and in tag and payload if two programs made them. The sum of these prints
// tells which attempts were chosen. `format` is the cluster's after the round.
[[nodiscard]] inline std::uint64_t print_of_attempt(RoundNum round, const Entry& entry,
                                                    std::uint8_t format) {
  if (format < kAttemptSumFormat) return 0;
  const std::uint64_t payload = synod::fingerprint(entry.payload.bytes());
  return mix(mix(mix(round.value() ^ payload) ^ entry.released_below) ^ entry.tag);
}

}  // namespace synod::protocol
