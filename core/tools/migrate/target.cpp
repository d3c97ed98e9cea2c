#include "tools/migrate/target.hpp"

#include <algorithm>
#include <fstream>
#include <optional>
#include <utility>

#include "base/private_files.hpp"
#include "host/shared/system_seed.hpp"
#include "tools/journal/new_journal.hpp"
#include "tools/migrate/path_lock.hpp"

namespace synod::tools {
namespace {

namespace fs = std::filesystem;
using MigrationResult = migrate::Migration::Result;

// The file that says which migration has made the target.
constexpr const char* kReceiptName = "migration";

std::string receipt_prefix(const MigrationResult& result) {
  return "source=" + std::to_string(result.source) + " cluster_id=";
}

std::optional<ClusterId> cluster_of_earlier_run(const fs::path& target,
                                                const MigrationResult& result) {
  std::string line(128, '\0');
  std::ifstream(target / kReceiptName).read(line.data(), std::ssize(line));
  line.resize(std::min(line.find('\n'), line.size()));
  const std::string prefix = receipt_prefix(result);
  ClusterId cluster;
  const bool is_same =
      line.starts_with(prefix) && parse_cluster_id(line.substr(prefix.size()), cluster);
  return is_same ? std::optional(cluster) : std::nullopt;
}

absl::Status failure_at(const fs::path& path, const std::error_code& error) {
  return error ? absl::UnknownError(path.string() + ": " + error.message()) : absl::OkStatus();
}

// Removes what an interrupted run has left, but nothing that a person may have put there.
absl::Status clear_draft(const fs::path& draft, const std::vector<std::string>& sources) {
  std::error_code error;
  bool is_foreign = std::ranges::any_of(sources, [&](const std::string& source) {
    return (fs::canonical(source, error).string() + '/').starts_with(draft.string() + '/');
  });
  std::vector<fs::path> leftovers;
  for (fs::directory_iterator each(draft, error); !error && each != fs::directory_iterator();
       each.increment(error)) {
    const std::string name = leftovers.emplace_back(each->path()).filename().string();
    is_foreign = is_foreign || (name != kReceiptName && !name.starts_with("node-"));
  }
  if (is_foreign || (!error && fs::is_symlink(draft, error))) {
    return absl::FailedPreconditionError(draft.string() +
                                         " is in the way: move it, or name another directory");
  }
  for (const fs::path& leftover : leftovers) {
    if (!error) fs::remove_all(leftover, error);
  }
  return failure_at(draft, error);
}

absl::Status write_receipt(const fs::path& draft, const MigrationResult& result) {
  const std::string text = receipt_prefix(result) + to_string(result.salvaged.new_cluster) + '\n';
  Disk disk(draft.string());
  absl::Status status = disk.wait<absl::Status>(
      [&](auto done) { disk.files().create(kReceiptName, text.size(), done); });
  if (!status.ok()) return status;
  return disk.wait<absl::Status>([&](auto done) {
    disk.files().write(kReceiptName, 0, std::as_bytes(std::span(text)), true, done);
  });
}

absl::Status write_draft(const fs::path& draft, MigrationResult& result) {
  constexpr std::uint64_t kSmallSegmentBytes = 64U << 10;
  const auto write = [&](NodeId node, protocol::Salvage::Memory memory) {
    Disk disk((draft / directory_name(node)).string());
    return write_new_journal(
        disk, {.cluster = result.first.cluster, .node = node, .segment_bytes = kSmallSegmentBytes},
        std::move(memory));
  };
  absl::Status status = write(result.first.node, std::move(result.salvaged.memory));
  for (const NodeId node : result.attendance.nodes) {
    if (!status.ok() || node == result.first.node) continue;
    status = write(node, {.records = {IdentityRecord{Incarnation(system_seed() | 1)},
                                      GenesisRecord{result.genesis}},
                          .snapshot = nullptr});
  }
  return status.ok() ? write_receipt(draft, result) : status;
}

// Both are in one directory.
absl::Status rename_durably(const fs::path& from, const fs::path& to) {
  Disk disk(to.parent_path().string());
  return disk.wait<absl::Status>([&](auto done) {
    disk.files().rename(from.filename().string(), to.filename().string(), done);
  });
}

absl::Status write_whole(const fs::path& target, const std::vector<std::string>& sources,
                         MigrationResult& result) {
  const fs::path draft = target.string() + ".unfinished";
  std::error_code error;
  fs::create_directory(draft, error);
  if (error) return failure_at(draft, error);
  make_private(draft, /*is_new=*/true);
  const PathLock lock(draft);
  if (lock.is_held_by_another()) {
    return absl::FailedPreconditionError("another migration is writing " + draft.string());
  }
  absl::Status status = clear_draft(draft, sources);
  if (!status.ok()) return status;
  status = write_draft(draft, result);
  if (status.ok()) status = rename_durably(draft, target);
  if (!status.ok()) fs::remove_all(draft, error);
  return status;
}

}  // namespace

std::string directory_name(NodeId node) { return "node-" + to_string(node); }

absl::StatusOr<ClusterId> write_target(const fs::path& target,
                                       const std::vector<std::string>& sources,
                                       MigrationResult result) {
  std::error_code error;
  fs::path path = fs::absolute(target, error);
  if (!error) path = fs::weakly_canonical(path, error);
  if (error) return failure_at(target, error);
  if (!path.has_filename()) path = path.parent_path();
  if (const std::optional<ClusterId> cluster = cluster_of_earlier_run(path, result)) {
    // That run may have ended before the name was durable.
    if (absl::Status status = rename_durably(path, path); !status.ok()) return status;
    return *cluster;
  }
  if (fs::exists(path, error) && !(fs::is_directory(path, error) && fs::is_empty(path, error))) {
    return absl::FailedPreconditionError(target.string() + " is not empty: name a new directory");
  }
  if (absl::Status status = write_whole(path, sources, result); !status.ok()) return status;
  return result.salvaged.new_cluster;
}

}  // namespace synod::tools
