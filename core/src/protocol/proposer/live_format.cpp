#include "protocol/proposer/live_format.hpp"

namespace synod::protocol {

// The leader proposes one round at a time, because a later round can be chosen without an earlier
// one. An append behind a lost upgrade would take effect under the old rules.
RoundNum raise_to_live_format(ProposerRole& proposer, const Learner& learner) {
  const auto is_upgrade = [](const Entry& entry) { return entry.is_upgrade(); };
  if (!has_entry(proposer.waiting(), &proposer.leading()->proposals(), is_upgrade))
    proposer.waiting().enqueue_built_in(upgrade_to({kOldestLiveFormat, learner.version().state}));
  return learner.applied().next();
}

}  // namespace synod::protocol
