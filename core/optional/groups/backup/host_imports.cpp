#include "groups/backup/host_imports.hpp"

#include <chrono>
#include <filesystem>
#include <system_error>
#include <utility>

#include "groups/catalog/catalog.hpp"
#include "host/shared/system_seed.hpp"

namespace synod::groups {
namespace {

posix::SideThread::Report remove_imported_file(const std::string& file) {
  std::error_code ignored;
  std::filesystem::remove(file, ignored);
  return [] {};
}

}  // namespace

HostImports::HostImports(HostParts host, GroupStorages& storages)
    : host_(std::move(host)), storages_(storages), runtime_(host_.strand) {}

void HostImports::start() {
  namespace fs = std::filesystem;
  std::error_code error;
  for (fs::directory_iterator each(storages_.imports_folder(), error), end; !error && each != end;
       each.increment(error)) {
    if (const auto group = group_of_import(each->path().filename())) waiting_.push_back(*group);
  }
  recoveries_.start();
  runtime_.on_wake([this] { begin_attempt(); });
  begin_attempt();
}

Reply<absl::Status> HostImports::then(void (HostImports::*method)()) {
  return back_at_host<absl::Status>(host_, weak_from_this(),
                                    [this, method](const absl::Status& status) {
                                      status.ok() ? (this->*method)() : retry(status);
                                    });
}

std::string HostImports::path() const {
  return storages_.imports_folder() + "/" + import_name(waiting_.front());
}

bool HostImports::has_read_file() {
  if (reading_.valid()) return reading_.wait_for(Duration::zero()) == std::future_status::ready;
  std::promise<absl::StatusOr<ImportFile>> read;
  reading_ = read.get_future();
  auto job = [file = path(), read = std::move(read)]() mutable -> posix::SideThread::Report {
    read.set_value(read_import(file));
    return [] {};
  };
  if (!file_thread_.add(std::move(job))) reading_ = {};
  return false;
}

absl::Status HostImports::take_file() {
  absl::StatusOr<ImportFile> file = reading_.get();
  if (!file.ok()) return file.status();
  const NodeOptions& own = host_.workshop.inherited();
  const ImportLabel& label = file->label;
  if (file->recovery.has_value() || label.cluster != ClusterId::of(own.cluster) ||
      label.genesis.survivor->member.id != own.id) {
    return absl::FailedPreconditionError("it was made for another machine");
  }
  if (absl::Status known = host_.workshop.check_kind(label.kind); !known.ok()) return known;
  const GroupId group = waiting_.front();
  const ClusterId name = ClusterId::of(own.cluster + "/" + std::to_string(group.value()));
  adoption_ = {.group = group,
               .machine = own.id,
               .plan = {.kind = label.kind, .copies = label.copies},
               .cluster = "",
               .identity = identity_of(name, label.genesis),
               .groups_max = UINT64_MAX,
               .members = label.genesis.cluster().members};
  filler_ = std::make_shared<StorageFiller>(host_, storages_, std::move(file->memory));
  return absl::OkStatus();
}

void HostImports::begin_attempt() {
  if (waiting_.empty()) return;
  if (filler_ == nullptr) {
    if (!has_read_file())
      return runtime_.wake_at(runtime_.now().after(std::chrono::milliseconds(10)));
    if (const absl::Status taken = take_file(); !taken.ok()) return end_file(taken);
  }
  adoption_.attempt = system_seed() | 1;
  adoption_.is_stored = false;
  record();
}

void HostImports::record() {
  host_.environment.append(
      entry_of({adoption_}),
      back_at_host<absl::Status>(host_, weak_from_this(),
                                 [this](const absl::Status& status) { on_recorded(status); }));
}

// The catalog tells a refusal from an append that has failed.
void HostImports::on_recorded(const absl::Status& status) {
  const Catalog* const catalog = host_.environment.catalog();
  const GroupRecord* const known = catalog != nullptr ? catalog->find(adoption_.group) : nullptr;
  const bool is_own = known != nullptr && known->identity == adoption_.identity;
  if (catalog != nullptr && !is_own && (known != nullptr || catalog->is_removed(adoption_.group))) {
    return end_file(absl::AlreadyExistsError(
        "this id is in use, or was removed. To choose another one, rename the file"));
  }
  if (!status.ok()) return retry(status);
  if (is_own && known->import_attempt == 0) return end_file(absl::OkStatus());
  if (!is_own || adoption_.is_stored || known->import_attempt != adoption_.attempt) {
    return retry(absl::AbortedError("the catalog has changed meanwhile"));
  }
  storages_.erase(adoption_.group, then(&HostImports::fill_storage));
}

void HostImports::fill_storage() {
  filler_->fill(adoption_.group, then(&HostImports::record_as_stored));
}

void HostImports::record_as_stored() {
  adoption_.is_stored = true;
  record();
}

void HostImports::retry(const absl::Status& why) {
  if (!std::exchange(has_warned_, true)) {
    host_.workshop.log(waiting_.front(), LogLevel::kWarning,
                       "the import of " + path() + " waits: " + std::string(why.message()));
  }
  runtime_.wake_at(runtime_.now().after(host_.workshop.inherited().tuning.storage_retry));
}

void HostImports::end_file(const absl::Status& refusal) {
  if (refusal.ok()) {
    // If the job fails, or a stop drops it, the next start tries again.
    (void)file_thread_.add([file = path()] { return remove_imported_file(file); });
    host_.workshop.log(waiting_.front(), LogLevel::kInfo, "imported " + path());
  } else {
    host_.workshop.log(waiting_.front(), LogLevel::kError,
                       path() + " is not imported, and stays: " + std::string(refusal.message()));
  }
  waiting_.pop_front();
  filler_.reset();
  has_warned_ = false;
  runtime_.wake_at(runtime_.now());
}

}  // namespace synod::groups
