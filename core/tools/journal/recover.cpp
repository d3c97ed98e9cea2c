#include "tools/journal/recover.hpp"

#include <algorithm>
#include <cinttypes>
#include <filesystem>
#include <utility>

#include <synod/journal.hpp>

#include "host/shared/system_seed.hpp"
#include "journal/image.hpp"
#include "journal/migration_advice.hpp"
#include "protocol/members/salvage.hpp"
#include "protocol/snapshots/snapshot_codec.hpp"
#include "tools/journal/backup_file.hpp"
#include "tools/journal/disk.hpp"
#include "tools/journal/new_journal.hpp"
#include "tools/journal/violation.hpp"

namespace {

using namespace synod;
using namespace synod::journal_format;
using synod::tools::Output;

absl::Status about(const std::string& directory, const absl::Status& status) {
  return {status.code(), directory + ": " + std::string(status.message())};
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
      [&](auto done) { read_image(disk.files(), done, ImageOf::kDamagedSetsToo); });
}

// Accepts any incarnation, which damaged segments may not show. Salvage checks the cluster.
SnapshotPtr newest_snapshot(const Image& image, const Image::Places& places, Output& output) {
  for (auto place = places.rbegin(); place != places.rend(); ++place) {
    const std::optional<RoundNum> round = snapshot_round(place->first);
    if (!round.has_value()) continue;
    const Bytes& content = image.content.at(place->second);
    SnapshotHeader header;
    (void)get(content, header);
    const auto snapshot = read_snapshot(image.owner(), header.memory, *round, content);
    if (snapshot.ok() && !protocol::is_stub(**snapshot)) return *snapshot;
    if (snapshot.ok()) {
      output.print_line(
          "  its state is in a database, so add a backup: start the node, which needs no quorum, "
          "run `synod backup DIR stale`, and stop it");
      continue;
    }
    output.print_line("  skipped " + std::string(snapshot.status().message()));
  }
  return nullptr;
}

// If the chain is gone, the names tell: a journal removes the entries up to its oldest snapshot.
RoundNum needed_snapshot(const Scan& scan, const Image::Places& places) {
  if (!scan.empty()) return scan.checkpoint_round();
  for (const auto& [name, stored] : places) {
    if (const std::optional<RoundNum> round = snapshot_round(name)) return *round;
  }
  return {};
}

std::vector<Record> sound_records(const Image& image, const Image::Places& places,
                                  RoundNum& marked) {
  std::vector<Record> records;
  std::uint16_t sector_bytes = 0;
  for (const auto& [name, stored] : places) {
    const std::optional<std::uint64_t> sequence = segment_sequence(name);
    if (sequence.has_value())
      read_sound_batches(*sequence, image.content.at(stored), sector_bytes, records);
  }
  protocol::drop_commit_marks(records, marked);
  return records;
}

// Reads the journals and backups one at a time, and says what each holds.
class Survivors {
 public:
  explicit Survivors(Output& output) : output_(output) {}

  absl::Status add(const std::string& directory);
  absl::Status add_backup(const std::string& path);
  [[nodiscard]] const Owner& first() const { return first_; }
  [[nodiscard]] RoundNum marked() const { return marked_; }
  [[nodiscard]] protocol::Salvage::Result finish() const {
    return salvage_->finish(first_.node, Incarnation(system_seed() | 1));
  }

 private:
  absl::Status add_owner(const Owner& owner);
  absl::Status add(const Image& image, const Image::Places& places, const std::string& label);

  Output& output_;
  Owner first_;
  RoundNum marked_;  // The highest commit mark of a damaged journal.
  std::optional<protocol::Salvage> salvage_;
};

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
  const absl::StatusOr<BackupFile> backup = read_backup(path, BackupUse::kLoad);
  if (!backup.ok()) return backup.status();
  if (absl::Status status = add_owner(backup->owner); !status.ok()) return status;
  output_.print_line(path + ": " + describe(*backup));
  const std::string refusal =
      salvage_->add(protocol::Salvage::Memory{{}, backup->snapshot}).refusal;
  return refusal.empty() ? absl::OkStatus() : absl::DataLossError(refusal);
}

absl::Status Survivors::add(const std::string& directory) {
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
        "is the journal that the groups of a machine share, and not that of one node: this "
        "command cannot recover a cluster from it");
  }
  if (absl::Status status = add_owner(owner); !status.ok()) return status;
  if (image->incomplete.has_value()) image->copies[*image->incomplete].merge(image->in_place);
  output_.print_line(directory + ": node " + to_string(owner.node));
  absl::Status status = add(*image, image->in_place, "journal");
  for (const auto& [set, places] : image->copies) {
    if (status.ok()) status = add(*image, places, set + "-*");
  }
  return status;
}

absl::Status Survivors::add(const Image& image, const Image::Places& places,
                            const std::string& label) {
  if (places.empty()) return absl::OkStatus();
  Scan scan = image.scan(places);
  if (!scan.status().ok()) return scan.status();
  const bool is_damaged = scan.damaged() || !scan.problems().empty();
  const protocol::Salvage::Memory memory{std::move(scan.records()),
                                         newest_snapshot(image, places, output_)};
  const RoundNum needed = needed_snapshot(scan, places);
  protocol::Salvage::Holding holding = salvage_->add(memory, needed);
  if (is_damaged && holding.refusal.empty()) {
    const protocol::Salvage::Holding rest =
        salvage_->add({sound_records(image, places, marked_), memory.snapshot});
    holding.refusal = rest.refusal;
    holding.last = std::max(holding.last, rest.last);
  }
  if (!holding.refusal.empty()) return absl::DataLossError(label + ": " + holding.refusal);
  std::string line =
      "  " + label + (is_damaged ? " (damaged or torn; bad batches skipped): " : ": ");
  if (holding.snapshot < needed) line += "lacks its snapshot, ";
  if (memory.snapshot != nullptr)
    line += "snapshot of round " + std::to_string(holding.snapshot.value()) + ", ";
  output_.print_line(line + "committed up to round " + std::to_string(holding.committed.value()) +
                     ", entries up to round " + std::to_string(holding.last.value()));
  return absl::OkStatus();
}

// `what` is also a field, and `more` ends its sentence.
void print(const std::vector<RoundRange>& ranges, const char* what, const char* more,
           Output& output) {
  for (const auto& [first, last] : ranges) {
    output.print("- Rounds %" PRIu64 " to %" PRIu64 " %s%s\n", first.value(), last.value(), what,
                 more);
    output.add("risks", {{"first", first.value()}, {"last", last.value()}, {"what", what}});
  }
}

void print_risks(const protocol::Salvage::Result& result, RoundNum marked, Output& output) {
  const std::string cluster = to_string(result.old_cluster);
  output.print("\nTogether they hold the log of cluster %s up to round %" PRIu64
               ".\n"
               "- Entries that existed only on lost disks or in damaged batches are gone, even "
               "acknowledged ones.\n",
               cluster.c_str(), result.last.value());
  output.set({{"old_cluster_id", cluster}, {"last_round", result.last.value()}});
  print(result.unconfirmed, "are not known to be committed",
        ". They are kept, but other entries may have been chosen.", output);
  print(result.without_effect, "have no effect",
        ": their entries were given up, or their session had ended. If an earlier "
        "round is missing or not known to be committed, they may have been acknowledged.",
        output);
  print(result.holes, "are missing", ". Later entries take effect without them.", output);
  if (marked > result.last)
    print({{result.last.next(), marked}}, "were committed, and are missing", ".", output);
}

absl::Status write_journal(const std::string& directory, const Owner& owner,
                           protocol::Salvage::Memory memory) {
  Disk disk(directory);
  using Names = absl::StatusOr<std::vector<std::string>>;
  const Names names = disk.wait<Names>([&](auto done) { disk.files().list(done); });
  if (!names.ok() && !absl::IsNotFound(names.status())) return names.status();
  if (names.ok() && !names->empty()) {
    return absl::FailedPreconditionError("is not empty: name a new directory");
  }
  absl::Status status =
      write_new_journal(disk, {.cluster = owner.cluster, .node = owner.node}, std::move(memory));
  if (status.ok()) return status;
  return {status.code(),
          std::string(status.message()) +
              ". Do not start a node with this directory. Run the command again with another one"};
}

}  // namespace

absl::Status recover_cluster(const std::vector<std::string>& sources,
                             const std::optional<std::string>& into, Output& output) {
  Survivors survivors(output);
  for (const std::string& source : sources) {
    std::error_code error;
    const bool is_backup = std::filesystem::is_regular_file(source, error);
    const absl::Status status = is_backup ? survivors.add_backup(source) : survivors.add(source);
    if (!status.ok()) return about(source, status);
    print_violation(source, output);
    output.flush();
  }
  protocol::Salvage::Result result = survivors.finish();
  if (!result.refusal.empty()) return absl::DataLossError(result.refusal);
  print_risks(result, survivors.marked(), output);
  output.flush();
  const std::string node = "node " + to_string(survivors.first().node);
  if (!into.has_value()) {
    output.print(
        "\nNothing was changed. If a quorum of the old cluster can still run, and no node "
        "has\nreported a violation, start that instead.\n"
        "Otherwise run this command on the machine of %s with --into NEW_DIR.\n",
        node.c_str());
    return absl::OkStatus();
  }
  const absl::Status status = write_journal(*into, survivors.first(), std::move(result.memory));
  if (!status.ok()) return about(*into, status);
  const std::string cluster = to_string(result.new_cluster);
  output.print(
      "\nThe new cluster id is %s.\n"
      "1. Start %s with %s and this cluster id. It serves alone at first.\n"
      "2. Start every other member with an empty directory and this cluster id. They join once\n"
      "   all of them run. Until then, new entries are on one disk only.\n"
      "3. Restart the clients.\n"
      "Never start a node with an old directory again: the old cluster could come back beside\n"
      "the new one.\n\ncluster_id=%s\n",
      cluster.c_str(), node.c_str(), into->c_str(), cluster.c_str());
  output.set({{"cluster_id", cluster}});
  return absl::OkStatus();
}
