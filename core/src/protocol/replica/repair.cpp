#include "protocol/replica/repair.hpp"

#include <synod/probe.hpp>

namespace synod::protocol {

void Repair::fetch() {
  fetcher_.gap_below(shared_.floor);
  // Only this node may have accepted the last round. In an idle cluster it would stay open.
  settle_requests_.want(shared_.floor);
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
