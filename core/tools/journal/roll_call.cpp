#include "groups/tools/journal/roll_call.hpp"

#include <filesystem>
#include <map>
#include <optional>
#include <variant>

#include "base/add_once.hpp"
#include "compat/migrate/attendance.hpp"
#include "protocol/snapshots/snapshot_codec.hpp"
#include "tools/journal/backup_file.hpp"
#include "tools/journal/survivors.hpp"

namespace synod::tools {
namespace {

// It takes every proposal about members as if it was chosen, which can only demand more.
class RollCall {
 public:
  void add(const Snapshot& snapshot) {
    std::optional<protocol::SnapshotHead> head = protocol::head_of(snapshot);
    if (head.has_value() && head->round >= head_.round) head_ = *std::move(head);
  }
  void add(const journal_format::Image& image, const std::string& directory, Output& output);
  [[nodiscard]] bool has_quorums(Output& output);

 private:
  void note(const PlacedEntry& placed) {
    const EntryKind kind = placed.entry.kind;
    if (kind == EntryKind::kMembers || kind == EntryKind::kReadmit) {
      proposals_.emplace(placed.round, placed.entry);
    }
  }
  void note(const Record& record);

  migrate::Attendance attendance_;
  protocol::SnapshotHead head_;  // The newest one.
  std::multimap<RoundNum, Entry> proposals_;
};

void RollCall::note(const Record& record) {
  if (const auto* const genesis = std::get_if<GenesisRecord>(&record)) {
    head_.membership.genesis = genesis->map;
  } else if (const auto* const committed = std::get_if<CommittedRecord>(&record)) {
    note(committed->placed);
  } else if (const auto* const accepted = std::get_if<AcceptedRecord>(&record)) {
    for (const PlacedEntry& placed : entries_of(accepted->run)) note(placed);
  }
}

void RollCall::add(const journal_format::Image& image, const std::string& directory,
                   Output& output) {
  const journal_format::Scan scan = image.scan(image.in_place);
  if (scan.empty()) return;
  Incarnation incarnation = scan.incarnation();
  for (const Record& record : scan.records()) {
    note(record);
    if (const auto* const next = std::get_if<SuccessorRecord>(&record)) {
      incarnation = next->incarnation;
    }
  }
  for (const auto& [name, stored] : image.in_place) {
    if (!journal_format::snapshot_round(name).has_value()) continue;
    if (const auto snapshot = image.snapshot(scan, name, stored); snapshot.ok()) add(**snapshot);
  }
  if (!image.copied(image.in_place, scan).empty()) {
    output.print_line("- " + directory +
                      " is a copy. It must be made after the node's stop. Delete its original, "
                      "which could run again.");
  }
  if (!scan.damaged()) attendance_.add(image.owner().node, incarnation, scan.records());
}

bool RollCall::has_quorums(Output& output) {
  GenesisMap genesis = head_.membership.genesis;
  if (genesis.survivor.has_value()) {
    genesis.members = {*genesis.survivor};
    genesis.policy = {};
  }
  std::vector<Cluster> clusters;
  for (const auto& change : head_.membership.clusters) add_once(clusters, change.cluster);
  if (clusters.empty()) clusters.push_back(genesis.cluster());
  std::vector<protocol::IncarnationChange> changes = head_.membership.changes;
  for (auto each = proposals_.upper_bound(head_.round); each != proposals_.end(); ++each) {
    const auto& [round, entry] = *each;
    MembersChange change;
    Readmit readmit;
    if (entry.kind == EntryKind::kMembers && decode(entry.payload, change)) {
      add_once(clusters, change.cluster);
    } else if (entry.kind == EntryKind::kReadmit && decode(entry.payload, readmit)) {
      change.admitted = {{readmit.node, readmit.incarnation}};
    }
    for (const auto& [node, memory] : change.admitted) changes.push_back({node, round, memory});
  }
  attendance_.found(genesis, changes);
  for (const Cluster& cluster : clusters) {
    const migrate::Attendance::Result result = attendance_.result(cluster);
    if (result.quorum != migrate::Quorum::kMissing) continue;
    for (const auto& [node, reason] : result.absences) {
      output.print_line("- Node " + to_string(node) + " does not count: " + reason + ".");
      output.add("absent", {{"node", node.value()}, {"reason", reason}});
    }
    return false;
  }
  return true;
}

}  // namespace

absl::Status check_quorum(const std::vector<std::string>& sources, Output& output) {
  RollCall call;
  for (const std::string& source : sources) {
    if (std::error_code error; std::filesystem::is_regular_file(source, error)) {
      const absl::StatusOr<BackupFile> backup = read_backup(source, BackupUse::kLoad);
      if (!backup.ok()) return about(source, backup.status());
      call.add(*backup->snapshot);
    } else {
      const absl::StatusOr<journal_format::Image> image = read_stopped(source);
      if (!image.ok()) return about(source, image.status());
      call.add(*image, source, output);
    }
  }
  if (call.has_quorums(output)) return absl::OkStatus();
  return absl::DataLossError(
      "the directories are no quorum, so acknowledged entries may be missing. Add those of other "
      "members. If these nodes were removed, add a new backup. Or accept the loss with --force");
}

}  // namespace synod::tools
