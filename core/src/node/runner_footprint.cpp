// The memory that the turns of a runner reach.
#include "node/runner.hpp"

namespace synod {

void Runner::list_memory(Footprint& footprint, FootprintScope scope) const {
  if (!active()) return;
  storage_work_.list_memory(footprint, scope);
  replica_->list_memory(footprint, scope);
  if (scope != FootprintScope::kVote && replica_->leader().is_self())
    appends_.list_memory(footprint, scope);
  if (scope == FootprintScope::kRecent) return;
  const ReplicaOptions& options = options_.replica;
  footprint.add_start(*this);
  footprint.add_from_to(observer_, stats_.records_written);
  footprint.add(options.quorum_timeout, options.rests, options.limits.unwritten_bytes_max);
  footprint.add_from_to(options_.watched, store_);
  footprint.add_from_to(phase_, replica_);
  footprint.add_from_to(stop_wanted_, hooks_due_);
  footprint.add_from_to(leaving_, inputs_);
  footprint.add_from_to(silences_, shared_);
  communicator_.list_memory(footprint);
  storage_.list_memory(footprint);
  if (scope == FootprintScope::kVote) return footprint.add(stats_.write_times);
  footprint.add(options.incarnation, hooks_, output_, applied_, *voter_);
  footprint.add_from_to(past_, surroundings_);
  hooks_.list_memory(footprint);
  state_.list_memory(footprint);
}

// A runner never replaces its replica.
void Runner::list_lasting_memory(Footprint& footprint) const {
  footprint.add(*this, state_, storage_, communicator_);
  hooks_.list_lasting_memory(footprint);
  if (replica_ != nullptr) replica_->list_lasting_memory(footprint);
}

}  // namespace synod
