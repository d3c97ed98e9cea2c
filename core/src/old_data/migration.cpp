#include "old_data/migration.hpp"

#include <algorithm>
#include <memory>

#include <synod/detail/old_data/id_memory.hpp>
#include <synod/detail/old_data/labelled_entry.hpp>
#include <synod/hash.hpp>

#include "protocol/snapshots/snapshot_codec.hpp"

namespace synod::migrate {
namespace {

using protocol::Salvage;

SnapshotPtr as_todays(const OldSnapshot& old) {
  protocol::SnapshotHead head;
  head.round = old.round;
  head.membership.genesis = old.genesis.map;
  head.membership.known_to = old.round;
  head.origins = protocol::Origins(old.genesis.map.origins_max);
  Bytes bytes = protocol::begin_snapshot(head);
  ByteWriter out(bytes);
  const Bytes state = old_data::migrated_state(old.remembered_rounds, old.ids, old.state.bytes());
  out.u64(state.size());
  out.raw(state);
  return std::make_shared<Snapshot>(
      Snapshot{.round = old.round, .bytes = protocol::sealed(std::move(bytes))});
}

std::vector<RoundRange> committed_holes(const Salvage::Result& salvaged, RoundNum marked) {
  std::vector<RoundRange> lost;
  for (const auto& [first, last] : salvaged.holes) {
    if (first <= marked) lost.push_back({.first = first, .last = std::min(last, marked)});
  }
  if (marked > salvaged.last) lost.push_back({.first = salvaged.last.next(), .last = marked});
  return lost;
}

}  // namespace

absl::StatusOr<Salvage::Holding> Migration::add(OldJournal journal, Place place) {
  if (!salvage_.has_value()) {
    first_ = journal.owner;
    salvage_.emplace(first_.cluster);
  }
  if (journal.owner.cluster != first_.cluster) {
    return absl::FailedPreconditionError("belongs to a cluster with another name: leave it out");
  }
  if (place == Place::kInPlace && !journal.is_damaged) {
    if (!seen_.emplace(journal.owner.node, journal.incarnation).second) {
      return absl::FailedPreconditionError("holds the same journal of node " +
                                           to_string(journal.owner.node) +
                                           " as an earlier directory: name only the latest copy");
    }
    attendance_.add(journal.owner.node, journal.incarnation, journal.records, journal.is_doubtful);
  }
  return merge(std::move(journal));
}

absl::StatusOr<Salvage::Holding> Migration::merge(OldJournal journal) {
  // Such a node has not voted, or damage has taken the proof that its entries are of this cluster.
  if (!journal.genesis.has_value()) return Salvage::Holding();
  constexpr std::size_t kMembersMax = 64;
  if (const std::string why = refusal(journal.genesis->map.cluster(), kMembersMax); !why.empty()) {
    return absl::FailedPreconditionError("its founders cannot form a cluster of this release. " +
                                         why);
  }
  genesis_ = *journal.genesis;
  Salvage::Memory memory{.records = std::move(journal.records), .snapshot = nullptr};
  memory.records.emplace_back(GenesisRecord{genesis_.map});
  if (journal.snapshot.has_value()) {
    memory.snapshot = as_todays(*journal.snapshot);
    journal.snapshot->state = {};
    if (journal.snapshot->round > newest_.round) newest_ = *std::move(journal.snapshot);
  }
  Salvage::Holding holding = salvage_->add(memory, journal.needed);
  marked_ = std::max(marked_, holding.committed);
  if (holding.refusal.empty() && !journal.strays.empty()) {
    memory.records = std::move(journal.strays);
    protocol::drop_commit_marks(memory.records, marked_);
    memory.records.emplace_back(GenesisRecord{genesis_.map});
    const Salvage::Holding rest = salvage_->add(memory, journal.needed);
    holding.refusal = rest.refusal;
    holding.last = std::max(holding.last, rest.last);
  }
  if (!holding.refusal.empty()) return absl::DataLossError(holding.refusal);
  return holding;
}

// Replaces each carrier with today's form of its entry.
absl::Status Migration::translate(Result& result) {
  old_data::IdMemory ids;
  for (const auto& [round, id] : newest_.ids) {
    (void)ids.admit(round, {.id = id, .remembered_rounds = genesis_.remembered_rounds});
  }
  for (Record& record : result.salvaged.memory.records) {
    auto* const committed = std::get_if<CommittedRecord>(&record);
    if (committed == nullptr) continue;
    const RoundNum round = committed->placed.round;
    const Entry carrier = std::exchange(committed->placed.entry, {});
    const OldEntry old = carried_by(carrier);
    result.source = mix(result.source ^ fingerprint(carrier.payload.bytes()));
    if (const std::optional<Readmit> readmit = readmit_in(old)) attendance_.readmit(*readmit);
    Entry& entry = committed->placed.entry;
    entry.id = carrier.id;
    if (old.kind != EntryKind::kState && old.kind != EntryKind::kComponent) continue;
    const old_data::Label label{.id = old.id,
                                .last_round = old.last_round,
                                .remembered_rounds = genesis_.remembered_rounds};
    if (!ids.admit(round, label)) continue;  // Synod 0.1 skipped it, so it stays a no-op.
    entry.kind = old.kind;
    entry.tag = old.kind == EntryKind::kComponent ? old.tag : 0;
    entry.payload = Payload::copy_of(old.payload);
    if (entry.is_upgrade()) {
      return absl::FailedPreconditionError(
          "round " + to_string(round) + " has an entry for the component " +
          std::to_string(kUpgradeTag) + ", a tag that this release reserves");
    }
    old_data::attach(entry, label);
  }
  return absl::OkStatus();
}

absl::StatusOr<Migration::Result> Migration::finish(Incarnation incarnation,
                                                    const std::optional<Cluster>& members) {
  Result result;
  result.first = first_;
  result.salvaged = std::exchange(salvage_, std::nullopt)->finish(first_.node, incarnation);
  if (!result.salvaged.refusal.empty()) return absl::DataLossError(result.salvaged.refusal);
  result.genesis = std::get<GenesisRecord>(result.salvaged.memory.records.at(1)).map;
  result.lost = committed_holes(result.salvaged, marked_);
  result.source = mix(result.salvaged.old_cluster.value() ^ mix(newest_.round.value()));
  attendance_.found(genesis_.map, newest_.changes);
  if (absl::Status status = translate(result); !status.ok()) return status;
  result.attendance = attendance_.result(members);
  result.source = mix(result.source ^ first_.node.value());
  for (const NodeId node : result.attendance.nodes)
    result.source = mix(result.source ^ node.value());
  return result;
}

}  // namespace synod::migrate
