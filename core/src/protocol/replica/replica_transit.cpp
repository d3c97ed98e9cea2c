// Large messages that are on their way (ADR 50). Reports only postpone repeats and time-outs.
#include "protocol/replica/replica_implementation.hpp"

namespace synod::protocol {

void Replica::Implementation::on(const Transit& transit) {
  peers_.on(transit);
  proposer_.on(transit);
  if (transit.cargo == Cargo::kProposal || transit.cargo == Cargo::kNote) fetcher_.link_is_busy();
  if (!transit.is_incoming) {
    if (transit.cargo == Cargo::kPromise) promises_.is_leaving();
    return;
  }
  if (transit.cargo == Cargo::kPromise) election_.promise_arrives(transit.node);
  if (transit.cargo == Cargo::kFetched && fetcher_.answer_arrives(transit.node)) backlog_.shrinks();
  // If later rounds are settled here, the missing ones are not among those that arrive.
  const bool is_kept =
      transit.cargo == Cargo::kCommit || (transit.cargo == Cargo::kProposal && may_vote());
  if (is_kept && !learner_.has_pending()) fetcher_.entries_arrive(learner_.applied());
}

}  // namespace synod::protocol
