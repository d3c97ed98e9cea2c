#include "groups/tools/simulate/simulated_imports.hpp"

#include <span>
#include <utility>

#include <synod/detail/check.hpp>

#include "groups/backup/first_memory.hpp"
#include "groups/tools/simulate/site_audit.hpp"
#include "protocol/log/learner.hpp"
#include "protocol/snapshots/snapshot_codec.hpp"

namespace synod::groups::simulated {
namespace {

constexpr std::uint64_t kOldEntriesMax = 12;

SnapshotPtr snapshot_after(std::span<const PlacedEntry> log, const GenesisMap& genesis,
                           StateMachine& state) {
  protocol::SnapshotHead head;
  head.round = log.back().round;
  head.membership = {genesis, {}, head.round, {}, 0};
  head.origins = protocol::Origins(genesis.origins_max);
  head.version = genesis.version;
  bool has_failed = false;
  for (const auto& [round, coord, entry] : log) {
    has_failed = has_failed || state.apply(round, entry).ejected;
    head.digest = protocol::Learner::digest_after(head.digest, round, entry);
  }
  SYNOD_CHECK(!has_failed, "a list takes each item");
  Bytes bytes = protocol::begin_snapshot(head);
  const std::unique_ptr<FrozenState> pieces = state.freeze();
  const auto save_piece = [&](Bytes& out) {
    return pieces->save_piece(out) == FrozenState::Next::kPiece;
  };
  while (protocol::add_section(bytes, save_piece)) {
  }
  const bool is_saved = protocol::add_section(bytes, [&](Bytes& out) { return state.save(out); });
  SYNOD_CHECK(is_saved, "a list can be saved");
  return std::make_shared<const Snapshot>(Snapshot{head.round, protocol::sealed(std::move(bytes))});
}

}  // namespace

OldCluster draw_old_cluster(Site& site, GroupId group, const std::string& kind, NodeId machine,
                            const Cluster& members) {
  Prng& prng = site.prng;
  GenesisMap genesis;
  genesis.members = {{{NodeId(1)}, Incarnation(1)}};
  genesis.version.format = site.format;
  protocol::Salvage::Memory memory{{GenesisRecord{genesis}}, nullptr};
  OldCluster old;
  const RoundNum last(1 + prng.below(kOldEntriesMax));
  for (RoundNum round(1); round <= last; round = round.next()) {
    Entry entry;
    entry.id = prng.entry_id();
    entry.kind = EntryKind::kState;
    entry.payload = Payload::copy_of(label_of(group) + "old" + to_string(round) +
                                     std::string(prng.below(256), '.'));
    old.log.push_back({round, CoordNum(), std::move(entry)});
    memory.records.emplace_back(CommittedRecord{old.log.back()});
  }
  memory.records.emplace_back(CommitMarkRecord{RoundNum(prng.below(last.value() + 1))});
  if (prng.chance(0.5)) {
    memory.snapshot =
        snapshot_after(std::span(old.log).first(1 + prng.below(last.value())), genesis,
                       *site.states(machine, {group, kind, {}, {}, {}, {}}).value());
  }
  protocol::Salvage salvage(ClusterId::of("old"));
  SYNOD_CHECK(salvage.add(memory).refusal.empty(), "the old cluster's memory is sound");
  old.file.memory = salvage.finish(machine, Incarnation(prng.next() | 1u)).memory;
  old.file.label = {ClusterId::of(kSiteName), kind,
                    static_cast<std::uint32_t>(members.members.size()),
                    replace_founders(old.file.memory, members)};
  return old;
}

SimulatedImports::SimulatedImports(Site& site, simulation::Lane& lane, Environment& environment,
                                   JournalStation& station, ImportFiles& files,
                                   std::set<GroupId>& stored)
    : site_(site),
      lane_(lane),
      environment_(environment),
      station_(station),
      files_(files),
      stored_(stored) {
  begin_next();
}

void SimulatedImports::begin_next() {
  run_.reset();
  if (files_.empty()) return;
  group_ = files_.begin()->first;
  run_ = std::make_shared<ImportRun>(environment_, static_cast<Owner&>(*this), kSiteName, group_,
                                     files_.at(group_));
  run_->begin_attempt(site_.prng.next());
}

void SimulatedImports::erase_storage(Reply<absl::Status> reply) {
  station_.erase(group_, std::move(reply));
}

absl::StatusOr<std::unique_ptr<Storage>> SimulatedImports::make_storage() {
  site_.tell(NodeId(), group_, "the import fills a storage");
  stored_.insert(group_);
  return station_.storage(group_, /*is_founded=*/false, environment_.way_back());
}

void SimulatedImports::on_attempt_failed(const absl::Status& why) {
  site_.tell(NodeId(), group_, "the import waits: " + why.ToString());
  site_.after(site_.tuning.storage_retry, lane_, [&site = site_, weak = std::weak_ptr(run_)] {
    if (const auto run = weak.lock()) run->begin_attempt(site.prng.next());
  });
}

void SimulatedImports::on_import_ended(const absl::Status& refusal) {
  site_.tell(NodeId(), group_, "the import ends: " + refusal.ToString());
  if (!refusal.ok() && site_.audit != nullptr) site_.audit->on_import_refused(group_);
  files_.erase(group_);
  begin_next();
}

}  // namespace synod::groups::simulated
