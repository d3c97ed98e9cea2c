// How a leader brings old data to kOldestLiveFormat (ADR 45).
//
// It asks no member first, because every program that talks to this one supports that format.
#pragma once

#include <synod/version.hpp>

#include "protocol/proposer/proposer_role.hpp"

namespace synod::protocol {

// A simulation makes old data with a program that lacks the format itself.
[[nodiscard]] inline bool needs_live_format(const Shared& shared, const Learner& learner) {
  return learner.version().format < kOldestLiveFormat &&
         shared.versions.newest.format >= kOldestLiveFormat;
}

// Puts the upgrade before all appends that wait, unless it is under way. Returns the last round
// that the leader may propose. Requires: it leads, and needs_live_format().
[[nodiscard]] RoundNum raise_to_live_format(ProposerRole& proposer, const Learner& learner);

}  // namespace synod::protocol
