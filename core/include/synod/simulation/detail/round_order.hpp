// File: round_order.hpp
//
// Checks that the log respects real time: no operation precedes one that had returned when it
// began.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include <synod/simulation/linearizability.hpp>
#include <synod/types.hpp>

namespace synod::simulation {

// An operation's log position: it took effect in `round`, or read the state after `round`.
struct RoundPlace {
  RoundNum round = RoundNum();
  bool reads = false;
  // As in Operation.
  std::uint64_t invoked = 0;
  std::uint64_t returned = std::numeric_limits<std::uint64_t>::max();
};

// Why the log order is not a linearization: `first` follows `second` although it returned before
// `second` was invoked, or both wrote in one round.
struct RoundOrderFault {
  enum class Kind : std::uint8_t { kTwoInOneRound, kAgainstTime };
  Kind kind = Kind::kAgainstTime;
  std::size_t first = 0;
  std::size_t second = 0;
};

[[nodiscard]] std::optional<RoundOrderFault> find_disorder(const std::vector<RoundPlace>& places);

}  // namespace synod::simulation
