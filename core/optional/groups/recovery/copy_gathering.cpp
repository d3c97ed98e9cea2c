#include "groups/recovery/copy_gathering.hpp"

#include <algorithm>
#include <optional>

#include <synod/wire.hpp>

#include "protocol/snapshots/snapshot_codec.hpp"

namespace synod::groups {
namespace {

absl::Status unreadable_copy_on(NodeId machine) {
  return absl::DataLossError(
      "this release cannot read what " + machine_name(machine) +
      " has sent of its copy. If that machine has a newer release, run the command there");
}

}  // namespace

void CopyGathering::start(const std::vector<NodeId>& machines, CopyPortion portion) {
  portion_ = portion;
  awaited_ = machines.size();
  case_.copies.clear();
  if (machines.empty()) return end(std::move(case_));
  for (const NodeId machine : machines) fetch(machine, portion, &CopyGathering::on_records);
}

void CopyGathering::fetch(NodeId machine, CopyPortion portion,
                          void (CopyGathering::*method)(NodeId, Fetched)) {
  auto take = [this, machine, method](Fetched fetched) {
    if (done_ == nullptr) return;
    fetched.ok() ? (this->*method)(machine, std::move(fetched)) : end(fetched.status());
  };
  borrower_.fetch(machine, case_.group, portion, parts_.back<Fetched>(weak_from_this(), take));
}

void CopyGathering::on_records(NodeId machine, Fetched fetched) {
  FetchedCopy copy{machine, fetched->head};
  ByteReader in(fetched->bytes);
  while (in.ok() && in.left() > 0) {
    if (std::optional<Record> record = decode_record(in))
      copy.records.push_back(*std::move(record));
  }
  if (!in.done()) return end(unreadable_copy_on(machine));
  case_.copies.push_back(std::move(copy));
  if (--awaited_ > 0) return;
  std::ranges::sort(case_.copies, {}, &FetchedCopy::machine);
  if (portion_ == CopyPortion::kRecords) choose_snapshot_sources();
  fetch_snapshot();
}

// Among equals this machine comes first, because its snapshot need not cross the network.
void CopyGathering::choose_snapshot_sources() {
  const auto applied_on = [this](NodeId machine) { return case_.copy_on(machine)->head.applied; };
  snapshot_sources_ = case_.used();
  std::erase_if(snapshot_sources_, [&](NodeId id) { return applied_on(id) == RoundNum(0); });
  std::ranges::stable_sort(snapshot_sources_, {},
                           [&](NodeId id) { return std::pair(applied_on(id), id == case_.self); });
}

// Without one, the records may still reach back to the founding, or to a backup.
void CopyGathering::fetch_snapshot() {
  if (snapshot_sources_.empty()) return end(std::move(case_));
  const NodeId source = snapshot_sources_.back();
  snapshot_sources_.pop_back();
  fetch(source, CopyPortion::kSnapshot, &CopyGathering::on_snapshot);
}

void CopyGathering::on_snapshot(NodeId machine, Fetched fetched) {
  if (fetched->head.state != CopyState::kStored) return fetch_snapshot();
  case_.snapshot =
      std::make_shared<const Snapshot>(Snapshot{fetched->head.snapshot, std::move(fetched->bytes)});
  if (!protocol::head_of(*case_.snapshot).has_value()) return end(unreadable_copy_on(machine));
  end(std::move(case_));
}

void CopyGathering::end(absl::StatusOr<RecoveryCase> result) {
  std::exchange(done_, nullptr)(std::move(result));
}

}  // namespace synod::groups
