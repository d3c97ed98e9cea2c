// The earliest of several moments.
#pragma once

#include <concepts>

#include <synod/types.hpp>

namespace synod {

// For what every turn computes: std::min() of a list would first store all of them in memory.
[[nodiscard]] constexpr Timestamp earliest_of(Timestamp first,
                                              std::same_as<Timestamp> auto... others) {
  ((first = others < first ? others : first), ...);
  return first;
}

}  // namespace synod
