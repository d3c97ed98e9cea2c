#include "groups/recovery/recovery_command.hpp"

#include <algorithm>
#include <functional>
#include <utility>

#include "groups/backup/host_parts.hpp"

namespace synod::groups {
namespace {

using Consent = RecoveryWish::Consent;

std::string refusal_of_wish(const RecoveryCase& given, Consent consent) {
  const std::string life = sign_of_life(given);
  if (!life.empty() && consent != Consent::kDespiteQuorum) {
    return "Nothing was changed, because the group " + life +
           ". To end its history anyway, add `force despite-quorum`";
  }
  if (consent != Consent::kNone) return {};
  return "Nothing was changed. If its machines can return, start them instead. Otherwise add "
         "`force`";
}

// `of_wish` is the result of refusal_of_wish().
std::string refusal_of_plan(const RecoveryPlan& plan, const RecoveryWish& wish,
                            const std::string& of_wish) {
  if (!plan.has_other_history || wish.takes_other_history) return of_wish;
  return (of_wish.empty() ? "Nothing was changed" : of_wish) +
         ". If you mean this backup, also add `other-history`";
}

absl::Status catalog_is_lost() {
  return absl::UnavailableError("this machine has lost its copy of the catalog: try again");
}

absl::Status changed_meanwhile(GroupId group, const std::string& how) {
  return absl::AbortedError(describe(group) + " has changed while its copies were read (" + how +
                            "). Nothing was lost: repeat the command");
}

absl::Status unread_copy(GroupId group, const std::string& why) {
  return absl::UnavailableError("Nothing was lost, but a copy of " + describe(group) +
                                " cannot be read: " + why + ". " + kToUseOwnCopyOnly);
}

}  // namespace

RecoveryCommand::RecoveryCommand(RecoveryParts parts, CopyBorrower& borrower, RecoveryWish wish,
                                 Done done)
    : parts_(std::move(parts)),
      borrower_(borrower),
      wish_(std::move(wish)),
      done_(std::move(done)),
      stage_(wish_.uses_own_copy ? Stage::kPreview : Stage::kRestore) {}

template <class Given>
Reply<std::decay_t<Given>> RecoveryCommand::then(void (RecoveryCommand::*method)(Given)) {
  return parts_.back<std::decay_t<Given>>(weak_from_this(), std::bind_front(method, this));
}

// --- Choosing the groups -------------------------------------------------------------------------

// The backups come first, so that what the command knows of the machines is new.
void RecoveryCommand::start() {
  auto job = [shelf = shelf_, paths = wish_.backups, hosts = parts_.shared().options.cluster,
              goes_on = is_of_many()] {
    using enum BackupShelf::OnBadBackup;
    absl::StatusOr<BackupShelf> read = BackupShelf::read(paths, hosts, goes_on ? kPassOver : kFail);
    if (!read.ok()) return read.status();
    *shelf = *std::move(read);
    return absl::OkStatus();
  };
  parts_.process.run_aside(std::move(job), then(&RecoveryCommand::survey_if_ok));
}

void RecoveryCommand::survey_if_ok(const absl::Status& status) {
  status.ok() ? survey() : fail(status);
}

// Without a machine to remove, that check only reads the catalog and awaits new bulletins.
void RecoveryCommand::survey() {
  parts_.machine.check_removal({}, then(&RecoveryCommand::on_surveyed));
}

void RecoveryCommand::on_surveyed(const absl::Status& status) {
  const MachineShared& shared = parts_.shared();
  if (!status.ok()) {
    return fail(blaming_group_0(
        status, "check the network. Only if their disks are lost for good, recover all groups"));
  }
  if (!shared.knows_who_runs() || is_silence_disputed(shared.machines())) {
    return parts_.after(shared.options.tuning.retransmit_after, weak_from_this(),
                        [this] { survey(); });
  }
  if (shared.catalog() == nullptr) return fail(catalog_is_lost());
  const absl::Status chosen = choose_groups(*shared.catalog());
  chosen.ok() ? begin_group() : fail(chosen);
}

absl::Status RecoveryCommand::choose_groups(const Catalog& catalog) {
  if (!is_of_many()) {
    left_ = {wish_.group};
    return absl::OkStatus();
  }
  note_passed_over(shelf_->passed_over());
  const MachineOptions& own = parts_.shared().options;
  for (const auto& [group, record] : catalog.groups()) {
    const bool fits = record.annex.is_deferred && (record.can_move || record.has_member(own.id));
    if (fits && shelf_->holds(group, ClusterId::of(record.name(group, own.cluster)))) {
      left_.push_back(group);
    }
  }
  if (wish_.consent != Consent::kNone) return absl::OkStatus();
  return absl::FailedPreconditionError(
      "these backups hold " + std::to_string(left_.size()) +
      " deferred groups that can run on this machine. Their later entries are lost, even "
      "acknowledged ones." +
      shelf_->warnings() + sentence_on_passed_over() +
      " Nothing was changed: to restore them, add `force`");
}

absl::Status RecoveryCommand::check_group(const Catalog& catalog, GroupId group) const {
  const MachineOptions& options = parts_.shared().options;
  const GroupRecord* const record = catalog.find(group);
  if (record == nullptr) return catalog.absence_of(group);
  const auto refuse = [group](const std::string& why) {
    return absl::FailedPreconditionError(describe(group) + " " + why);
  };
  if (record->identity == ClusterId()) return refuse("is not founded yet, so it has no data");
  if (!record->can_move && !record->has_member(options.id)) {
    return refuse("cannot move, so run the command on " + machine_names(ids_of(record->members)));
  }
  if (wish_.uses_own_copy && record->awaits_recovery()) {
    return refuse("has no copy, and waits for a recovery that has begun, or for `groups restore`");
  }
  if (const absl::Status known = parts_.shared().environment.check_kind(record->plan.kind);
      !known.ok()) {
    return refuse("cannot run here: " + std::string(known.message()));
  }
  if (record->has_copy_on(options.id)) return absl::OkStatus();
  return check_room(catalog.loads(), options.id, options.groups_max);
}

void RecoveryCommand::begin_group() {
  const MachineShared& shared = parts_.shared();
  const Catalog* const catalog = shared.catalog();
  if (catalog == nullptr) return fail(catalog_is_lost());
  // Another machine may have restored it meanwhile.
  const auto is_taken = [&](GroupId group) {
    const GroupRecord* const record = catalog->find(group);
    return record == nullptr || !record->annex.is_deferred;
  };
  for (; is_of_many() && !left_.empty(); left_.pop_back()) {
    if (is_taken(left_.back())) continue;
    const absl::Status fits = check_group(*catalog, left_.back());
    if (fits.ok()) break;
    note_passed_over({describe(left_.back()) + ": " + std::string(fits.message())});
  }
  if (left_.empty()) return finish();
  const GroupId group = left_.back();
  left_.pop_back();
  if (const absl::Status wrong = check_group(*catalog, group); !wrong.ok()) return fail(wrong);
  const GroupRecord& record = *catalog->find(group);
  case_ = RecoveryCase{group, record, shared.options.id, shared.machines()};
  if (wish_.uses_own_copy && record.annex.is_suspended) return take_over_suspension();
  if (!std::ranges::contains(case_.holders(), case_.self)) return plan(case_);
  parts_.machine.inspect(group, then(&RecoveryCommand::on_node));
}

// An interrupted recovery may have left it. The preview needs nodes that run.
void RecoveryCommand::take_over_suspension() {
  if (refusal_of_wish(case_, wish_.consent).empty()) {
    return resume_group(then(&RecoveryCommand::survey_if_ok));
  }
  fail(absl::FailedPreconditionError(
      describe(case_.group) +
      " is suspended, by an operator or by a recovery: resume it, unless that is still under way"));
}

// --- Reading the copies --------------------------------------------------------------------------

void RecoveryCommand::on_node(const absl::StatusOr<GroupNodePtr>& node) {
  if (!node.ok() || !(*node)->stall().empty()) return find_sources();
  (*node)->status(then(&RecoveryCommand::on_own_status));
}

void RecoveryCommand::on_own_status(const NodeStatus& status) {
  case_.own = {status.applied, status.cluster, status.participation == Participation::kPassive};
  find_sources();
}

// These machines run and have a copy, so the recovery must read it.
std::vector<NodeId> RecoveryCommand::lenders_of(const RecoveryCase& given) const {
  std::vector<NodeId> ids = given.holders();
  std::erase_if(ids, [&](NodeId machine) {
    const bool runs = given.machines.heard.contains(machine) || given.runs_unheard(machine);
    return !runs || (wish_.ignores_other_copies && machine != given.self);
  });
  return ids;
}

void RecoveryCommand::find_sources() {
  if (stage_ == Stage::kRestore) return plan(case_);
  std::vector<NodeId> cut_off = lenders_of(case_);
  std::erase_if(cut_off, [this](NodeId machine) { return !case_.runs_unheard(machine); });
  if (cut_off.empty()) return gather(CopyPortion::kRecords);
  fail(unread_copy(case_.group, "only other machines hear " + machine_names(cut_off) +
                                    ", so check the network"));
}

void RecoveryCommand::gather(CopyPortion portion) {
  gathering_ = std::make_shared<CopyGathering>(parts_, borrower_, case_,
                                               then(&RecoveryCommand::on_gathered));
  gathering_->start(lenders_of(case_), portion);
}

void RecoveryCommand::on_gathered(absl::StatusOr<RecoveryCase> gathered) {
  gathering_.reset();
  if (!gathered.ok()) {
    return fail(unread_copy(case_.group, std::string(gathered.status().message())));
  }
  const std::vector<NodeId> previewed = std::exchange(used_, gathered->used());
  if (!std::ranges::includes(used_, previewed)) {
    return fail(changed_meanwhile(case_.group, "a copy has become unusable"));
  }
  case_.snapshot = gathered->snapshot;
  plan(*std::move(gathered));
}

// --- Planning ------------------------------------------------------------------------------------

// The preview has shown that the copies make a log. So a later failure means that one of them has
// gone on meanwhile, and has replaced records that the snapshot does not cover.
void RecoveryCommand::plan(RecoveryCase given) {
  given.incarnation = Incarnation(parts_.process.random() | 1);
  given.leap_to = parts_.process.leap_to();
  auto job = [given = std::move(given), wish = wish_, shelf = shelf_, result = plan_,
              files = parts_.files, stage = stage_]() mutable -> absl::Status {
    const GroupId group = given.group;
    const std::string of_wish = refusal_of_wish(given, wish.consent);
    absl::StatusOr<RecoveryPlan> made = plan_recovery(std::move(given), wish, *shelf);
    if (!made.ok() && stage == Stage::kSuspended)
      return changed_meanwhile(group, "it has gone on, so stop its clients");
    if (!made.ok()) return made.status();
    if (const std::string refusal = refusal_of_plan(*made, wish, of_wish); !refusal.empty())
      return absl::FailedPreconditionError(made->report.loss + " " + refusal);
    if (stage == Stage::kPreview) return absl::OkStatus();
    *result = *std::move(made);
    return files->write(result->file);
  };
  parts_.process.run_aside(std::move(job), then(&RecoveryCommand::on_planned));
}

void RecoveryCommand::on_planned(const absl::Status& status) {
  if (!status.ok() && !is_of_many()) return fail(status);
  if (!status.ok()) {
    note_passed_over({describe(case_.group) + ": " + std::string(status.message())});
    return begin_group();
  }
  note_passed_over(plan_->passed_over);
  if (stage_ == Stage::kPreview) {
    stage_ = Stage::kSuspended;
    return parts_.shared().append({Suspension{case_.group, true}},
                                  then(&RecoveryCommand::on_suspended));
  }
  const std::string change = stage_ == Stage::kSuspended ? what_has_changed() : "";
  if (change.empty()) return run_plan();
  parts_.remove_file(recovery_name(*plan_->file.recovery), weak_from_this(),
                     [this, change] { fail(changed_meanwhile(case_.group, change)); });
}

void RecoveryCommand::on_suspended(const absl::Status& status) {
  status.ok() ? gather(CopyPortion::kLastRecords) : fail(status);
}

std::string RecoveryCommand::what_has_changed() const {
  MachineShared& shared = parts_.shared();
  shared.look_at_machines();
  const Catalog* const catalog = shared.catalog();
  const GroupRecord* const record = catalog != nullptr ? catalog->find(case_.group) : nullptr;
  if (record == nullptr) return "this machine's catalog no longer has it";
  if (!record->annex.is_suspended) return "it was resumed";
  const RecoveryCase present{case_.group, *record, case_.self, shared.machines()};
  if (present.holders() != case_.holders()) return "it has moved";
  const bool are_all_read = std::ranges::includes(lenders_of(case_), lenders_of(present));
  return are_all_read ? "" : "a machine with a copy has returned";
}

// --- Ending --------------------------------------------------------------------------------------

void RecoveryCommand::run_plan() {
  case_.snapshot = nullptr;
  parts_.process.log(case_.group, LogLevel::kWarning,
                     "an operator recovers it: " + plan_->report.loss);
  plan_->report.groups = report_.groups;
  report_ = std::move(plan_->report);
  run_ = std::make_shared<RecoveryRun>(parts_, then(&RecoveryCommand::on_run_ended));
  run_->begin(std::move(plan_->file));
}

// Two machines may race for a deferred group, and the other one then restores it.
void RecoveryCommand::on_run_ended(const absl::Status& status) {
  run_.reset();
  if (!status.ok() && !is_of_many()) return fail(status);
  if (!status.ok() && !absl::IsAborted(status)) {
    note_passed_over({describe(case_.group) + ": " + std::string(status.message())});
  }
  report_.groups += status.ok() ? 1 : 0;
  begin_group();
}

// Another machine's recovery may rely on the same suspension. So the entry also uses up the number
// of the next recovery, which then cannot begin (catalog_recoveries.cpp).
void RecoveryCommand::resume_group(Reply<absl::Status> reply) {
  const Catalog* const catalog = parts_.shared().catalog();
  const GroupRecord* const present = catalog != nullptr ? catalog->find(case_.group) : nullptr;
  const GroupRecord& record = present != nullptr ? *present : case_.record;
  const Recovery withdrawal{{case_.group, case_.self, ClusterId()},
                            record.annex.recoveries + 1,
                            {},
                            RecoveryStep::kResume,
                            parts_.process.random() | 1};
  parts_.shared().append({withdrawal, Suspension{case_.group, false}}, std::move(reply));
}

void RecoveryCommand::note_passed_over(const std::vector<std::string>& reasons) {
  passed_over_.append_range(reasons);
}

std::string RecoveryCommand::sentence_on_passed_over() const {
  constexpr std::size_t kNamedMax = 10;
  std::string text;
  for (std::size_t place = 0; place < std::min(passed_over_.size(), kNamedMax); ++place) {
    text.append(place == 0 ? " It passes over these: " : "; ").append(passed_over_[place]);
  }
  if (passed_over_.size() > kNamedMax) {
    text += "; and " + std::to_string(passed_over_.size() - kNamedMax) + " more";
  }
  return text.empty() ? text : text + ".";
}

void RecoveryCommand::finish() {
  if (passed_over_.empty()) return done_(report_);
  done_(absl::FailedPreconditionError("it has restored " + std::to_string(report_.groups) +
                                      " groups." + sentence_on_passed_over()));
}

void RecoveryCommand::fail(const absl::Status& why) {
  if (stage_ == Stage::kSuspended) {
    const auto report = [this, why](const absl::Status& resumed) {
      if (resumed.ok()) return done_(why);
      done_(absl::Status(why.code(), std::string(why.message()) +
                                         ". The group may stay suspended until you repeat the "
                                         "command, or resume it"));
    };
    return resume_group(parts_.back<absl::Status>(weak_from_this(), report));
  }
  if (report_.groups == 0) return done_(why);
  done_(absl::Status(why.code(), "it has restored " + std::to_string(report_.groups) +
                                     " groups, and then: " + std::string(why.message())));
}

}  // namespace synod::groups
