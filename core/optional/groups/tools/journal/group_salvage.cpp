#include "groups/tools/journal/group_salvage.hpp"

#include <algorithm>
#include <functional>
#include <optional>
#include <tuple>
#include <utility>
#include <variant>

#include "groups/backup/first_memory.hpp"
#include "host/shared/system_seed.hpp"
#include "journal/reading/stub_records.hpp"
#include "protocol/snapshots/snapshot_codec.hpp"
#include "protocol/values/lineage.hpp"

namespace synod::tools {
namespace {

using protocol::Salvage;

struct BestSnapshot {
  SnapshotPtr snapshot;
  SnapshotPtr stub;  // The newest one, unless it is older than `snapshot`.
  std::vector<std::string> skipped;
};

BestSnapshot best_snapshot(groups::GroupId group,
                           const std::vector<const MachineSource*>& sources) {
  std::multimap<RoundNum, const GroupRemains::Saved*, std::greater<>> by_round;
  for (const MachineSource* const source : sources) {
    for (const auto& saved : source->groups.at(group).snapshots)
      by_round.emplace(saved.round, &saved);
  }
  BestSnapshot best;
  for (auto each = by_round.begin(); each != by_round.end() && best.snapshot == nullptr; ++each) {
    const absl::StatusOr<SnapshotPtr> loaded = each->second->load();
    if (!loaded.ok()) {
      best.skipped.emplace_back(loaded.status().message());
    } else if (protocol::is_stub(**loaded)) {
      if (best.stub == nullptr) best.stub = *loaded;
    } else {
      best.snapshot = *loaded;
    }
  }
  return best;
}

const GenesisRecord* genesis_record_in(const GroupRemains::Log& log) {
  for (const Record& record : log.records) {
    if (const auto* const genesis = std::get_if<GenesisRecord>(&record)) return genesis;
  }
  return nullptr;
}

// A founder's memory has nothing to fetch. Any other one is admitted only when it has caught up.
bool is_founder_or_admitted(const GroupRemains::Log& log, NodeId machine) {
  const GenesisRecord* const genesis = genesis_record_in(log);
  return std::ranges::any_of(log.records, [genesis, machine](const Record& record) {
    const auto* const own = std::get_if<IdentityRecord>(&record);
    if (own == nullptr) return std::get_if<AdmissionRecord>(&record) != nullptr;
    return genesis != nullptr &&
           protocol::is_same_journal(genesis->map.incarnation_of(machine), own->incarnation);
  });
}

// Damage may have taken the genesis record of one log.
absl::Status add_logs(groups::GroupId group, const std::vector<const MachineSource*>& sources,
                      const BestSnapshot& best, Salvage& salvage) {
  const SnapshotPtr& snapshot = best.snapshot;
  GroupRemains::Log of_stub;
  if (best.stub != nullptr) of_stub.records = journal_format::records_of_stub(*best.stub);
  const GenesisRecord* genesis = genesis_record_in(of_stub);
  for (const MachineSource* const source : sources) {
    for (const GroupRemains::Log& log : source->groups.at(group).logs) {
      if (genesis == nullptr) genesis = genesis_record_in(log);
    }
  }
  if (genesis == nullptr && snapshot == nullptr) return absl::NotFoundError("no source holds it");
  for (const MachineSource* const source : sources) {
    for (const GroupRemains::Log& log : source->groups.at(group).logs) {
      Salvage::Memory memory{log.records, snapshot};
      if (genesis != nullptr) memory.records.emplace_back(*genesis);
      const std::string refusal = salvage.add(memory, log.needed).refusal;
      if (!refusal.empty()) return about(source->path, absl::DataLossError(refusal));
    }
  }
  const std::string refusal = salvage.add(Salvage::Memory{of_stub.records, snapshot}).refusal;
  return refusal.empty() ? absl::OkStatus() : absl::DataLossError(refusal);
}

// After damage in a checkpoint, only the stub says that the log follows a snapshot.
bool lacks_rounds_of(const Snapshot& stub, const Salvage::Result& log) {
  return log.last < stub.round || (!log.holes.empty() && log.holes.front().first <= stub.round);
}

// The members of a group that cannot move never change, so the survivor must be one of them.
Cluster with_survivor(groups::GroupId group, const groups::Catalog& catalog, NodeId survivor) {
  const groups::GroupRecord& record = *catalog.find(group);
  Cluster cluster = record.present();
  if (record.has_member(survivor)) return cluster;
  std::vector<Member>& members = cluster.members;
  std::ranges::rotate(
      members, members.begin() + static_cast<std::ptrdiff_t>(group.value() % members.size()));
  std::ranges::min_element(members, {}, [&](const Member& member) {
    return std::tuple(!member.roles.accept, !member.roles.propose,
                      groups::crowding_of(survivor, record.members, catalog.domains(), member.id));
  })->id = survivor;
  std::ranges::sort(members, {}, &Member::id);
  return cluster;
}

}  // namespace

bool has_settled_copy(groups::GroupId group, const std::vector<const MachineSource*>& sources) {
  for (const MachineSource* const source : sources) {
    for (const GroupRemains::Log& log : source->groups.at(group).logs) {
      if (is_founder_or_admitted(log, source->machine)) return true;
    }
  }
  return false;
}

// The stray records of a damaged journal may begin in an earlier history.
void drop_other_histories(ClusterId name, ClusterId identity, GroupRemains& remains) {
  const auto is_genesis = [](const Record& record) {
    return std::get_if<GenesisRecord>(&record) != nullptr;
  };
  const auto is_own_genesis = [&](const Record& record) {
    return is_genesis(record) && identity_of(name, std::get<GenesisRecord>(record).map) == identity;
  };
  for (GroupRemains::Log& log : remains.logs) {
    const auto own = std::ranges::find_if(log.records, is_own_genesis);
    if (own == log.records.end() || std::any_of(log.records.begin(), own, is_genesis)) {
      log.records.erase(log.records.begin(), own);
    }
  }
  std::erase_if(remains.logs, [](const GroupRemains::Log& log) { return log.records.empty(); });
  std::erase_if(remains.snapshots, [&](const GroupRemains::Saved& saved) {
    const absl::StatusOr<SnapshotPtr> loaded = saved.load();
    const auto head = loaded.ok() ? protocol::head_of(**loaded) : std::nullopt;
    return head.has_value() && identity_of(name, head->membership.genesis) != identity;
  });
}

absl::StatusOr<SalvagedGroup> salvage_group(groups::GroupId group, const groups::Catalog& catalog,
                                            const std::string& cluster, NodeId survivor,
                                            const std::vector<const MachineSource*>& sources,
                                            std::optional<RoundNum> leap_to) {
  const groups::GroupRecord& record = *catalog.find(group);
  const ClusterId name = ClusterId::of(record.name(group, cluster));
  BestSnapshot best = best_snapshot(group, sources);
  Salvage salvage(name);
  if (absl::Status status = add_logs(group, sources, best, salvage); !status.ok()) return status;
  SalvagedGroup result{{group, survivor, {}},
                       salvage.finish(survivor, Incarnation(system_seed() | 1), leap_to),
                       std::move(best.skipped)};
  const bool is_refused = !result.log.refusal.empty();
  if (best.stub != nullptr && (is_refused || lacks_rounds_of(*best.stub, result.log))) {
    return absl::DataLossError("its state is in a database, so add a new backup that has it");
  }
  if (is_refused) {
    return absl::DataLossError(result.skipped.empty() ? result.log.refusal
                                                      : result.skipped.front());
  }
  // After a recovery of this group, the caller has chosen the history.
  const bool is_named = record.identity != ClusterId() && record.annex.recoveries == 0;
  if (is_named && record.identity != result.log.old_cluster) {
    return absl::DataLossError("what " + sources.front()->path + " holds is of another cluster");
  }
  result.restoration.identity = result.log.new_cluster;
  if (record.can_move) return result;
  const Cluster fixed = with_survivor(group, catalog, survivor);
  result.restoration.identity =
      identity_of(name, groups::replace_founders(result.log.memory, fixed));
  result.restoration.members = fixed.members;
  return result;
}

}  // namespace synod::tools
