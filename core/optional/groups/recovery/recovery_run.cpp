#include "groups/recovery/recovery_run.hpp"

#include <chrono>
#include <functional>
#include <utility>

namespace synod::groups {
namespace {

constexpr Duration kRecoveryLooksEvery = std::chrono::milliseconds(10);

}  // namespace

template <class Given>
Reply<std::decay_t<Given>> RecoveryRun::then(void (RecoveryRun::*method)(Given)) {
  return parts_.back<std::decay_t<Given>>(weak_from_this(), std::bind_front(method, this));
}

void RecoveryRun::begin(ImportFile file) {
  name_ = recovery_name(*file.recovery);
  take(std::move(file));
  record(RecoveryStep::kBegin);
}

void RecoveryRun::resume(const std::string& name) {
  name_ = name;
  const auto file = std::make_shared<ImportFile>();
  auto read = [files = parts_.files, name, file] {
    absl::StatusOr<ImportFile> found = files->read(name);
    if (!found.ok()) return found.status();
    *file = *std::move(found);
    return absl::OkStatus();
  };
  const auto go_on = [this, file](const absl::Status& status) {
    on_read(status, std::move(*file));
  };
  parts_.process.run_aside(std::move(read), parts_.back<absl::Status>(weak_from_this(), go_on));
}

void RecoveryRun::on_read(const absl::Status& status, ImportFile file) {
  const NodeId self = parts_.shared().options.id;
  if (status.ok() && file.recovery.has_value() && file.recovery->restoration.survivor == self) {
    take(std::move(file));
    return record(RecoveryStep::kResume);
  }
  const std::string why(status.ok() ? "is no recovery of this machine" : status.message());
  parts_.process.log(GroupId(0), LogLevel::kError,
                     parts_.files->path_of(name_) + " " + why +
                         ". If its group waits for it, use `synod groups restore`");
  done_(absl::DataLossError(why));
}

void RecoveryRun::take(ImportFile file) {
  recovery_ = *std::move(file.recovery);
  filler_ =
      std::make_shared<StorageFiller>(parts_.shared().environment, group(), std::move(file.memory));
}

void RecoveryRun::record(RecoveryStep step) {
  recovery_.step = step;
  if (step != RecoveryStep::kFinish) recovery_.attempt = parts_.process.random() | 1;
  parts_.shared().environment.append(entry_of({recovery_}), then(&RecoveryRun::on_recorded));
}

void RecoveryRun::on_recorded(const absl::Status& status) {
  recorded_at_ = parts_.shared().now();
  status.ok() ? await_clearances() : retry(status);
}

// The machine shows no catalog that is older than the last entry of this run.
const GroupRecord* RecoveryRun::check_attempt() {
  const Catalog* const catalog = parts_.shared().catalog();
  const GroupRecord* const record = catalog != nullptr ? catalog->find(group()) : nullptr;
  if (catalog == nullptr) {
    retry(absl::UnavailableError("this machine has lost its copy of the catalog"));
  } else if (record == nullptr || record->identity != recovery_.restoration.identity) {
    end(absl::AbortedError(
        "the recovery of " + describe(group()) +
        " does not count: it was interrupted before it began, or the group has "
        "been removed or recovered otherwise. Look at the group before you repeat it"));
  } else if (!record->awaits_recovery()) {
    end(absl::OkStatus());
  } else if (record->import_attempt != recovery_.attempt) {
    retry(absl::AbortedError("an earlier attempt was recorded late"));
  } else {
    return record;
  }
  return nullptr;
}

std::vector<NodeId> RecoveryRun::awaited(const GroupRecord& record) const {
  const MachineShared& shared = parts_.shared();
  const Machines& machines = shared.machines();
  const bool knows_who_runs = !machines.members.empty() && shared.knows_who_runs();
  std::vector<NodeId> ids = ids_of(record.members);
  std::erase_if(ids, [&](NodeId id) {
    if (id == shared.options.id)
      return !record.is_uncleared(id) && !parts_.machine.is_leaving(group());
    const bool runs = machines.members.contains(id) && machines.heard.contains(id);
    return !record.is_uncleared(id) || (knows_who_runs && !runs);
  });
  return ids;
}

void RecoveryRun::await_clearances() {
  const GroupRecord* const record = check_attempt();
  if (record == nullptr) return;
  const std::vector<NodeId> slow = awaited(*record);
  if (slow.empty()) return parts_.process.erase_storage(group(), then(&RecoveryRun::on_erased));
  if (parts_.shared().now().since(recorded_at_) >
      5 * parts_.shared().options.tuning.idle_interval) {
    warn("the old copy is not erased yet on " + machine_names(slow) +
         ". Read the log there. If the group hangs, restart that process");
  }
  parts_.after(kRecoveryLooksEvery, weak_from_this(), [this] { await_clearances(); });
}

// Another recovery may have cleared this machine meanwhile, and then expects no storage here.
void RecoveryRun::on_erased(const absl::Status& status) {
  if (!status.ok()) return retry(status);
  if (check_attempt() == nullptr) return;
  filler_->fill(parts_.process.make_storage(group()), then(&RecoveryRun::on_filled));
}

void RecoveryRun::on_filled(const absl::Status& status) {
  status.ok() ? record(RecoveryStep::kFinish) : retry(status);
}

void RecoveryRun::retry(const absl::Status& why) {
  warn(std::string(why.message()));
  parts_.after(parts_.shared().options.tuning.storage_retry, weak_from_this(),
               [this] { record(RecoveryStep::kResume); });
}

void RecoveryRun::warn(const std::string& why) {
  if (std::exchange(warning_, why) == why) return;
  parts_.process.log(group(), LogLevel::kWarning, "its recovery waits: " + why);
}

// If the file stays, the next start removes it.
void RecoveryRun::end(const absl::Status& outcome) {
  filler_.reset();
  parts_.process.log(group(), LogLevel::kWarning,
                     outcome.ok() ? "it is recovered on this machine, as cluster " +
                                        to_string(recovery_.restoration.identity)
                                  : std::string(outcome.message()));
  parts_.remove_file(name_, weak_from_this(), [this, outcome] { done_(outcome); });
}

}  // namespace synod::groups
