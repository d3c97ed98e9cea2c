#include "traces/harness/disk_damage.hpp"

#include <algorithm>
#include <utility>

#include "journal/reading/summary.hpp"

namespace synod::traces {
namespace {

// No memory has this incarnation.
Record hole() { return IdentityRecord{}; }

bool has_holes(const testing::BareNode& node) { return std::ranges::count(node.disk, hole()) > 0; }

journal_format::Summary summary_of(const std::vector<Record>& lost, const testing::BareNode& node) {
  journal_format::Summary summary;
  summary.add(1, std::nullopt, lost);
  summary.add(2, std::nullopt, node.disk);
  return summary;
}

}  // namespace

bool DiskDamage::lose_entry(testing::BareNode& node, RoundNum round) {
  const auto found = std::find_if(node.disk.rbegin(), node.disk.rend(), [&](const Record& record) {
    if (const auto* const accepted = std::get_if<AcceptedRecord>(&record)) {
      return accepted->run.first <= round && round < accepted->run.end();
    }
    const auto* const committed = std::get_if<CommittedRecord>(&record);
    return committed != nullptr && committed->placed.round == round;
  });
  if (found == node.disk.rend()) return false;
  lost_.push_back(std::exchange(*found, hole()));
  return true;
}

bool DiskDamage::lose_snapshot(testing::BareNode& node) {
  if (node.snapshots.newest() == nullptr) return false;
  snapshot_ = node.snapshots.newest()->round;
  node.snapshots = {};
  return true;
}

std::vector<Record> DiskDamage::records(const testing::BareNode& node) const {
  std::vector<Record> records = node.disk;
  if (!has_holes(node)) return records;
  for (Record& record : summary_of(lost_, node).records()) records.push_back(std::move(record));
  return records;
}

void DiskDamage::start(testing::BareNode& node, const ReplicaOptions& options, StateMachine& state,
                       Voter& voter, Timestamp now) const {
  const KnownLoss loss{node.snapshots.newest() == nullptr ? snapshot_ : RoundNum(0),
                       has_holes(node) ? summary_of(lost_, node).last_round() : RoundNum(0)};
  if (loss.snapshot == RoundNum(0) && !has_holes(node))
    return node.start(options, state, voter, now);
  protocol::Recovered recovered{
      {}, testing::load_snapshot(node.snapshots.newest(), state), true, loss};
  for (const Record& record : node.disk) {
    if (std::holds_alternative<GenesisRecord>(record)) recovered.records = {record};
  }
  node.replica = std::make_unique<protocol::Replica>(options, state, voter, recovered, now);
  for (const Record& record : records(node)) {
    node.replica->replay(now, {.records = {record}, .follows_hole = record == hole()});
  }
  node.replica->replay(now, {.records = {}, .is_last = true});
}

}  // namespace synod::traces
