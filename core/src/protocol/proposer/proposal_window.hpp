// How many rounds may be open at one time: the alpha of Lamport, "Paxos Made Simple", section 3.
#pragma once

#include <algorithm>
#include <cstdint>

#include <synod/state_machine.hpp>

#include "protocol/log/learner.hpp"
#include "protocol/shared/electorates.hpp"
#include "protocol/shared/shared.hpp"

namespace synod::protocol {

class ProposalWindow {
 public:
  ProposalWindow(const Shared& shared, const StateMachine& state, const Electorates& electorates,
                 const Learner& learner)
      : shared_(shared), state_(state), electorates_(electorates), learner_(learner) {}

  // The state's concurrency, clamped to the supported range.
  [[nodiscard]] std::uint64_t concurrency() const {
    return std::clamp<std::uint64_t>(state_.concurrency(), 1, Electorates::kWindowMax);
  }

  // The last round in which a leader may propose. If the window has shrunk, the members are fixed
  // further ahead. The leader stays within the rounds that its own acceptor accepts, because it
  // never repeats a proposal to itself.
  [[nodiscard]] RoundNum last() const {
    const Limits& limits = shared_.options.limits;
    const RoundNum applied = learner_.applied();
    // Chosen entries no longer count in the proposer's bytes, but still wait for a state on disk.
    if (learner_.unapplied_bytes() > limits.window_bytes_max && learner_.settled_to() > applied) {
      return applied;
    }
    // A change binds after the largest recent window. A small one would take minutes to get there.
    const std::uint64_t to_change = electorates_.last_change().previous().above(applied);
    const std::uint64_t window = std::min(
        {std::max(concurrency(), to_change), limits.window_max, limits.accepted_ahead_max});
    return std::min(electorates_.known_to(), applied.plus(window));
  }

 private:
  const Shared& shared_;
  const StateMachine& state_;
  const Electorates& electorates_;
  const Learner& learner_;

  SYNOD_RECORDED();
};

}  // namespace synod::protocol
