// The memory that the turns of a replica reach.
#include <synod/detail/cache/footprint.hpp>

#include "protocol/replica/replica_implementation.hpp"

namespace synod::protocol {

void Replica::list_memory(Footprint& footprint, FootprintScope scope) const {
  if (scope != FootprintScope::kRecent) footprint.add_from_to(recorder_, implementation_);
  implementation_->list_memory(footprint, scope);
}

void Replica::list_lasting_memory(Footprint& footprint) const {
  footprint.add(*this, *implementation_);
}

void Replica::Implementation::list_memory(Footprint& footprint, FootprintScope scope) const {
  const bool leads = proposer_.leads();
  shared_.list_memory(footprint, scope);
  learner_.list_memory(footprint, scope);
  acceptor_.list_memory(footprint, scope);
  proposer_.list_memory(footprint, scope);
  if (scope == FootprintScope::kRecent) return;

  // Every input reaches these.
  footprint.add(cluster_id_, leadership_, violations_, voids_, participant_);
  footprint.add_from_to(calm_, failure_);
  rest_.list_memory(footprint);
  reads_.list_memory(footprint);
  founding_.list_memory(footprint);
  snapshots_.list_memory(footprint, scope);
  // A follower's vote is only the end of its write.
  const bool has_message = scope == FootprintScope::kTurn || leads;
  electorates_.list_memory(footprint, has_message);
  peers_.list_memory(footprint, has_message);
  if (!has_message) return;

  footprint.add(readmission_);
  footprint.add_start(doubts_);
  footprint.add_from_to(sources_, settle_requests_);
  sources_.list_memory(footprint);
  alarm_.list_memory(footprint, leads);
  if (scope == FootprintScope::kVote) return;

  // And settle() reaches these.
  footprint.add(recency_, timekeeper_, fetcher_, strangers_, window_, commits_, repair_, witness_);
  footprint.add_start(skip_command_, 5);
  if (leads) footprint.add(lease_, losses_, survey_);
}

}  // namespace synod::protocol
