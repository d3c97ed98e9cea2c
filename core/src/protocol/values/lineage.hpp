// The incarnations of one journal share their upper half (ADR 48).
#pragma once

#include <cstdint>

#include <synod/hash.hpp>
#include <synod/types.hpp>

namespace synod::protocol {

inline constexpr std::uint64_t kLineageBits = ~std::uint64_t{0} << 32;

// The same for all incarnations of one journal. One without an upper half has no relatives.
[[nodiscard]] inline Incarnation lineage_of(Incarnation incarnation) {
  const std::uint64_t upper = incarnation.value() & kLineageBits;
  return upper != 0 ? Incarnation(upper) : incarnation;
}

[[nodiscard]] inline bool is_same_journal(Incarnation one, Incarnation other) {
  return lineage_of(one) == lineage_of(other);
}

// Another incarnation of the same journal.
[[nodiscard]] inline bool is_relative(Incarnation one, Incarnation other) {
  return one != other && is_same_journal(one, other);
}

// The first incarnation of a recovered cluster names the cluster that it replaces: its lower half
// is a hash of that identity. So every node of the new cluster recognises the old one from the
// genesis map, which keeps its format (ADR 32).
[[nodiscard]] inline Incarnation naming_predecessor(Incarnation random, ClusterId predecessor) {
  const std::uint64_t upper = random.value() & kLineageBits;
  return Incarnation(upper | (mix(upper ^ mix(predecessor.value())) & ~kLineageBits) | 1);
}

}  // namespace synod::protocol
