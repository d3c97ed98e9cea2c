#include "protocol/replica/repair.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include <synod/detail/check.hpp>
#include <synod/probe.hpp>

namespace synod::protocol {

void Repair::fetch() {
  fetcher_.gap_below(shared_.floor);
  // Only this node may have accepted the last round. In an idle cluster it would stay open.
  settle_requests_.want(shared_.floor);
}

void Repair::pass_on(NodeId node, Incarnation memory, RoundNum floor) {
  const auto counts_in = [&](RoundNum round) {
    const ElectoratePtr& electorate = electorates_.at_or_newest(round);
    return electorate != nullptr && electorate->bit_of(node, memory) != 0;
  };
  const Limits& limits = shared_.options.limits;
  const HeldRun* const top = acceptor_.accepted(floor);
  std::vector<Entry> entries;
  std::size_t bytes = 0;
  RoundNum below = floor;
  for (; top != nullptr && entries.size() < limits.batch_entries_max; below = below.previous()) {
    const HeldRun* const held = acceptor_.accepted(below);
    if (held == nullptr || held->coord != top->coord || !counts_in(below)) break;
    bytes += room_of(held->at(below));
    if (bytes > limits.batch_bytes_max && !entries.empty()) break;
    entries.push_back(held->at(below));
  }
  if (entries.empty()) return;
  std::ranges::reverse(entries);
  Propose propose;
  propose.coord = top->coord;
  propose.first = below.next();
  propose.bound = static_cast<std::uint32_t>(entries.size());
  propose.entries = std::move(entries);
  shared_.outbox.send(node, std::move(propose));
}

// The journal has kept the promise, and no lost acceptance had a higher number. The acceptor takes
// nothing below its promise, so the new acceptance is the round's last one, as if the proposal had
// come late. With a lower number, the node could hide the entry that was chosen.
void Repair::take(const Propose& propose) {
  const PlacedRun run(propose.first, propose.coord, propose.entries);
  const RoundNum end = std::min(run.end(), shared_.floor.next());
  for (RoundNum round = run.first; round < end; round = round.next()) {
    if (!journal_.lacks(round)) continue;
    (void)acceptor_.accept(run.coord, round, part_to_keep(run, round, round.next()).entries, 1);
  }
  lower_floor();
}

void Repair::lower_floor() {
  if (!learner_.is_below_floor()) return;
  const RoundNum lower = journal_.find_floor(shared_.floor);
  SYNOD_CHECK(lower <= shared_.floor, "a floor never rises");
  shared_.floor = lower;
}

void Repair::finish() {
  SYNOD_MARK("repair.reaches-the-floor");
  is_under_way_ = false;
  shared_.outbox.event(Warning{"this node has all entries again that its journal had lost"});
  // Another node's snapshot has come with a checkpoint.
  const std::optional<SnapshotName>& saved = snapshots_.saver().saved();
  const bool has_fetched_one =
      shared_.floor > RoundNum(0) && saved.has_value() && saved->round >= shared_.floor;
  if (!has_fetched_one) snapshots_.want();
}

}  // namespace synod::protocol
