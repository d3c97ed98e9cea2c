#include "groups/recovery/recovery_case.hpp"

#include <algorithm>
#include <variant>

#include "protocol/snapshots/snapshot_codec.hpp"

namespace synod::groups {
namespace {

bool only_others_hear(NodeId machine, const Machines& machines) {
  return !machines.heard.contains(machine) && machines.hearers_of(machine) > 0;
}

bool may_vote(NodeId machine, const RecoveryCase& given) {
  if (given.runs_unheard(machine)) return true;
  return given.record.annex.is_suspended
             ? given.machines.heard.contains(machine)
             : given.machines.may_have_working_copy(machine, given.group);
}

// Null if the copy has none.
const GenesisMap* genesis_of(const FetchedCopy& copy) {
  for (const Record& record : copy.records) {
    if (const auto* const genesis = std::get_if<GenesisRecord>(&record)) return &genesis->map;
  }
  return nullptr;
}

bool is_violated(const FetchedCopy& copy) { return copy.head.state == CopyState::kViolated; }

}  // namespace

ClusterId RecoveryCase::name() const { return ClusterId::of(record.name(group, machines.cluster)); }

// What an uncleared machine has is of an earlier history.
std::vector<NodeId> RecoveryCase::holders() const {
  if (record.import_attempt != 0) return {};
  std::vector<NodeId> ids = ids_of(record.members);
  if (record.move.has_value() && record.move->to != NodeId()) ids.push_back(record.move->to);
  std::erase_if(ids, [this](NodeId machine) { return record.is_uncleared(machine); });
  std::ranges::sort(ids);
  return ids;
}

bool RecoveryCase::runs_unheard(NodeId machine) const {
  return only_others_hear(machine, machines);
}

const FetchedCopy* RecoveryCase::copy_on(NodeId machine) const {
  const auto found = std::ranges::find(copies, machine, &FetchedCopy::machine);
  return found != copies.end() ? &*found : nullptr;
}

CopyUse RecoveryCase::use_of(const FetchedCopy& copy) const {
  if (is_violated(copy)) return CopyUse::kViolated;
  const GenesisMap* const genesis = genesis_of(copy);
  if (genesis == nullptr) return CopyUse::kEmpty;
  if (identity_of(name(), *genesis) != record.identity) return CopyUse::kOtherHistory;
  const bool is_suspect = copy.machine != self && std::ranges::any_of(copies, is_violated);
  return is_suspect ? CopyUse::kSuspect : CopyUse::kUsed;
}

std::vector<NodeId> RecoveryCase::used() const {
  std::vector<NodeId> ids;
  for (const FetchedCopy& copy : copies) {
    if (use_of(copy) == CopyUse::kUsed) ids.push_back(copy.machine);
  }
  return ids;
}

std::vector<NodeId> RecoveryCase::unreached() const {
  std::vector<NodeId> ids = holders();
  std::erase_if(ids, [this](NodeId machine) { return copy_on(machine) != nullptr; });
  return ids;
}

bool is_silence_disputed(const Machines& machines) {
  return std::ranges::any_of(machines.members, [&machines](NodeId machine) {
    return only_others_hear(machine, machines) && !machines.absent.contains(machine);
  });
}

std::string sign_of_life(const RecoveryCase& given) {
  const GroupRecord& record = given.record;
  if (record.awaits_recovery()) {
    const NodeId survivor = record.annex.survivor;
    if (!given.machines.heard.contains(survivor) && !given.runs_unheard(survivor)) return {};
    return "is being recovered on " + machine_name(survivor) + ", whose log says what it waits for";
  }
  // A recovered group that cannot move has fewer members than the catalog says.
  std::vector<Cluster> clusters = {record.present()};
  if (record.move.has_value()) clusters.push_back(record.after(*record.move));
  if (given.own.cluster != nullptr) clusters.push_back(*given.own.cluster);
  for (const Cluster& cluster : clusters) {
    std::vector<NodeId> voting = ids_of(cluster.members);
    std::erase_if(voting, [&given](NodeId machine) { return !may_vote(machine, given); });
    if (!cluster.has_quorums(voting)) continue;
    const auto is_cut_off = [&given](NodeId id) { return given.runs_unheard(id); };
    return "still has a quorum, on " + machine_names(voting) +
           (std::ranges::any_of(voting, is_cut_off) ? ", as other machines hear: check the network"
                                                    : "");
  }
  return {};
}

}  // namespace synod::groups
