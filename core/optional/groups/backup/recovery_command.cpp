#include "groups/backup/recovery_command.hpp"

#include <functional>
#include <utility>

#include "groups/machine/machine.hpp"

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

}  // namespace

RecoveryCommand::RecoveryCommand(HostParts host, GroupStorages& storages, RecoveryWish wish,
                                 Done done)
    : host_(std::move(host)),
      storages_(storages),
      wish_(std::move(wish)),
      done_(std::move(done)),
      runtime_(host_.strand) {}

template <class Given>
Reply<std::decay_t<Given>> RecoveryCommand::then(void (RecoveryCommand::*method)(Given)) {
  return back_at_host<std::decay_t<Given>>(host_, weak_from_this(), std::bind_front(method, this));
}

// The backups come first, so that what the command knows of the machines is new.
void RecoveryCommand::start() {
  runtime_.on_wake([this] { survey(); });
  side_.run(
      [paths = wish_.backups, hosts = host_.workshop.inherited().cluster] {
        return BackupShelf::read(paths, hosts);
      },
      then(&RecoveryCommand::on_shelf));
}

void RecoveryCommand::on_shelf(absl::StatusOr<BackupShelf> shelf) {
  if (!shelf.ok()) return fail(shelf.status());
  shelf_ = std::make_shared<const BackupShelf>(*std::move(shelf));
  survey();
}

// Without a machine to remove, that check only reads the catalog and awaits new bulletins.
void RecoveryCommand::survey() {
  host_.machine.check_removal({}, then(&RecoveryCommand::on_surveyed));
}

void RecoveryCommand::on_surveyed(const absl::Status& status) {
  const MachineShared& shared = host_.machine.shared();
  if (!status.ok()) return fail(blaming_group_0(status, "recover all groups"));
  if (!shared.knows_who_runs() || is_silence_disputed(shared.machines())) {
    return runtime_.wake_at(runtime_.now().after(shared.options.tuning.retransmit_after));
  }
  if (!shared.machines().is_upgraded) {
    return fail(absl::FailedPreconditionError(
        "this needs format 9 at group 0: run `synod upgrade` once all machines have this release"));
  }
  if (shared.catalog() == nullptr) return fail(catalog_is_lost());
  const absl::Status chosen = choose_groups(*shared.catalog());
  chosen.ok() ? begin_group() : fail(chosen);
}

absl::Status RecoveryCommand::choose_groups(const Catalog& catalog) {
  if (wish_.group != GroupId(0)) {
    left_ = {wish_.group};
    return absl::OkStatus();
  }
  const NodeOptions& own = host_.workshop.inherited();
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
      shelf_->warnings() + " Nothing was changed: to restore them, add `force`");
}

absl::Status RecoveryCommand::check_group(const Catalog& catalog, GroupId group) const {
  const MachineOptions& options = host_.machine.shared().options;
  const GroupRecord* const record = catalog.find(group);
  if (record == nullptr) return catalog.absence_of(group);
  const auto refuse = [group](const std::string& why) {
    return absl::FailedPreconditionError(describe(group) + " " + why);
  };
  if (record->identity == ClusterId()) return refuse("is not founded yet, so it has no data");
  if (!record->can_move && !record->has_member(options.id)) {
    return refuse("cannot move, so run the command on " + machine_names(ids_of(record->members)));
  }
  if (wish_.uses_own_copy && record->annex.is_suspended) return refuse("is suspended: resume it");
  if (wish_.uses_own_copy && record->awaits_recovery()) {
    return refuse("has no copy, and waits for a recovery that has begun, or for `groups restore`");
  }
  if (const absl::Status known = host_.environment.check_kind(record->plan.kind); !known.ok()) {
    return refuse("cannot run here: " + std::string(known.message()));
  }
  if (record->has_copy_on(options.id)) return absl::OkStatus();
  return check_room(catalog.loads(), options.id, options.groups_max);
}

void RecoveryCommand::begin_group() {
  const MachineShared& shared = host_.machine.shared();
  const Catalog* const catalog = shared.catalog();
  if (catalog == nullptr) return fail(catalog_is_lost());
  // Another machine may have restored it meanwhile.
  const auto is_taken = [&](GroupId group) {
    const GroupRecord* const record = catalog->find(group);
    return wish_.group == GroupId(0) && (record == nullptr || !record->annex.is_deferred);
  };
  while (!left_.empty() && is_taken(left_.back())) left_.pop_back();
  if (left_.empty()) return done_(report_);
  const GroupId group = left_.back();
  left_.pop_back();
  if (const absl::Status wrong = check_group(*catalog, group); !wrong.ok()) return fail(wrong);
  const GroupRecord& record = *catalog->find(group);
  case_ = RecoveryCase{group, record, shared.options.id, shared.machines()};
  // What an uncleared machine has is of an earlier history.
  if (!record.has_copy_on(shared.options.id) || record.import_attempt != 0 ||
      record.is_uncleared(shared.options.id)) {
    return plan();
  }
  host_.core.inspect(group, then(&RecoveryCommand::on_node));
}

// The records come first: a later snapshot covers all that they need.
void RecoveryCommand::on_node(absl::StatusOr<NodeCorePtr> node) {
  if (wish_.uses_own_copy && storages_.has_violation(case_->group)) {
    return fail(absl::DataLossError("this machine's copy of " + describe(case_->group) +
                                    " has had a violation: recover it at another machine, or "
                                    "restore a backup"));
  }
  if (wish_.uses_own_copy) case_->records = records_in(storages_, case_->group);
  if (!node.ok() || (*node)->stall().has_value()) return plan();
  node_ = *std::move(node);
  node_->run([core = node_.get(), reply = then(&RecoveryCommand::on_own_copy)]() mutable {
    const ReplicaView view = core->view();
    reply({view.applied, view.cluster, view.participation == Participation::kPassive});
  });
}

void RecoveryCommand::on_own_copy(OwnCopy own) {
  case_->own = std::move(own);
  if (!wish_.uses_own_copy) return plan();
  node_->post(&NodeCore::copy_snapshot, then(&RecoveryCommand::on_snapshot));
}

// Without one, the records may still reach back to the founding, or to a backup.
void RecoveryCommand::on_snapshot(absl::StatusOr<SnapshotPtr> snapshot) {
  case_->snapshot = std::move(snapshot).value_or(nullptr);
  plan();
}

void RecoveryCommand::plan() {
  node_ = nullptr;
  std::string of_wish = refusal_of_wish(*case_, wish_.consent);
  auto job = [given = *std::exchange(case_, std::nullopt), wish = wish_, shelf = shelf_,
              folder = storages_.imports_folder(),
              of_wish = std::move(of_wish)]() mutable -> absl::StatusOr<RecoveryPlan> {
    absl::StatusOr<RecoveryPlan> made = plan_recovery(std::move(given), wish, *shelf);
    if (!made.ok()) return made;
    if (const std::string refusal = refusal_of_plan(*made, wish, of_wish); !refusal.empty())
      return absl::FailedPreconditionError(made->report.loss + " " + refusal);
    const absl::Status status =
        write_import(folder, recovery_name(*made->file.recovery), made->file);
    if (!status.ok()) return status;
    return made;
  };
  side_.run(std::move(job), then(&RecoveryCommand::on_planned));
}

void RecoveryCommand::on_planned(absl::StatusOr<RecoveryPlan> plan) {
  if (!plan.ok()) return fail(plan.status());
  host_.workshop.log(plan->file.recovery->restoration.group, LogLevel::kWarning,
                     "an operator recovers it: " + plan->report.loss);
  plan->report.groups = report_.groups;
  report_ = std::move(plan->report);
  run_ = std::make_shared<RecoveryRun>(host_, storages_, then(&RecoveryCommand::on_run_ended));
  run_->begin(std::move(plan->file));
}

// Two machines may race for a deferred group, and the other one then restores it.
void RecoveryCommand::on_run_ended(const absl::Status& status) {
  run_.reset();
  if (!status.ok() && wish_.group != GroupId(0)) return fail(status);
  report_.groups += status.ok() ? 1 : 0;
  begin_group();
}

void RecoveryCommand::fail(const absl::Status& why) {
  if (report_.groups == 0) return done_(why);
  done_(absl::Status(why.code(), "it has restored " + std::to_string(report_.groups) +
                                     " groups, and then: " + std::string(why.message())));
}

}  // namespace synod::groups
