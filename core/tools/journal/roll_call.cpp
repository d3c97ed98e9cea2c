#include "tools/journal/roll_call.hpp"

#include <algorithm>
#include <filesystem>
#include <optional>
#include <variant>

#include "base/add_once.hpp"

namespace synod::tools {

void RollCall::add(const Snapshot& snapshot) {
  std::optional<protocol::SnapshotHead> head = protocol::head_of(snapshot);
  if (!head.has_value() || head->round < head_.round) return;
  head_ = *std::move(head);
  head_.origins = protocol::Origins(0);  // Their keys may be large, and name no member.
}

void RollCall::note(const PlacedEntry& placed) {
  const EntryKind kind = placed.entry.kind;
  if (kind == EntryKind::kMembers || kind == EntryKind::kReadmit) {
    proposals_.emplace(placed.round, placed.entry);
  }
}

void RollCall::note(const Record& record) {
  if (const auto* const genesis = std::get_if<GenesisRecord>(&record)) {
    head_.membership.genesis = genesis->map;
  } else if (const auto* const committed = std::get_if<CommittedRecord>(&record)) {
    note(committed->placed);
  } else if (const auto* const accepted = std::get_if<AcceptedRecord>(&record)) {
    for (const PlacedEntry& placed : entries_of(accepted->run)) note(placed);
  }
}

void RollCall::add(const std::string& directory, const journal_format::Image& image,
                   const journal_format::Scan& scan) {
  given_.insert(image.owner().node);
  if (scan.empty()) return;
  for (const Record& record : scan.records()) note(record);
  for (const auto& [name, stored] : image.in_place) {
    if (!journal_format::snapshot_round(name).has_value()) continue;
    if (const auto snapshot = image.snapshot(scan, name, stored); snapshot.ok()) add(**snapshot);
  }
  if (!image.copied(image.in_place, scan).empty()) copies_.push_back(directory);
  if (scan.damaged()) return;
  // The same signs that make a starting node unsure.
  std::error_code error;
  const bool is_doubtful =
      !scan.doubts().empty() ||
      std::filesystem::exists(std::filesystem::path(directory) / journal_format::kDoubtName, error);
  attendance_.add(image.owner().node, scan.incarnation(), scan.records(), is_doubtful);
}

bool RollCall::has_all_acceptors(const Cluster& cluster) const {
  return std::ranges::all_of(cluster.members, [this](const Member& member) {
    return !member.roles.accept || given_.contains(member.id);
  });
}

RollCall::Verdict RollCall::verdict(Output& output) const {
  GenesisMap genesis = head_.membership.genesis;
  if (genesis.survivor.has_value()) {
    genesis.members = {*genesis.survivor};
    genesis.policy = {};
  }
  if (genesis.members.empty()) {
    output.print_line("- No intact journal, snapshot or backup names the members.");
    return Verdict::kIncomplete;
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
  migrate::Attendance attendance = attendance_;
  attendance.found(genesis, changes);
  for (const Cluster& cluster : clusters) {
    const migrate::Attendance::Result result = attendance.result(cluster);
    if (result.quorum != migrate::Quorum::kMissing) continue;
    for (const auto& [node, reason] : result.absences) {
      output.print_line("- Node " + to_string(node) + " does not count: " + reason + ".");
      output.add("absent", {{"node", node.value()}, {"reason", reason}});
    }
    const auto is_given = [this](const Cluster& each) { return has_all_acceptors(each); };
    return std::ranges::all_of(clusters, is_given) ? Verdict::kAllInVain : Verdict::kIncomplete;
  }
  return Verdict::kQuorum;
}

}  // namespace synod::tools
