// File: outcome_hash.hpp
//
// What the nodes compare of a typed outcome (ADR 73). Not for applications.
#pragma once

#include <cstdint>
#include <type_traits>

#include <synod/bytes.hpp>
#include <synod/hash.hpp>
#include <synod/state.hpp>
#include <synod/state_machine.hpp>

namespace synod::adapter {

// Empty. It is the thread's, so that an entry costs no allocation and a group no memory.
[[nodiscard]] Bytes& buffer_for_outcome();
// As hash_of_outcome(). It frees a buffer that has grown large.
[[nodiscard]] std::uint64_t hash_buffered_outcome(Bytes& buffer);

// 0 if the outcome says nothing, or cannot be saved. Added fields count from their `version` on.
template <class S>
[[nodiscard]] std::uint64_t hash_of_typed([[maybe_unused]] const OutcomeValue<S>& outcome,
                                          [[maybe_unused]] StateVersion version) {
  using Outcome = OutcomeValue<S>;
  if constexpr (HasDigest<Outcome>) {
    try {
      return outcome.digest();
    } catch (...) {
      return 0;
    }
  } else if constexpr (std::is_integral_v<Outcome>) {
    return mix(static_cast<std::uint64_t>(outcome) + 1);
  } else if constexpr (KeepsOutcomes<S> && !std::is_empty_v<Outcome>) {
    Bytes& buffer = buffer_for_outcome();
    return encode_value(outcome, buffer, version) ? hash_buffered_outcome(buffer) : 0;
  } else {
    return 0;
  }
}

}  // namespace synod::adapter
