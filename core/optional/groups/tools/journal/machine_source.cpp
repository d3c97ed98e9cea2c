#include "groups/tools/journal/machine_source.hpp"

#include <algorithm>
#include <bit>
#include <charconv>
#include <filesystem>
#include <fstream>
#include <optional>
#include <utility>
#include <variant>

#include <absl/strings/numbers.h>

#include <synod/fields.hpp>
#include <synod/text.hpp>

#include "groups/backup/archive.hpp"
#include "groups/backup/import_file.hpp"
#include "groups/journal/group_files.hpp"
#include "groups/journal/history.hpp"
#include "groups/journal/replay.hpp"
#include "tools/journal/backup_file.hpp"
#include "tools/journal/group_commands.hpp"
#include "tools/journal/shared_journal.hpp"

namespace synod::tools {
namespace {

using groups::ArchiveBlock;
using groups::BlockKind;
using groups::GroupId;
using groups::shared_format::Item;
using groups::shared_format::ItemKind;

// --- Backups -------------------------------------------------------------------------------------

struct OpenedBackup {
  std::vector<ArchiveBlock> blocks;  // The second one is the catalog.
  groups::BackupLabel label;
};

absl::StatusOr<OpenedBackup> open_backup(const std::string& path,
                                         std::vector<ArchiveBlock> blocks) {
  OpenedBackup backup{std::move(blocks), {}};
  const absl::StatusOr<Bytes> label = groups::read_block(path, backup.blocks.front());
  if (!label.ok()) return about(path, label.status());
  if (backup.blocks.front().kind == BlockKind::kBackupLabel && from_bytes(*label, backup.label) &&
      backup.blocks[1].kind == BlockKind::kSnapshot && backup.blocks[1].group == GroupId(0)) {
    return backup;
  }
  return about(path, absl::FailedPreconditionError("is no backup of groups"));
}

// Returns the number of flaws.
std::uint64_t describe_backup(const std::string& path, const OpenedBackup& backup, Output& output) {
  const auto count = std::ranges::count(backup.blocks, BlockKind::kSnapshot, &ArchiveBlock::kind);
  output.print_line(path + ": backup of machine " + to_string(backup.label.machine) +
                    " in cluster " + to_string(backup.label.identity) + ", with " +
                    std::to_string(count - 1) + " groups and the catalog up to round " +
                    to_string(backup.blocks[1].round));
  report_completeness(path, groups::completeness_in_blocks(backup.blocks), output);
  std::uint64_t flaws = 0;
  for (const ArchiveBlock& block : backup.blocks) {
    if (block.kind != BlockKind::kFlaw) continue;
    ++flaws;
    const Payload why = Payload::of(groups::read_block(path, block).value_or(Bytes()));
    output.print_line("  " + groups::describe(block.group) +
                      " is missing, or may be old: " + printable_text(why.text()));
  }
  return flaws;
}

absl::Status read_backup_of_groups(MachineSource& source, Survivors& machines, Output& output) {
  const std::string& path = source.path;
  auto blocks = groups::read_archive(path);
  if (!blocks.ok()) return about(path, blocks.status());
  const absl::StatusOr<OpenedBackup> backup = open_backup(path, *std::move(blocks));
  if (!backup.ok()) return backup.status();
  describe_backup(path, *backup, output);
  source.is_backup = true;
  source.machine = backup->label.machine;
  source.cluster = backup->label.cluster.text();
  for (const ArchiveBlock& block : backup->blocks) {
    if (block.kind == BlockKind::kRemoval) source.removed.insert(block.group);
    if (block.kind != BlockKind::kSnapshot || block.group == GroupId(0)) continue;
    const auto load = [path, block]() -> absl::StatusOr<SnapshotPtr> {
      auto snapshot = groups::read_snapshot_block(path, block);
      return snapshot.ok() ? snapshot : about(path, snapshot.status());
    };
    source.groups[block.group].snapshots.push_back({block.round, load});
  }
  const absl::StatusOr<SnapshotPtr> catalog = groups::read_snapshot_block(path, backup->blocks[1]);
  if (!catalog.ok()) return about(path, catalog.status());
  return about(path,
               machines.add_snapshot({ClusterId::of(source.cluster), source.machine}, *catalog));
}

// --- Shared journals -----------------------------------------------------------------------------

void add_small_snapshot(const Item& item, MachineSource& source) {
  const auto load = [round = item.round, body = item.body()]() -> absl::StatusOr<SnapshotPtr> {
    return std::make_shared<const Snapshot>(
        Snapshot{round, Bytes(body.bytes().begin(), body.bytes().end())});
  };
  source.groups[GroupId(item.group)].snapshots.push_back({item.round, load});
}

// Requires: they are of one group, and in order.
bool add_writes(const std::vector<Item>& writes, bool has_gaps, MachineSource& source) {
  if (writes.empty()) return true;
  GroupRemains::Log& log = source.groups[GroupId(writes.front().group)].logs.emplace_back();
  std::optional<groups::shared_format::History> history =
      groups::shared_format::read_history(writes);
  if (!history.has_value()) return false;
  has_gaps = has_gaps || history->parts.size() > 1;
  log.needed = history->snapshot;
  log.records = std::move(*history).records();
  RoundNum marked;
  if (has_gaps) protocol::drop_commit_marks(log.records, marked);
  return true;
}

bool add_chain(std::vector<Record> records, MachineSource& source) {
  groups::shared_format::GroupTable table;
  bool is_known = replay(std::move(records), table).ok();
  for (const auto& [id, group] : table.groups()) {
    if (group.small_snapshot.has_value()) add_small_snapshot(*group.small_snapshot, source);
    is_known = is_known && add_writes(group.writes, /*has_gaps=*/false, source);
  }
  return is_known;
}

// The items of a group's earlier copies do no harm: they are of the same log.
bool add_strays(const std::vector<Record>& records, MachineSource& source) {
  std::map<std::uint64_t, Item> by_number;
  for (const Record& record : records) {
    const auto* const batch = std::get_if<AcceptedRecord>(&record);
    if (batch == nullptr) continue;
    for (const Entry& entry : batch->run.entries) {
      const std::optional<Item> item = groups::shared_format::parse_item(entry.payload);
      if (!item.has_value()) return false;
      by_number.emplace(item->number, *item);
    }
  }
  std::map<std::uint64_t, std::vector<Item>> writes;
  for (const auto& [number, item] : by_number) {
    if (item.kind == ItemKind::kSnapshot) add_small_snapshot(item, source);
    if (item.is_write()) writes[item.group].push_back(item);
  }
  return std::ranges::all_of(writes, [&source](const auto& each) {
    return add_writes(each.second, /*has_gaps=*/true, source);
  });
}

// The name has the journal and the creation, and the header mixes the group with these two. So the
// file tells its group even if the journal is lost.
void add_large_snapshot(const std::filesystem::path& file, MachineSource& source, Output& output) {
  const std::string name = file.filename();
  const std::size_t round_at = groups::shared_format::files_prefix(Incarnation(), 0).size();
  if (!name.starts_with(groups::shared_format::kGroupFilePrefix) || name.size() < round_at) return;
  if (!journal_format::snapshot_round(name.substr(round_at)).has_value()) return;
  const auto number_at = [&name](std::size_t at) {
    std::uint64_t number = 0;
    std::from_chars(&name[at], &name[at + 16], number, 16);
    return number;
  };
  Bytes bytes(journal_format::kHeaderBytes);
  std::ifstream(file, std::ios::binary)
      .read(reinterpret_cast<char*>(bytes.data()), journal_format::kHeaderBytes);
  journal_format::SnapshotHeader header;
  if (get(bytes, header) != journal_format::HeaderKind::kSound) {
    return output.print_line("  skipped " + file.string() + ": its header is damaged");
  }
  const std::uint64_t mixed =
      header.memory.value() ^ number_at(round_at - 34) ^ number_at(round_at - 17);
  const auto load = [path = file.string()]() -> absl::StatusOr<SnapshotPtr> {
    const absl::StatusOr<BackupFile> read = read_backup(path, BackupUse::kLoad);
    if (!read.ok()) return about(path, read.status());
    return read->snapshot;
  };
  source.groups[GroupId(std::rotr(mixed, 32))].snapshots.push_back({header.round, load});
}

void add_files(const std::string& folder, MachineSource& source, Output& output) {
  constexpr std::string_view kNote = "violation-";
  std::error_code error;
  for (std::filesystem::directory_iterator each(folder, error), end; !error && each != end;
       each.increment(error)) {
    add_large_snapshot(each->path(), source, output);
    const std::string name = each->path().filename();
    std::uint64_t group = 0;
    if (name.starts_with(kNote) && absl::SimpleAtoi(name.substr(kNote.size()), &group)) {
      source.violated.emplace(group);
    }
  }
}

absl::Status read_shared_journal(const std::string& folder, bool is_named, MachineSource& source,
                                 Output& output) {
  absl::StatusOr<journal_format::Image> image = read_stopped(folder);
  if (!image.ok()) return image.status();
  if (is_named && !image->is_shared()) {
    return absl::FailedPreconditionError("is not the directory of a host of groups: leave it out");
  }
  if (source.machine == NodeId()) source.machine = image->owner().node;
  image->copies[image->incomplete.value_or("")].merge(image->in_place);
  for (const auto& problem : image->unreadable) output.print_line("  " + describe(problem));
  bool has_damage = false;
  for (const auto& [set, places] : image->copies) {
    journal_format::Scan scan = image->scan(places);
    if (!scan.status().ok()) return scan.status();
    const bool is_damaged = scan.damaged() || !scan.problems().empty();
    has_damage = has_damage || is_damaged;
    if (add_chain(std::move(scan.records()), source) &&
        (!is_damaged || add_strays(sound_records(*image, places), source))) {
      continue;
    }
    return absl::FailedPreconditionError("has another format: use the release that wrote it");
  }
  add_files(folder, source, output);
  output.print_line(folder + ": " + std::to_string(source.groups.size()) + " groups" +
                    (has_damage ? " (damaged or torn; bad batches skipped)" : ""));
  return absl::OkStatus();
}

// While a recovery fills the storage, only its file has the group.
void add_recoveries(MachineSource& source, Output& output) {
  namespace fs = std::filesystem;
  std::error_code error;
  for (fs::directory_iterator each(fs::path(source.path) / groups::kImportsFolder, error), end;
       !error && each != end; each.increment(error)) {
    if (!each->path().filename().string().starts_with(groups::kRecoveryPrefix)) continue;
    absl::StatusOr<groups::ImportFile> file = groups::read_import(each->path());
    if (!file.ok() || !file->recovery.has_value()) {
      output.print_line("  skipped " + each->path().string() + ": it cannot be read");
    } else {
      source.recoveries.push_back(*std::move(file));
    }
  }
}

// The groups of a machine may be sound although its catalog is lost.
absl::Status with_advice_on_groups(const std::string& path, const absl::Status& status) {
  std::error_code error;
  const bool is_lost = absl::IsNotFound(status) || absl::IsDataLoss(status);
  if (!is_lost || !std::filesystem::is_directory(path + "/groups", error)) return status;
  const std::string why = absl::IsNotFound(status)
                              ? path + "/machines: contains no journal that this release can read"
                              : std::string(status.message());
  return {status.code(), why + ". To use the groups of this machine without its catalog, name " +
                             path + "/groups instead"};
}

absl::Status read_host_directory(MachineSource& source, Survivors& machines, Output& output) {
  const std::string& path = source.path;
  if (!is_host_directory(path)) return about(path, read_shared_journal(path, true, source, output));
  std::error_code error;
  if (std::filesystem::is_directory(path + "/machines", error)) {
    const absl::Status status = machines.add(path + "/machines");
    if (!status.ok()) return with_advice_on_groups(path, status);
  }
  print_imports(path, output);
  add_recoveries(source, output);
  if (!std::filesystem::is_directory(path + "/groups", error)) return absl::OkStatus();
  return about(path + "/groups", read_shared_journal(path + "/groups", false, source, output));
}

}  // namespace

absl::StatusOr<MachineSource> read_machine(const std::string& path, Survivors& machines,
                                           Output& output) {
  MachineSource source{path};
  std::error_code error;
  absl::Status status = std::filesystem::is_regular_file(path, error)
                            ? read_backup_of_groups(source, machines, output)
                            : read_host_directory(source, machines, output);
  if (!status.ok()) return status;
  return source;
}

bool is_archive_of_groups(const std::string& path) {
  std::error_code error;
  return std::filesystem::is_regular_file(path, error) && groups::is_archive(path);
}

absl::Status examine_archive(const std::string& path, bool lists, Output& output) {
  auto blocks = groups::read_archive(path);
  if (!blocks.ok()) return about(path, blocks.status());
  const BlockKind first = blocks->front().kind;
  if (first == BlockKind::kImportLabel || first == BlockKind::kRecoveryLabel) {
    output.print_line(path + ": an import: whole");
    output.set({{"condition", "whole"}});
    return absl::OkStatus();
  }
  const absl::StatusOr<OpenedBackup> backup = open_backup(path, *std::move(blocks));
  if (!backup.ok()) return backup.status();
  const bool is_partial = describe_backup(path, *backup, output) > 0;
  for (const ArchiveBlock& block : backup->blocks) {
    if (!lists || block.kind != BlockKind::kSnapshot) continue;
    output.print_line("group=" + std::to_string(block.group.value()) +
                      " round=" + to_string(block.round) + " bytes=" + std::to_string(block.size));
    output.add(
        "groups",
        {{"group", block.group.value()}, {"round", block.round.value()}, {"bytes", block.size}});
  }
  output.set({{"node", backup->label.machine.value()},
              {"cluster_id", to_string(backup->label.identity)},
              {"last_round", backup->blocks[1].round.value()},
              {"completeness", completeness_word(groups::completeness_in_blocks(backup->blocks))},
              {"condition", is_partial ? "partial" : "whole"}});
  if (is_partial) return about(path, absl::DataLossError("is undamaged, but partial"));
  output.print_line("whole");
  return absl::OkStatus();
}

void print_imports(const std::string& directory, Output& output) {
  namespace fs = std::filesystem;
  std::error_code error;
  for (fs::directory_iterator each(fs::path(directory) / groups::kImportsFolder, error), end;
       !error && each != end; each.increment(error)) {
    if (!groups::group_of_import(each->path().filename()).has_value()) continue;
    output.print_line(each->path().string() + " is not imported yet: keep this file");
  }
}

}  // namespace synod::tools
