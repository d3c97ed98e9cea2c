#include "compat/api/host/old_options.hpp"

#include <utility>

#include <synod/compat/storage_adapter.hpp>
#include <synod/memory_storage.hpp>

#include "node/storage/self_marking_storage.hpp"

namespace synod::compat {

SYNOD_OLD_NAMES_BEGIN
NodeOptions with_old_options(NodeOptions options, const StateMachine& state) {
  const NodeOptions defaults;
  const auto carry_over = [&](auto old, auto replacement) {
    if (options.*old != defaults.*old) options.tuning.*replacement = options.*old;
  };
  carry_over(&NodeOptions::append_timeout, &Tuning::append_timeout);
  carry_over(&NodeOptions::snapshot_every_bytes, &Tuning::snapshot_every_bytes);
  carry_over(&NodeOptions::storage_retry, &Tuning::storage_retry);
  carry_over(&NodeOptions::retransmit_after, &Tuning::retransmit_after);
  carry_over(&NodeOptions::campaign_timeout, &Tuning::campaign_timeout);
  carry_over(&NodeOptions::back_off, &Tuning::back_off);
  carry_over(&NodeOptions::commit_delay, &Tuning::commit_delay);
  carry_over(&NodeOptions::idle_interval, &Tuning::idle_interval);
  carry_over(&NodeOptions::quorum_timeout, &Tuning::quorum_timeout);
  carry_over(&NodeOptions::lazy_after, &Tuning::lazy_after);
  carry_over(&NodeOptions::acceptances_to_learners, &Tuning::acceptances_to_learners);
  // A founding by a quorum is safe only with fixed members. Otherwise all founders take part.
  if (options.founding == FoundingRule::kQuorum && !state.may_change_members()) {
    options.found_by_quorum = true;
  }
  return options;
}
SYNOD_OLD_NAMES_END

std::unique_ptr<Storage> adapted(std::unique_ptr<Storage> storage, Runtime& runtime) {
  if (dynamic_cast<SelfMarkingStorage*>(storage.get()) || dynamic_cast<Journal*>(storage.get()) ||
      dynamic_cast<MemoryStorage*>(storage.get())) {
    return storage;
  }
  return std::make_unique<StorageAdapter>(
      std::move(storage),
      [&runtime](absl::AnyInvocable<void()> work) { runtime.post(std::move(work)); });
}

}  // namespace synod::compat
