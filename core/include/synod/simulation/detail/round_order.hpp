// File: round_order.hpp
//
// Linearizability in linear time, for answers that tell their round: the log itself is the order.
// Two things make it a linearization: replaying the operations by round gives each client the
// answer that it had, and no operation stands before one that had returned when it was invoked.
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
// `second` was invoked, or both wrote in one round, or `first` got a wrong answer.
struct RoundOrderFault {
  enum class Kind : std::uint8_t { kTwoInOneRound, kAgainstTime, kWrongAnswer };
  Kind kind = Kind::kAgainstTime;
  std::size_t first = 0;
  std::size_t second = 0;
};

// The indices of `places` by ascending round. Within a round, reads follow the write.
[[nodiscard]] std::vector<std::size_t> in_round_order(const std::vector<RoundPlace>& places);
// Finds the faults that need no model: kTwoInOneRound and kAgainstTime.
[[nodiscard]] std::optional<RoundOrderFault> find_disorder(const std::vector<RoundPlace>& places);

// `places[i]` is the position of `history[i]`. Omit operations that had no effect. Include those
// that took effect but never returned, because other clients saw them.
template <SequentialModel M>
[[nodiscard]] std::optional<RoundOrderFault> check_round_order(
    const M& model, const HistoryOf<M>& history, const std::vector<RoundPlace>& places) {
  if (const std::optional<RoundOrderFault> disorder = find_disorder(places)) return disorder;
  std::vector<typename M::State> states = {model.initial()};
  for (const std::size_t index : in_round_order(places)) {
    std::vector<typename M::State> next;
    for (const typename M::State& state : states) {
      for (auto& each : successors(model, state, history[index].input, history[index].output)) {
        if (std::find(next.begin(), next.end(), each) == next.end()) next.push_back(each);
      }
    }
    if (next.empty()) {
      return RoundOrderFault{RoundOrderFault::Kind::kWrongAnswer, index, index};
    }
    states = std::move(next);
  }
  return std::nullopt;
}

}  // namespace synod::simulation
