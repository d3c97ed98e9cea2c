#include "groups/backup/offline_catalog.hpp"

#include <algorithm>
#include <optional>
#include <utility>
#include <variant>

#include <synod/detail/check.hpp>
#include <synod/detail/snapshot_loader.hpp>

#include "protocol/log/learner.hpp"

namespace synod::groups {

absl::Status OfflineCatalog::load(const protocol::Salvage::Memory& memory) {
  const auto unreadable = [] {
    return absl::FailedPreconditionError("holds no catalog of groups that this release can read");
  };
  if (memory.snapshot != nullptr) {
    const std::optional<protocol::SnapshotHead> head = protocol::head_of(*memory.snapshot);
    SnapshotLoader loader(state_, {memory.snapshot->round, memory.snapshot->bytes.size()});
    loader.add(memory.snapshot->bytes);
    if (!head.has_value() || !loader.loaded().has_state) return unreadable();
    head_ = *head;
  }
  for (const Record& record : memory.records) {
    const auto* const genesis = std::get_if<GenesisRecord>(&record);
    if (genesis != nullptr && memory.snapshot == nullptr) {
      head_.membership.genesis = genesis->map;
      head_.origins = protocol::Origins(genesis->map.origins_max);
      head_.version = genesis->map.version;
    }
    if (const auto* const skips = std::get_if<SkipRecord>(&record)) voids_ = skips->voids;
    const auto* const committed = std::get_if<CommittedRecord>(&record);
    if (committed != nullptr && !apply(committed->placed.round, committed->placed.entry)) {
      return unreadable();
    }
  }
  return absl::OkStatus();
}

// As Learner::apply().
bool OfflineCatalog::apply(RoundNum round, const Entry& entry) {
  head_.round = round;
  head_.digest = protocol::Learner::digest_after(head_.digest, round, entry);
  const bool is_void = std::ranges::binary_search(voids_, round);
  if (is_void) head_.voided.push_back(round);
  if (protocol::skip_reason(head_.origins, head_.time_step, round, entry, is_void)) return true;
  if (entry.tag != 0) head_.version = head_.version.raised_to(version_of(entry));
  return !state_.apply(round, entry).ejected;
}

Cluster OfflineCatalog::machines() const {
  const std::shared_ptr<const Cluster> wanted = state_.cluster();
  return wanted != nullptr ? *wanted : head_.membership.genesis.cluster();
}

protocol::Salvage::Memory OfflineCatalog::after(const CatalogChanges& changes) {
  Entry entry;
  entry.kind = EntryKind::kState;
  entry.payload = entry_of(changes);
  head_.round = head_.round.next();
  const bool is_applied = !state_.apply(head_.round, entry).ejected;
  const GenesisMap genesis = head_.membership.genesis;
  head_.membership = {genesis, {}, head_.round, {}, 0};
  Bytes bytes = protocol::begin_snapshot(head_);
  const bool is_saved =
      protocol::add_section(bytes, [this](Bytes& out) { return state_.save(out); });
  SYNOD_CHECK(is_applied && is_saved, "a catalog takes its own changes");
  protocol::Salvage::Memory memory;
  memory.records = {IdentityRecord{genesis.survivor->incarnation}, GenesisRecord{genesis},
                    CommitMarkRecord{head_.round}};
  memory.snapshot =
      std::make_shared<const Snapshot>(Snapshot{head_.round, protocol::sealed(std::move(bytes))});
  return memory;
}

}  // namespace synod::groups
