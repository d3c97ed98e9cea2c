#include "simulation/checkers/disk_recovery.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "journal/reading/salvaging.hpp"
#include "simulation/ledger/journal_findings.hpp"

namespace synod::simulation {
namespace {

struct RecoverySource {
  journal_format::Image image;
  JournalFindings findings;
};

std::vector<RecoverySource> sources_on(const Workload::Nodes& nodes) {
  std::vector<RecoverySource> sources;
  for (const auto& node : nodes) {
    const SimulatedDisk::Image image = node->disk().image();
    for (const auto& [set, files] : journals_of(image)) {
      RecoverySource& source = sources.emplace_back();
      source.findings = compare(node->ledger(), image, files);
      source.image.in_place = files;
      for (const auto& [name, stored] : files) source.image.files[stored].add(image.at(stored));
    }
  }
  return sources;
}

// The records begin anew at a checkpoint whose snapshot was saved before it, or that follows
// damage. If no beginning is left, the journal needs the snapshot that it has a file of.
RoundNum snapshot_needed_by(const JournalFindings& findings) {
  RoundNum needed = findings.newest_snapshot.value_or(RoundNum());
  std::uint64_t next = 0;  // The batch that would continue the records without a gap.
  for (const FoundBatch& found : findings.batches) {
    if (!found.is_sound) continue;
    const WrittenBatch& batch = *found.written;
    const bool follows = batch.number == next;
    const bool begins = batch.number == 1 || batch.kind == WrittenBatch::Kind::kCheckpoint ||
                        (batch.kind != WrittenBatch::Kind::kPlain && !follows);
    if (begins) needed = batch.snapshot;
    if (begins || follows) next = batch.number + 1;
  }
  return needed;
}

void keep_the_latest(const PlacedEntry& copy, std::map<RoundNum, PlacedEntry>& copies) {
  PlacedEntry& latest = copies.try_emplace(copy.round, copy).first->second;
  const bool is_committed = copy.coord == CoordNum();
  if (latest.coord != CoordNum() && (is_committed || copy.coord > latest.coord)) latest = copy;
}

protocol::Salvage::Result salvage_all(ClusterId name, const std::vector<RecoverySource>& sources,
                                      const std::vector<SnapshotPtr>& backups) {
  protocol::Salvage salvage(name);
  protocol::Salvage::Result refused;
  for (const SnapshotPtr& backup : backups) {
    refused.refusal = salvage.add(protocol::Salvage::Memory{{}, backup}).refusal;
    if (!refused.refusal.empty()) return refused;
  }
  RoundNum marked;
  for (const auto& [image, findings] : sources) {
    journal_format::Scan scan = image.scan(image.in_place);
    refused.refusal = scan.status().ok()
                          ? salvage_journal(image, image.in_place, std::move(scan), salvage, marked)
                                .holding.refusal
                          : scan.status().ToString();
    if (!refused.refusal.empty()) return refused;
  }
  return salvage.finish(NodeId(1), Incarnation(1));
}

DiskRecovery recover_from(ClusterId name, const std::vector<RecoverySource>& sources,
                          const std::vector<SnapshotPtr>& backups) {
  DiskRecovery recovery;
  if (sources.empty() && backups.empty()) return recovery;
  for (const SnapshotPtr& backup : backups) {
    recovery.snapshot = std::max(recovery.snapshot, backup->round);
  }
  for (const auto& [image, findings] : sources) {
    recovery.snapshot = std::max(recovery.snapshot, findings.sound_snapshot.value_or(RoundNum()));
    for (const PlacedEntry& copy : findings.sound_copies()) keep_the_latest(copy, recovery.copies);
  }
  recovery.result = salvage_all(name, sources, backups);
  return recovery;
}

}  // namespace

DiskRecovery recover_disks(const World& world, const Workload::Nodes& nodes,
                           const std::vector<SnapshotPtr>& backups) {
  std::vector<RecoverySource> sources = sources_on(nodes);
  // The snapshot in the journal of a state on disk may be a stub.
  for (RecoverySource& source : sources) {
    if (world.options.on_disk) source.findings.sound_snapshot.reset();
  }
  std::erase_if(sources, [](const RecoverySource& source) {
    return !source.findings.sound_snapshot.has_value() &&
           std::ranges::none_of(source.findings.batches, &FoundBatch::has_genesis);
  });
  while (true) {
    DiskRecovery recovery = recover_from(world.name, sources, backups);
    const auto lacks_its_snapshot = [&recovery](const RecoverySource& source) {
      return snapshot_needed_by(source.findings) > recovery.snapshot;
    };
    const bool is_refused = recovery.result.has_value() && !recovery.result->refusal.empty();
    if (!is_refused || std::erase_if(sources, lacks_its_snapshot) == 0) return recovery;
  }
}

}  // namespace synod::simulation
