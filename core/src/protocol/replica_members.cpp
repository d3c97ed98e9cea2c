// How members come and go: admission, changes that the state wants, removal.
#include <algorithm>
#include <utility>

#include <synod/probe.hpp>

#include "base/mutants.hpp"
#include "protocol/replica_implementation.hpp"

namespace synod::protocol {

// A memory is replaced only if a quorum without it lives. Otherwise the proposal would wait for the
// memory that it replaces, as when a node runs with an old directory for a moment.
void Replica::Implementation::admit_others() {
  if (!may_vote()) return;
  if (leader().is_another()) readmission_.vouch(leader().via);
  while (const auto due = readmission_.due()) {
    if (!proposer_.leads()) break;
    // A leader chooses the admission without another phase 1.
    const Timestamp since = due->proved_at.after(-shared_.options.retransmit_after);
    const bool lives = peers_.heard_quorums(since, true, due->memory.node);
    if (!lives && !SYNOD_MUTANT("admits-without-quorum")) {
      greeter_.ask_for_signs_of_life();
      break;
    }
    readmission_.proposed(due->memory);
    proposer_.enqueue_built_in(EntryKind::kReadmit, encode(due->memory));
  }
}

void Replica::Implementation::change_members() {
  if (const auto change = reconfiguration_.due(proposer_.leads())) {
    proposer_.enqueue_built_in(EntryKind::kMembers, encode(*change));
  }
}

}  // namespace synod::protocol
