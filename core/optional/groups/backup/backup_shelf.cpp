#include "groups/backup/backup_shelf.hpp"

#include <filesystem>
#include <fstream>
#include <system_error>
#include <utility>

#include <synod/fields.hpp>

#include "groups/backup/offline_catalog.hpp"
#include "journal/scan.hpp"
#include "protocol/snapshots/snapshot_codec.hpp"

namespace synod::groups {
namespace {

absl::Status about_backup(const std::string& path, const absl::Status& status) {
  return {status.code(), path + ": " + std::string(status.message())};
}

Bytes first_bytes_of(const std::string& path, std::uint64_t size) {
  Bytes bytes(size);
  std::ifstream file(path, std::ios::binary);
  file.read(reinterpret_cast<char*>(bytes.data()), static_cast<std::streamsize>(size));
  bytes.resize(static_cast<std::size_t>(file.gcount()));
  return bytes;
}

absl::StatusOr<journal_format::SnapshotHeader> header_of_single(const std::string& path) {
  journal_format::SnapshotHeader header;
  const Bytes bytes = first_bytes_of(path, journal_format::kHeaderBytes);
  if (get(bytes, header) == journal_format::HeaderKind::kSound) return header;
  return absl::DataLossError("is no backup that this release can read, or it is damaged");
}

absl::StatusOr<SnapshotPtr> read_single(const std::string& path) {
  const auto header = header_of_single(path);
  if (!header.ok()) return header.status();
  std::error_code error;
  const std::uint64_t size = std::filesystem::file_size(path, error);
  return journal_format::read_snapshot(header->owner, header->memory, header->round,
                                       first_bytes_of(path, error ? 0 : size));
}

// Without a catalog that this release can read, the other groups may still be of use.
std::map<GroupId, std::string> kinds_in(const std::string& path,
                                        const std::vector<ArchiveBlock>& blocks) {
  std::map<GroupId, std::string> kinds;
  for (const ArchiveBlock& block : blocks) {
    if (block.kind != BlockKind::kSnapshot || block.group != GroupId(0)) continue;
    const absl::StatusOr<SnapshotPtr> snapshot = read_snapshot_block(path, block);
    OfflineCatalog saved;
    if (!snapshot.ok() || !saved.load({{}, *snapshot}).ok()) continue;
    for (const auto& [group, record] : saved.catalog().groups()) kinds[group] = record.plan.kind;
  }
  return kinds;
}

}  // namespace

absl::StatusOr<BackupShelf> BackupShelf::read(const std::vector<std::string>& paths,
                                              const std::string& hosts, OnBadBackup on_bad) {
  BackupShelf shelf;
  shelf.on_bad_ = on_bad;
  for (const std::string& path : paths) {
    absl::Status status = shelf.add(path, hosts);
    if (status.ok()) continue;
    if (on_bad == OnBadBackup::kFail) return status;
    shelf.passed_over_.emplace_back(status.message());
  }
  return shelf;
}

absl::Status BackupShelf::add(const std::string& path, const std::string& hosts) {
  std::error_code error;
  if (std::filesystem::is_directory(path, error))
    return absl::NotFoundError(path + " is a directory: name a backup in it");
  if (!std::filesystem::is_regular_file(path, error) || !std::ifstream(path)) {
    return absl::NotFoundError(path + " is no file that the server can read");
  }
  const absl::Status status = is_archive(path) ? add_archive(path, hosts) : add_single(path);
  return status.ok() ? status : about_backup(path, status);
}

absl::Status BackupShelf::add_archive(const std::string& path, const std::string& hosts) {
  const absl::StatusOr<std::vector<ArchiveBlock>> blocks = read_archive(path);
  if (!blocks.ok()) return blocks.status();
  if (blocks->front().kind != BlockKind::kBackupLabel) {
    return absl::FailedPreconditionError("is no backup of groups");
  }
  const absl::StatusOr<Bytes> body = read_block(path, blocks->front());
  if (!body.ok()) return body.status();
  if (BackupLabel label; !from_bytes(*body, label) || label.cluster.text() != hosts) {
    return absl::FailedPreconditionError("belongs to a cluster with another name");
  }
  warn_if_stale(path, completeness_in_blocks(*blocks));
  std::map<GroupId, std::string> kinds = kinds_in(path, *blocks);
  for (const ArchiveBlock& block : *blocks) {
    if (block.kind != BlockKind::kSnapshot) continue;
    by_group_.emplace(block.group, Place{path, block, kinds[block.group]});
  }
  return absl::OkStatus();
}

absl::Status BackupShelf::add_single(const std::string& path) {
  const auto header = header_of_single(path);
  if (!header.ok()) return header.status();
  warn_if_stale(path, journal_format::completeness_in_field(header->memory.value()));
  by_name_.emplace(header->owner.cluster, Place{path, std::nullopt});
  return absl::OkStatus();
}

void BackupShelf::warn_if_stale(const std::string& path,
                                journal_format::Completeness completeness) {
  if (completeness != journal_format::Completeness::kKnownStale) return;
  warnings_ += " " + path + " is " + explain_completeness(completeness) + ".";
}

std::vector<BackupShelf::Place> BackupShelf::places_of(GroupId group, ClusterId name) const {
  std::vector<Place> places;
  for (auto [each, end] = by_group_.equal_range(group); each != end; ++each) {
    places.push_back(each->second);
  }
  for (auto [each, end] = by_name_.equal_range(name); each != end; ++each) {
    places.push_back(each->second);
  }
  return places;
}

bool BackupShelf::holds(GroupId group, ClusterId name) const {
  return by_group_.contains(group) || by_name_.contains(name);
}

absl::StatusOr<SnapshotPtr> BackupShelf::snapshot_at(const Place& place, GroupId group,
                                                     ClusterId name, ClusterId& identity) {
  const std::string& path = place.path;
  absl::StatusOr<SnapshotPtr> snapshot =
      place.block.has_value() ? read_snapshot_block(path, *place.block) : read_single(path);
  if (!snapshot.ok()) return about_backup(path, snapshot.status());
  const std::optional<protocol::SnapshotHead> head = protocol::head_of(**snapshot);
  if (!head.has_value() || protocol::is_stub(**snapshot)) {
    return absl::FailedPreconditionError(path + " has no state that this release can read");
  }
  const ClusterId found = identity_of(name, head->membership.genesis);
  if (identity != ClusterId() && found != identity) {
    return absl::FailedPreconditionError(
        path + " has another history of " + describe(group) +
        ", from before or after a recovery. To return to it, name it alone in `groups restore`");
  }
  identity = found;
  return snapshot;
}

absl::StatusOr<BackupShelf::Found> BackupShelf::newest(GroupId group, ClusterId name,
                                                       ClusterId identity) const {
  Found best;
  absl::Status refusal;
  for (const Place& place : places_of(group, name)) {
    const absl::StatusOr<SnapshotPtr> snapshot = snapshot_at(place, group, name, identity);
    refusal.Update(snapshot.status());
    if (!snapshot.ok()) {
      if (on_bad_ == OnBadBackup::kFail) return refusal;
      best.passed_over.emplace_back(snapshot.status().message());
    } else if (best.snapshot == nullptr || best.snapshot->round < (*snapshot)->round) {
      best = {place.path, *snapshot, place.kind, std::move(best.passed_over)};
    }
  }
  if (best.snapshot != nullptr) return best;
  if (!refusal.ok()) return refusal;
  return absl::NotFoundError("none of these backups holds " + describe(group));
}

}  // namespace synod::groups
