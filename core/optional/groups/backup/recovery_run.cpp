#include "groups/backup/recovery_run.hpp"

#include <chrono>
#include <filesystem>
#include <functional>
#include <system_error>
#include <utility>

#include "groups/machine/machine.hpp"
#include "host/shared/system_seed.hpp"

namespace synod::groups {
namespace {

constexpr Duration kRecoveryLooksEvery = std::chrono::milliseconds(10);

}  // namespace

RecoveryRun::RecoveryRun(HostParts host, GroupStorages& storages, Reply<absl::Status> done)
    : host_(std::move(host)), storages_(storages), done_(std::move(done)), runtime_(host_.strand) {
  runtime_.on_wake([this] { std::exchange(on_wake_, nullptr)(); });
}

template <class Given>
Reply<std::decay_t<Given>> RecoveryRun::then(void (RecoveryRun::*method)(Given)) {
  return back_at_host<std::decay_t<Given>>(host_, weak_from_this(), std::bind_front(method, this));
}

void RecoveryRun::after(Duration delay, Task task) {
  on_wake_ = std::move(task);
  runtime_.wake_at(runtime_.now().after(delay));
}

void RecoveryRun::begin(ImportFile file) {
  path_ = storages_.imports_folder() + "/" + recovery_name(*file.recovery);
  take(std::move(file));
  record(RecoveryStep::kBegin);
}

void RecoveryRun::resume(const std::string& name) {
  path_ = storages_.imports_folder() + "/" + name;
  side_.run([path = path_] { return read_import(path); }, then(&RecoveryRun::on_read));
}

void RecoveryRun::on_read(absl::StatusOr<ImportFile> file) {
  const NodeId self = host_.workshop.inherited().id;
  if (file.ok() && file->recovery.has_value() && file->recovery->restoration.survivor == self) {
    take(*std::move(file));
    return record(RecoveryStep::kResume);
  }
  const std::string why(file.ok() ? "is no recovery of this machine" : file.status().message());
  host_.workshop.log(GroupId(0), LogLevel::kError,
                     path_ + " " + why + ". If its group waits for it, use `synod groups restore`");
  done_(absl::DataLossError(why));
}

void RecoveryRun::take(ImportFile file) {
  recovery_ = *std::move(file.recovery);
  filler_ = std::make_shared<StorageFiller>(host_.environment, group(), std::move(file.memory));
}

void RecoveryRun::record(RecoveryStep step) {
  recovery_.step = step;
  if (step != RecoveryStep::kFinish) recovery_.attempt = system_seed() | 1;
  host_.environment.append(entry_of({recovery_}), then(&RecoveryRun::on_recorded));
}

void RecoveryRun::on_recorded(const absl::Status& status) {
  recorded_at_ = runtime_.now();
  status.ok() ? await_clearances() : retry(status);
}

// The machine shows no catalog that is older than the last entry of this run.
const GroupRecord* RecoveryRun::check_attempt() {
  const Catalog* const catalog = host_.machine.shared().catalog();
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
  const MachineShared& shared = host_.machine.shared();
  const Machines& machines = shared.machines();
  const bool knows_who_runs = !machines.members.empty() && shared.knows_who_runs();
  std::vector<NodeId> ids = ids_of(record.members);
  std::erase_if(ids, [&](NodeId id) {
    if (id == shared.options.id)
      return !record.is_uncleared(id) && !host_.machine.is_leaving(group());
    const bool runs = machines.members.contains(id) && machines.heard.contains(id);
    return !record.is_uncleared(id) || (knows_who_runs && !runs);
  });
  return ids;
}

void RecoveryRun::await_clearances() {
  const GroupRecord* const record = check_attempt();
  if (record == nullptr) return;
  const std::vector<NodeId> slow = awaited(*record);
  if (slow.empty()) return storages_.erase(group(), then(&RecoveryRun::on_erased));
  if (runtime_.now().since(recorded_at_) > 5 * host_.workshop.inherited().tuning.idle_interval) {
    warn("the old copy is not erased yet on " + machine_names(slow) +
         ". Read the log there. If the group hangs, restart that process");
  }
  after(kRecoveryLooksEvery, [this] { await_clearances(); });
}

// Another recovery may have cleared this machine meanwhile, and then expects no storage here.
void RecoveryRun::on_erased(const absl::Status& status) {
  if (!status.ok()) return retry(status);
  if (check_attempt() == nullptr) return;
  filler_->fill(storage_to_fill(host_, storages_, group(), storage_runtime_),
                then(&RecoveryRun::on_filled));
}

void RecoveryRun::on_filled(const absl::Status& status) {
  status.ok() ? record(RecoveryStep::kFinish) : retry(status);
}

void RecoveryRun::retry(const absl::Status& why) {
  warn(std::string(why.message()));
  after(host_.workshop.inherited().tuning.storage_retry, [this] { record(RecoveryStep::kResume); });
}

void RecoveryRun::warn(const std::string& why) {
  if (std::exchange(warning_, why) == why) return;
  host_.workshop.log(group(), LogLevel::kWarning, "its recovery waits: " + why);
}

// If the file stays, the next start removes it.
void RecoveryRun::end(const absl::Status& outcome) {
  filler_.reset();
  host_.workshop.log(group(), LogLevel::kWarning,
                     outcome.ok() ? "it is recovered on this machine, as cluster " +
                                        to_string(recovery_.restoration.identity)
                                  : std::string(outcome.message()));
  const auto remove = [path = path_] {
    std::error_code ignored;
    std::filesystem::remove(path, ignored);
    return absl::OkStatus();
  };
  side_.run(remove, back_at_host<absl::Status>(
                        host_, weak_from_this(),
                        [this, outcome](const absl::Status& /*removed*/) { done_(outcome); }));
}

}  // namespace synod::groups
