// How the catalog gives a group a new history, which begins with one copy (ADR 71).
//
// A Restoration comes from an offline recovery of all groups. With a Recovery, the *survivor* does
// the same for one group while the cluster runs. tests/models/recovery.py checks these rules:
//
// 1. The survivor has the new memory in a durable file before it appends kBegin, and keeps that
//    until one of its entries shows that the recovery has finished, is replaced, or cannot begin.
// 2. kBegin gives the group another identity, so no old copy can vote in the new history. It makes
//    all machines uncleared, so each erases its copy before it starts a node again
//    (catalog_foundings.cpp). Until kFinish, no node starts.
// 3. After a crash or an append that has failed, the survivor appends kResume. If the recovery has
//    not begun, that uses up its number. So neither a late kBegin nor a file that was left behind
//    ends a history which has gone on meanwhile.
// 4. The survivor fills its storage when it and all members that it hears are cleared, and none of
//    its own erasures is under way. So only machines that are cut off can still run the old
//    history.
// 5. kFinish counts only for the last attempt, because a later one may be erasing the storage.
#include <algorithm>

#include "base/add_once.hpp"
#include "groups/catalog/catalog.hpp"

namespace synod::groups {
namespace {

// The old members stay until the end, because only a member reports that it has erased its copy.
void begin_recovery(const Recovery& recovery, GroupRecord& record) {
  const NodeId survivor = recovery.restoration.survivor;
  for (const NodeId machine : {record.move.value_or(Move()).to, survivor}) {
    if (machine != NodeId() && !record.has_member(machine)) record.members.push_back({machine});
  }
  std::ranges::sort(record.members, {}, &Member::id);
  record.identity = recovery.restoration.identity;
  record.move.reset();
  record.import_attempt = recovery.attempt;
  RecordAnnex& annex = record.annex;
  for (const NodeId machine : recovery.machines) add_once(annex.uncleared, machine);
  for (const Member& member : record.members) add_once(annex.uncleared, member.id);
  ++annex.attempt;
  annex.survivor = survivor;
  annex.is_deferred = annex.is_suspended = false;
}

}  // namespace

bool Catalog::has_given_up(GroupId group, NodeId machine) const {
  const GroupRecord* const record = find(group);
  if (record == nullptr) return is_removed(group);
  return record->annex.recoveries > 0 && record->is_uncleared(machine);
}

// A state without the component goes on wanting its founders, so these must run the group again.
void Catalog::restore(const Restoration& restoration, GroupRecord& record) const {
  const bool is_founded = restoration.identity != ClusterId();
  if (record.can_move || !restoration.members.empty()) record.members = restoration.members;
  if (!record.has_member(restoration.survivor) && (is_founded || record.members.empty())) {
    record.members.push_back({restoration.survivor});
  }
  std::ranges::sort(record.members, {}, &Member::id);
  record.identity = restoration.identity;
  record.founders = is_founded ? std::vector<Member>() : record.members;
  record.leader = choose_leader(record.members, loads_);
  record.move.reset();
  record.import_attempt = 0;
  record.annex.survivor = {};
  record.annex.is_deferred = false;
}

absl::Status Catalog::on(const Restoration& restoration) {
  const GroupRecord* const known = find(restoration.group);
  if (known == nullptr) return absence_of(restoration.group);
  const bool is_founded = restoration.identity != ClusterId();
  if (is_founded && known->identity == restoration.identity) return absl::OkStatus();
  edit(restoration.group, [&](GroupRecord& record) {
    restore(restoration, record);
    record.annex.uncleared.clear();  // Or the survivor could erase the only copy.
  });
  drains_.clear();
  return absl::OkStatus();
}

// The outcome is always Ok, so that the survivor can tell an applied entry from a failed append.
absl::Status Catalog::on(const Recovery& recovery) {
  const GroupId group = recovery.restoration.group;
  const GroupRecord* const known = find(group);
  if (known == nullptr || known->identity == ClusterId()) return absl::OkStatus();
  const bool is_under_way =
      known->identity == recovery.restoration.identity && known->annex.survivor != NodeId();
  if (known->annex.recoveries + 1 == recovery.number) {
    edit(group, [&](GroupRecord& record) {
      record.annex.recoveries = recovery.number;
      if (recovery.step == RecoveryStep::kBegin) begin_recovery(recovery, record);
    });
  } else if (is_under_way && recovery.step == RecoveryStep::kResume) {
    edit(group, [&](GroupRecord& record) { record.import_attempt = recovery.attempt; });
  } else if (is_under_way && recovery.step == RecoveryStep::kFinish &&
             known->import_attempt == recovery.attempt) {
    edit(group, [&](GroupRecord& record) { restore(recovery.restoration, record); });
  }
  return absl::OkStatus();
}

absl::Status Catalog::on(const Deferral& deferral) {
  if (find(deferral.group) == nullptr) return absence_of(deferral.group);
  edit(deferral.group, [](GroupRecord& record) {
    record.move.reset();
    record.import_attempt = UINT64_MAX;
    record.annex.survivor = {};
    record.annex.is_deferred = true;
  });
  return absl::OkStatus();
}

}  // namespace synod::groups
