#include "tools/journal/kinship.hpp"

#include <algorithm>
#include <variant>

#include "protocol/snapshots/snapshot_codec.hpp"
#include "protocol/values/lineage.hpp"

namespace synod::tools {
namespace {

// Zero if the record names no incarnation, as the entries that a recovery has committed do not.
Incarnation lineage_named_by(const Record& record) {
  Incarnation named;
  if (const auto* const identity = std::get_if<IdentityRecord>(&record)) {
    named = identity->incarnation;
  } else if (const auto* const accepted = std::get_if<AcceptedRecord>(&record)) {
    named = accepted->run.coord.incarnation;
  } else if (const auto* const committed = std::get_if<CommittedRecord>(&record)) {
    named = committed->placed.coord.incarnation;
  } else if (const auto* const promise = std::get_if<PromiseRecord>(&record)) {
    named = promise->coord.incarnation;
  }
  return protocol::lineage_of(named);
}

}  // namespace

void Kinship::add(const Snapshot& snapshot) {
  const std::optional<protocol::SnapshotHead> head = protocol::head_of(snapshot);
  if (!head.has_value()) return;
  note(head->membership.genesis);
  for (const protocol::IncarnationChange& change : head->membership.changes) {
    lineages_.insert(protocol::lineage_of(change.incarnation));
  }
}

void Kinship::add(std::span<const Record> records) {
  for (const Record& record : records) {
    if (const auto* const genesis = std::get_if<GenesisRecord>(&record)) note(genesis->map);
    lineages_.insert(lineage_named_by(record));
  }
}

// The map of a recovered cluster lists the founders of the old cluster, which are strangers to it.
void Kinship::note(const GenesisMap& genesis) {
  genesis_ = GenesisRecord{genesis};
  for (const GenesisMember& founder :
       genesis.survivor.has_value() ? std::vector{*genesis.survivor} : genesis.members) {
    lineages_.insert(protocol::lineage_of(founder.incarnation));
  }
}

std::optional<GenesisRecord> Kinship::genesis_for(std::span<const Record> records) const {
  const bool belongs = std::ranges::any_of(records, [this](const Record& record) {
    const Incarnation lineage = lineage_named_by(record);
    return lineage != Incarnation() && lineages_.contains(lineage);
  });
  return belongs ? genesis_ : std::nullopt;
}

}  // namespace synod::tools
