#include "groups/backup/recovery_plan.hpp"

#include <algorithm>
#include <utility>

#include "groups/backup/first_memory.hpp"
#include "host/shared/clock_round.hpp"
#include "host/shared/system_seed.hpp"
#include "protocol/snapshots/snapshot_codec.hpp"

namespace synod::groups {
namespace {

using protocol::Salvage;

bool runs_unheard(NodeId machine, const Machines& machines) {
  return !machines.heard.contains(machine) && machines.hearers_of(machine) > 0;
}

bool may_vote(NodeId machine, const RecoveryCase& given) {
  if (runs_unheard(machine, given.machines)) return true;
  return given.record.annex.is_suspended
             ? given.machines.heard.contains(machine)
             : given.machines.may_have_working_copy(machine, given.group);
}

// " Rounds 4 to 9 `what`.", with the number of further ranges.
std::string sentence_on(const std::vector<RoundRange>& ranges, const char* what) {
  if (ranges.empty()) return {};
  const std::string more =
      ranges.size() > 1 ? " and " + std::to_string(ranges.size() - 1) + " more ranges " : " ";
  return " Rounds " + to_string(ranges.front().first) + " to " + to_string(ranges.front().last) +
         more + what + ".";
}

std::string sentences_on_other_copies(const RecoveryCase& given, bool uses_own_copy) {
  if (given.record.annex.is_deferred) return {};
  std::vector<NodeId> heard;
  std::vector<NodeId> unheard;
  for (const Member& member : given.record.members) {
    if (member.id == given.self) continue;
    (given.machines.heard.contains(member.id) ? heard : unheard).push_back(member.id);
  }
  std::string text;
  if (!heard.empty()) text += " The copy on " + machine_names(heard) + " is erased.";
  if (!heard.empty() && uses_own_copy) text += " If that is further, name a `stale` backup of it.";
  if (unheard.empty()) return text;
  return text + " The copy on " + machine_names(unheard) +
         " is erased at its return. Make sure that it is down: copies that are only cut off can "
         "serve the old history until then.";
}

std::string loss_of(const RecoveryCase& given, const Salvage::Result& log,
                    const std::string& backup, bool uses_own_copy) {
  std::string text = describe(given.group) + " keeps its log up to round " + to_string(log.last) +
                     ", from " + (uses_own_copy ? "this machine's copy" : "") +
                     (uses_own_copy && !backup.empty() ? " and " : "") + backup +
                     ". Later entries are lost, even acknowledged ones.";
  if (log.old_cluster != given.record.identity) {
    text +=
        " That is ANOTHER HISTORY. If the backup is from before a recovery or a restore, all "
        "entries since then are lost. If it is of another cluster with this name, the group may be "
        "unable to read it.";
  } else if (given.own.applied > log.last) {
    text += " This machine has applied round " + to_string(given.own.applied) + ".";
  }
  if (uses_own_copy && given.own.is_passive) {
    text += " This machine's copy does not vote, so it may be far behind.";
  }
  const std::vector<NodeId> named = ids_of(given.record.plan.members);
  if (!named.empty() && std::ranges::count(named, given.self) == 0 &&
      !given.record.has_member(given.self)) {
    text += " The group was created on " + machine_names(named) +
            ", and this machine takes the place of one of them.";
  }
  return text + sentence_on(log.unconfirmed, "are not known to be committed") +
         sentence_on(log.without_effect, "have no effect") + sentence_on(log.holes, "are missing") +
         sentences_on_other_copies(given, uses_own_copy);
}

absl::StatusOr<Salvage::Result> salvage_case(RecoveryCase& given, ClusterId name, bool leaps) {
  StoredRecords stored = std::move(given.records).value_or(StoredRecords());
  if (RoundNum marked; stored.has_holes) protocol::drop_commit_marks(stored.records, marked);
  Salvage salvage(name);
  const Salvage::Memory memory{std::move(stored.records), std::move(given.snapshot)};
  Salvage::Result log;
  log.refusal = salvage.add(memory, stored.snapshot).refusal;
  if (log.refusal.empty()) {
    log = salvage.finish(given.self, Incarnation(system_seed() | 1),
                         leaps ? std::optional(round_by_clock()) : std::nullopt);
  }
  const bool has_fetched_nothing = !leaps && log.last == RoundNum(0) && given.own.is_passive;
  if (log.refusal.empty() && !has_fetched_nothing) return log;
  return absl::DataLossError("this machine has no usable copy of " + describe(given.group) +
                             ": run the command at a machine that has one, or name a backup" +
                             protocol::in_brackets(memory.records.empty() ? "" : log.refusal));
}

}  // namespace

bool is_silence_disputed(const Machines& machines) {
  return std::ranges::any_of(machines.members, [&machines](NodeId machine) {
    return runs_unheard(machine, machines) && !machines.absent.contains(machine);
  });
}

std::string sign_of_life(const RecoveryCase& given) {
  const GroupRecord& record = given.record;
  if (record.awaits_recovery()) {
    const NodeId survivor = record.annex.survivor;
    if (!given.machines.heard.contains(survivor) && !runs_unheard(survivor, given.machines))
      return {};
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
    const auto is_cut_off = [&given](NodeId id) { return runs_unheard(id, given.machines); };
    return "still has a quorum, on " + machine_names(voting) +
           (std::ranges::any_of(voting, is_cut_off) ? ", as other machines hear: check the network"
                                                    : "");
  }
  return {};
}

absl::StatusOr<RecoveryPlan> plan_recovery(RecoveryCase given, const RecoveryWish& wish,
                                           const BackupShelf& shelf) {
  const GroupRecord& record = given.record;
  const ClusterId name = ClusterId::of(record.name(given.group, given.machines.cluster));
  if (wish.uses_own_copy && !given.records.has_value() && given.snapshot == nullptr) {
    return absl::FailedPreconditionError(
        "this machine has no usable copy of " + describe(given.group) + ", which is on " +
        machine_names(ids_of(record.members)) + ": run the command there, or use `groups restore`");
  }
  std::string backup;
  if (!wish.backups.empty()) {
    // Only an operator who names the group is told that a backup has another history.
    const bool takes_any = !wish.uses_own_copy && wish.group == given.group;
    auto found = shelf.newest(given.group, name, takes_any ? ClusterId() : record.identity);
    if (!found.ok()) return found.status();
    backup = found->path;
    if (!found->kind.empty() && found->kind != record.plan.kind) {
      return absl::FailedPreconditionError(backup + " is of another cluster, where " +
                                           describe(given.group) + " has another kind");
    }
    if (given.snapshot == nullptr || given.snapshot->round < found->snapshot->round) {
      given.snapshot = std::move(found->snapshot);
    }
  }
  absl::StatusOr<Salvage::Result> log = salvage_case(given, name, !wish.uses_own_copy);
  if (!log.ok()) return log.status();
  if (log->old_cluster != record.identity && wish.uses_own_copy) {
    return absl::FailedPreconditionError(
        "this machine's copy of " + describe(given.group) +
        " has a history that a recovery has ended: run the command at another machine");
  }
  Restoration restoration{given.group, given.self, log->new_cluster};
  if (!record.can_move) {
    restoration.identity = identity_of(name, replace_founders(log->memory, record.present()));
    restoration.members = record.members;
  }
  RecoveryPlan plan;
  plan.report = {1, restoration.identity, log->last, log->next,
                 loss_of(given, *log, backup, wish.uses_own_copy) + shelf.warnings()};
  plan.has_other_history = log->old_cluster != record.identity;
  plan.file.memory = std::move(log->memory);
  plan.file.recovery = Recovery{std::move(restoration),
                                record.annex.recoveries + 1,
                                {given.machines.members.begin(), given.machines.members.end()}};
  return plan;
}

}  // namespace synod::groups
