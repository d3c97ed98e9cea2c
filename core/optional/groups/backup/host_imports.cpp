#include "groups/backup/host_imports.hpp"

#include <chrono>
#include <filesystem>
#include <system_error>
#include <utility>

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
  run_ = std::make_shared<ImportRun>(host_.environment, static_cast<Owner&>(*this), own.cluster,
                                     waiting_.front(), *std::move(file));
  return absl::OkStatus();
}

void HostImports::begin_attempt() {
  if (waiting_.empty()) return;
  if (run_ == nullptr) {
    if (!has_read_file())
      return runtime_.wake_at(runtime_.now().after(std::chrono::milliseconds(10)));
    if (const absl::Status taken = take_file(); !taken.ok()) return on_import_ended(taken);
  }
  run_->begin_attempt(system_seed());
}

void HostImports::erase_storage(Reply<absl::Status> reply) {
  storages_.erase(waiting_.front(), std::move(reply));
}

absl::StatusOr<std::unique_ptr<Storage>> HostImports::make_storage() {
  return storage_to_fill(host_, storages_, waiting_.front(), storage_runtime_);
}

void HostImports::on_attempt_failed(const absl::Status& why) {
  if (!std::exchange(has_warned_, true)) {
    host_.workshop.log(waiting_.front(), LogLevel::kWarning,
                       "the import of " + path() + " waits: " + std::string(why.message()));
  }
  runtime_.wake_at(runtime_.now().after(host_.workshop.inherited().tuning.storage_retry));
}

void HostImports::on_import_ended(const absl::Status& refusal) {
  if (refusal.ok()) {
    // If the job fails, or a stop drops it, the next start tries again.
    (void)file_thread_.add([file = path()] { return remove_imported_file(file); });
    host_.workshop.log(waiting_.front(), LogLevel::kInfo, "imported " + path());
  } else {
    host_.workshop.log(waiting_.front(), LogLevel::kError,
                       path() + " is not imported, and stays: " + std::string(refusal.message()));
  }
  waiting_.pop_front();
  run_.reset();
  has_warned_ = false;
  runtime_.wake_at(runtime_.now());
}

}  // namespace synod::groups
