#include "groups/recovery/recovery_plan.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "groups/backup/first_memory.hpp"
#include "protocol/snapshots/snapshot_codec.hpp"

namespace synod::groups {
namespace {

using protocol::Salvage;

// What a plan says of a copy after it has taken its records.
struct CopySummary {
  CopyUse use = CopyUse::kEmpty;
  RoundNum last;
};
using CopySummaries = std::map<NodeId, CopySummary>;

CopySummaries summaries_of(const RecoveryCase& given) {
  CopySummaries summaries;
  for (const FetchedCopy& copy : given.copies) {
    const RoundNum last = Salvage(given.name()).add({copy.records, nullptr}).last;
    summaries[copy.machine] = {given.use_of(copy), std::max(last, copy.head.snapshot)};
  }
  return summaries;
}

// --- The report ----------------------------------------------------------------------------------

// " Rounds 4 to 9 `what`.", with the number of further ranges.
std::string sentence_on(const std::vector<RoundRange>& ranges, const char* what) {
  if (ranges.empty()) return {};
  const std::string more =
      ranges.size() > 1 ? " and " + std::to_string(ranges.size() - 1) + " more ranges " : " ";
  return " Rounds " + to_string(ranges.front().first) + " to " + to_string(ranges.front().last) +
         more + what + ".";
}

std::string sentence_on_copy(NodeId machine, const CopySummary& copy) {
  const std::string start = " The copy on " + machine_name(machine);
  const std::string reach = " reaches round " + to_string(copy.last);
  switch (copy.use) {
    case CopyUse::kUsed:
      return start + reach + ".";
    case CopyUse::kEmpty:
      return start + " is empty.";
    case CopyUse::kViolated:
      return start + " is left out, because it has had a violation.";
    case CopyUse::kOtherHistory:
      return start + " is left out, because a recovery has ended its history.";
    case CopyUse::kSuspect:
      return start + reach + ", and is left out, because it may have the other history.";
  }
  return {};
}

std::string sentences_on_erasures(const RecoveryCase& given, const RecoveryWish& wish) {
  if (given.record.annex.is_deferred) return {};
  std::vector<NodeId> heard;
  std::vector<NodeId> unheard;
  for (const Member& member : given.record.members) {
    if (member.id == given.self) continue;
    (given.machines.heard.contains(member.id) ? heard : unheard).push_back(member.id);
  }
  std::string text;
  if (wish.uses_own_copy && !given.unreached().empty()) {
    text += " It has NOT read the copy on " + machine_names(given.unreached()) + ".";
  }
  if (!heard.empty()) text += " A recovery erases the copy on " + machine_names(heard) + ".";
  if (unheard.empty()) return text;
  return text + " A recovery erases the copy on " + machine_names(unheard) +
         " at its return. Make sure that it is down: copies that are only cut off can "
         "serve the old history until then.";
}

std::string sentences_on_log(const RecoveryCase& given, const Salvage::Result& log,
                             const std::vector<NodeId>& used, const std::string& backup) {
  std::string text = describe(given.group) + " keeps its log up to round " + to_string(log.last) +
                     ", from " + (used.empty() ? "" : machine_names(used)) +
                     (used.empty() || backup.empty() ? "" : " and ") + backup +
                     ". Later entries are lost, even acknowledged ones.";
  if (log.old_cluster != given.record.identity) {
    text +=
        " That is ANOTHER HISTORY. If the backup is from before a recovery or a restore, all "
        "entries since then are lost. If it is of another cluster with this name, the group may be "
        "unable to read it.";
  } else if (given.own.applied > log.last) {
    text += " This machine has applied round " + to_string(given.own.applied) + ".";
  }
  if (used == std::vector{given.self} && given.own.is_passive) {
    text += " This machine's copy does not vote, so it may be far behind.";
  }
  const std::vector<NodeId> named = ids_of(given.record.plan.members);
  if (!named.empty() && !std::ranges::contains(named, given.self) &&
      !given.record.has_member(given.self)) {
    text += " The group was created on " + machine_names(named) +
            ", and this machine takes the place of one of them.";
  }
  return text + sentence_on(log.unconfirmed, "are not known to be committed") +
         sentence_on(log.without_effect, "have no effect") + sentence_on(log.holes, "are missing");
}

// --- The log -------------------------------------------------------------------------------------

absl::Status check_own_copy(const RecoveryCase& given) {
  const std::string own = "this machine's copy of " + describe(given.group);
  const FetchedCopy* const copy = given.copy_on(given.self);
  if (copy == nullptr) {
    return absl::FailedPreconditionError("this machine has no usable copy of " +
                                         describe(given.group) + ", which is on " +
                                         machine_names(ids_of(given.record.members)) +
                                         ": run the command there, or use `groups restore`");
  }
  if (given.use_of(*copy) == CopyUse::kViolated) {
    return absl::DataLossError(
        own + " has had a violation: recover it at another machine, or restore a backup");
  }
  if (given.use_of(*copy) != CopyUse::kOtherHistory) return absl::OkStatus();
  return absl::FailedPreconditionError(
      own + " has a history that a recovery has ended: run the command at another machine");
}

// Returns the backup that holds the group, without its snapshot.
absl::StatusOr<BackupShelf::Found> add_backup(RecoveryCase& given, const RecoveryWish& wish,
                                              const BackupShelf& shelf) {
  if (wish.backups.empty()) return BackupShelf::Found();
  // Only an operator who names the group is told that a backup has another history.
  const bool takes_any = !wish.uses_own_copy && wish.group == given.group;
  auto found =
      shelf.newest(given.group, given.name(), takes_any ? ClusterId() : given.record.identity);
  if (!found.ok()) return found.status();
  if (!found->kind.empty() && found->kind != given.record.plan.kind) {
    return absl::FailedPreconditionError(found->path + " is of another cluster, where " +
                                         describe(given.group) + " has another kind");
  }
  if (given.snapshot == nullptr || given.snapshot->round < found->snapshot->round) {
    given.snapshot = std::move(found->snapshot);
  }
  found->snapshot = nullptr;
  return found;
}

// It takes the records of the used copies.
absl::Status add_copies(RecoveryCase& given, const CopySummaries& summaries, Salvage& salvage) {
  for (FetchedCopy& copy : given.copies) {
    if (summaries.at(copy.machine).use != CopyUse::kUsed) continue;
    if (RoundNum marked; copy.head.has_holes) protocol::drop_commit_marks(copy.records, marked);
    const Salvage::Memory memory{std::move(copy.records), given.snapshot};
    const std::string refusal = salvage.add(memory, copy.head.snapshot).refusal;
    if (refusal.empty()) continue;
    return absl::DataLossError("the copy of " + describe(given.group) + " on " +
                               machine_name(copy.machine) + " does not fit the others" +
                               protocol::in_brackets(refusal) + ". " + kToUseOwnCopyOnly);
  }
  return absl::OkStatus();
}

absl::StatusOr<Salvage::Result> salvage_case(RecoveryCase& given, const CopySummaries& summaries,
                                             bool uses_own_copy) {
  const std::vector<NodeId> used = given.used();
  Salvage salvage(given.name());
  if (absl::Status added = add_copies(given, summaries, salvage); !added.ok()) return added;
  Salvage::Result log;
  log.refusal = salvage.add(Salvage::Memory{{}, given.snapshot}).refusal;
  if (log.refusal.empty()) log = salvage.finish(given.self, given.incarnation, given.leap_to);
  const bool has_fetched_nothing = uses_own_copy && log.last == RoundNum(0) && given.own.is_passive;
  if (log.refusal.empty() && !has_fetched_nothing) return log;
  if (used.size() > 1 && !log.refusal.empty()) {
    return absl::DataLossError("the copies of " + describe(given.group) + " on " +
                               machine_names(used) + " make no whole log" +
                               protocol::in_brackets(log.refusal) + ". Name a newer backup. " +
                               kToUseOwnCopyOnly);
  }
  return absl::DataLossError("this machine has no usable copy of " + describe(given.group) +
                             ": run the command at a machine that has one, or name a backup" +
                             protocol::in_brackets(used.empty() ? "" : log.refusal));
}

// A suspect copy may as well have this machine's history, with more acknowledged entries.
absl::Status check_suspects(GroupId group, const CopySummaries& summaries, RoundNum last) {
  for (const auto& [machine, copy] : summaries) {
    if (copy.use != CopyUse::kSuspect || copy.last <= last) continue;
    return absl::FailedPreconditionError(
        describe(group) + " has had a violation, so its copies are not merged. The copy on " +
        machine_name(machine) + " reaches round " + to_string(copy.last) +
        ", and this machine's only round " + to_string(last) +
        ". To keep that copy, run the command there. " + kToUseOwnCopyOnly);
  }
  return absl::OkStatus();
}

}  // namespace

absl::StatusOr<RecoveryPlan> plan_recovery(RecoveryCase given, const RecoveryWish& wish,
                                           const BackupShelf& shelf) {
  if (wish.uses_own_copy) {
    if (absl::Status own = check_own_copy(given); !own.ok()) return own;
  }
  const absl::StatusOr<BackupShelf::Found> backup = add_backup(given, wish, shelf);
  if (!backup.ok()) return backup.status();
  const CopySummaries summaries = summaries_of(given);
  const std::vector<NodeId> used = given.used();
  absl::StatusOr<Salvage::Result> log = salvage_case(given, summaries, wish.uses_own_copy);
  if (!log.ok()) return log.status();
  if (absl::Status all = check_suspects(given.group, summaries, log->last); !all.ok()) return all;

  const GroupRecord& record = given.record;
  Restoration restoration{given.group, given.self, log->new_cluster};
  if (!record.can_move) {
    restoration.identity =
        identity_of(given.name(), replace_founders(log->memory, record.present()));
    restoration.members = record.members;
  }
  std::string loss = sentences_on_log(given, *log, used, backup->path);
  for (const auto& [machine, copy] : summaries) loss += sentence_on_copy(machine, copy);
  loss += sentences_on_erasures(given, wish) + shelf.warnings();
  RecoveryPlan plan;
  plan.report = {1, restoration.identity, log->last, log->next, std::move(loss), used};
  if (wish.uses_own_copy) plan.report.unreached = given.unreached();
  plan.passed_over = backup->passed_over;
  plan.has_other_history = log->old_cluster != record.identity;
  plan.file.memory = std::move(log->memory);
  plan.file.recovery = Recovery{std::move(restoration),
                                record.annex.recoveries + 1,
                                {given.machines.members.begin(), given.machines.members.end()}};
  return plan;
}

}  // namespace synod::groups
