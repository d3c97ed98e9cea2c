// How members come and go: admission, changes that the state wants, removal.
#include <algorithm>
#include <utility>

#include <synod/probe.hpp>

#include "base/add_once.hpp"
#include "base/mutants.hpp"
#include "protocol/replica_implementation.hpp"

namespace synod {

// Calls the nodes that get no beats: those that the state wants, and those in this node's own list.
// A node that has left, or is not a member yet, may start with an empty directory and an old list:
// it must hear of this cluster before it founds another one (H26).
void Replica::Implementation::greet() {
  if (shared_.now < greet_at_ || electorates_.newest() == nullptr) return;
  const Duration idle = shared_.options.idle_interval;
  greet_at_ = shared_.now.after(idle);
  std::vector<NodeId> nodes = electorates_.missing();
  if (may_vote()) {
    for (const NodeId peer : shared_.options.peers) add_once(nodes, peer);
    for (const Member& founder : shared_.options.founders.members) add_once(nodes, founder.id);
  }
  std::erase(nodes, shared_.options.id);
  std::erase_if(nodes, [&](NodeId id) {
    return electorates_.has_member(id) || peers_.has_heard(id, shared_.now.after(-idle / 2));
  });
  shared_.outbox.call(std::move(nodes));
}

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
      ask_for_signs_of_life(NodeId(0));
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

}  // namespace synod
