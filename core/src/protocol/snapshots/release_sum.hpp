// What a database says about its last entries, beyond their ids (docs/formats/database.md).
#pragma once

#include <cstdint>

#include <synod/entry.hpp>
#include <synod/hash.hpp>

namespace synod::protocol {

inline constexpr std::uint8_t kReleaseSumFormat = 9;

// The digest of the log covers only ids, but two attempts at one entry can differ in
// Entry::released_below, and in their tags if two programs took them. This sum tells which attempts
// were chosen in the rounds above `after`.
struct ReleaseSum {
  RoundNum after;
  std::uint64_t sum = 0;

  void add(RoundNum round, const Entry& entry) {
    if (round > after) sum += mix(mix(mix(round.value()) ^ entry.released_below) ^ entry.tag);
  }
  friend bool operator==(const ReleaseSum&, const ReleaseSum&) = default;
};

}  // namespace synod::protocol
