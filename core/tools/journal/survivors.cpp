#include "tools/journal/survivors.hpp"

#include <filesystem>
#include <utility>

#include "host/shared/system_seed.hpp"
#include "journal/migration_advice.hpp"
#include "protocol/values/lineage.hpp"
#include "tools/journal/disk.hpp"

namespace synod::tools {
namespace {

using namespace journal_format;

void print_unused(const std::vector<absl::Status>& snapshots, Output& output) {
  for (const absl::Status& flaw : snapshots) {
    output.print_line(flaw.ok()
                          ? "  its state is in a database, so add a backup: start the node, which "
                            "needs no quorum, run `synod backup DIR stale`, and stop it"
                          : "  skipped " + std::string(flaw.message()));
  }
}

}  // namespace

absl::Status about(const std::string& directory, const absl::Status& status) {
  return {status.code(), directory + ": " + std::string(status.message())};
}

absl::Status write_whole_file(const std::string& directory, const std::string& name,
                              std::span<const std::byte> bytes) {
  Disk disk(directory);
  FileSystem& files = disk.files();
  const std::string unfinished = "unfinished-" + name;
  auto status = disk.wait<absl::Status>([&](auto done) { files.lock(done); });
  const auto step = [&](auto begin) {
    if (status.ok()) status = disk.wait<absl::Status>(begin);
  };
  step([&](auto done) {
    files.remove(unfinished, [](const absl::Status& /*there may be none*/) {});
    files.create(unfinished, bytes.size(), done);
  });
  step([&](auto done) { files.write(unfinished, 0, bytes, true, done); });
  step([&](auto done) { files.rename(unfinished, name, done); });
  return about(directory, status);
}

absl::StatusOr<Image> read_stopped(const std::string& directory) {
  // A Disk that holds the lock opens files for writing, which fails if they are write-protected.
  // So a second Disk reads them.
  Disk holder(directory);
  Disk disk(directory);
  // Any other failure of the lock does not matter: the medium may be read-only.
  const auto locked = holder.wait<absl::Status>([&](auto done) { holder.files().lock(done); });
  if (absl::IsFailedPrecondition(locked)) {
    return absl::FailedPreconditionError("a process uses this directory: stop all nodes first");
  }
  return disk.wait<absl::StatusOr<Image>>(
      [&](auto done) { read_image(disk.files(), done, ImageFor::kRecovery); });
}

absl::Status Survivors::add(const std::string& source) {
  std::error_code error;
  const bool is_backup = std::filesystem::is_regular_file(source, error);
  return about(source, is_backup ? add_backup(source) : add_directory(source));
}

protocol::Salvage::Result Survivors::finish(NodeId survivor,
                                            std::optional<RoundNum> leap_to) const {
  if (!orphans_.empty()) {
    const Orphan& orphan = orphans_.front();
    protocol::Salvage::Result refused;
    refused.refusal = orphan.directory + ": " + orphan.label + ": " + orphan.refusal;
    return refused;
  }
  const Incarnation first =
      protocol::naming_predecessor(Incarnation(system_seed()), salvage_->old_cluster());
  return salvage_->finish(survivor, first, leap_to);
}

StreamedState Survivors::state() const {
  const bool is_used =
      newest_backup_.has_value() && newest_backup_->snapshot == salvage_->snapshot();
  return is_used && backups_ == BackupUse::kHead ? newest_backup_->state : StreamedState();
}

absl::Status Survivors::add_owner(const Owner& owner) {
  if (!salvage_.has_value()) {
    first_ = owner;
    salvage_.emplace(owner.cluster);
  }
  if (owner.cluster == first_.cluster) return absl::OkStatus();
  return absl::FailedPreconditionError("belongs to a cluster with another name: leave it out");
}

// A backup is a memory without records.
absl::Status Survivors::add_backup(const std::string& path) {
  const absl::StatusOr<BackupFile> backup = read_backup(path, backups_);
  if (!backup.ok()) return backup.status();
  if (absl::Status owned = add_owner(backup->owner); !owned.ok()) return owned;
  output_.print_line(path + ": " + describe(*backup));
  report_completeness(path, backup->completeness, output_);
  absl::Status status = add_snapshot(backup->owner, backup->snapshot);
  if (salvage_->snapshot() == backup->snapshot) newest_backup_ = *backup;
  return status;
}

absl::Status Survivors::add_snapshot(const Owner& owner, const SnapshotPtr& snapshot) {
  if (absl::Status status = add_owner(owner); !status.ok()) return status;
  if (snapshot != nullptr) {
    roll_call_.add(*snapshot);
    kinship_.add(*snapshot);
  }
  const std::string refusal = salvage_->add(protocol::Salvage::Memory{{}, snapshot}).refusal;
  return refusal.empty() ? add_orphans() : absl::DataLossError(refusal);
}

absl::Status Survivors::add_directory(const std::string& directory) {
  absl::StatusOr<Image> image = read_stopped(directory);
  if (!image.ok()) return image.status();
  const Owner owner = image->owner();
  if (owner == Owner()) {
    absl::Status status = image->scan(image->in_place).status();
    if (status == needs_migration()) return with_directory(std::move(status), directory);
    return absl::NotFoundError(
        "contains no journal that this release can read: leave it out. If it contains backups, "
        "name one of its files");
  }
  if (image->is_shared()) {
    return absl::FailedPreconditionError(
        "is the journal that the groups of a machine share, and not that of one node: name "
        "the machine's directory before it");
  }
  if (absl::Status status = add_owner(owner); !status.ok()) return status;
  if (image->incomplete.has_value()) image->copies[*image->incomplete].merge(image->in_place);
  output_.print_line(directory + ": node " + to_string(owner.node));
  for (const Problem& problem : image->unreadable) output_.print_line("  " + describe(problem));
  Scan scan = image->scan(image->in_place);
  if (scan.status().ok()) roll_call_.add(directory, *image, scan);
  absl::Status status = add_journal(directory, *image, image->in_place, std::move(scan), "journal");
  for (const auto& [set, places] : image->copies) {
    if (status.ok())
      status = add_journal(directory, *image, places, image->scan(places), set + "-*");
  }
  return status.ok() ? add_orphans() : status;
}

absl::Status Survivors::add_journal(const std::string& directory, const Image& image,
                                    const Image::Places& places, Scan scan,
                                    const std::string& label) {
  if (places.empty()) return absl::OkStatus();
  if (!scan.status().ok()) return scan.status();
  if (scan.genesis().has_value()) {
    kinship_.add(scan.records());
    return merge(image, places, std::move(scan), label);
  }
  // A refusal makes a Salvage useless, so another one is asked first.
  protocol::Salvage alone(first_.cluster);
  RoundNum marked;
  std::string refusal = salvage_journal(image, places, scan, alone, marked).holding.refusal;
  if (refusal.empty()) return merge(image, places, std::move(scan), label);
  Orphan orphan{directory, label, {}, sound_records(image, places), std::move(refusal)};
  orphan.image.in_place = places;
  for (const auto& [name, stored] : places) orphan.image.files[stored] = image.files.at(stored);
  orphans_.push_back(std::move(orphan));
  return absl::OkStatus();
}

absl::Status Survivors::add_orphans() {
  for (Orphan& orphan : std::exchange(orphans_, {})) {
    const std::optional<GenesisRecord> genesis = kinship_.genesis_for(orphan.records);
    if (!genesis.has_value()) {
      orphans_.push_back(std::move(orphan));
      continue;
    }
    Scan scan = orphan.image.scan(orphan.image.in_place);
    scan.records().emplace_back(*genesis);
    absl::Status status = merge(orphan.image, orphan.image.in_place, std::move(scan),
                                orphan.label + " of " + orphan.directory);
    if (!status.ok()) return status;
  }
  return absl::OkStatus();
}

absl::Status Survivors::merge(const Image& image, const Image::Places& places, Scan scan,
                              const std::string& label) {
  const auto [holding, is_damaged, needed, snapshot, unused_snapshots] =
      salvage_journal(image, places, std::move(scan), *salvage_, marked_);
  print_unused(unused_snapshots, output_);
  if (!holding.refusal.empty()) return absl::DataLossError(label + ": " + holding.refusal);
  std::string line =
      "  " + label + (is_damaged ? " (damaged or torn; bad batches skipped): " : ": ");
  if (holding.snapshot < needed) line += "lacks its snapshot, ";
  if (snapshot.has_value())
    line += "snapshot of round " + std::to_string(holding.snapshot.value()) + ", ";
  output_.print_line(line + "committed up to round " + std::to_string(holding.committed.value()) +
                     ", entries up to round " + std::to_string(holding.last.value()));
  return absl::OkStatus();
}

}  // namespace synod::tools
