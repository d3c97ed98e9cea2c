#include "node/storage/snapshot_holds.hpp"

#include <set>
#include <utility>

namespace synod {

void SnapshotHolds::saved(const SavedSnapshot& snapshot) {
  newest_ = snapshot;
  tell_storage();
}

void SnapshotHolds::forget_newest() {
  newest_.reset();
  tell_storage();
}

// The storage holds it already.
std::optional<SavedSnapshot> SnapshotHolds::lend() { return lent_ = newest_; }

void SnapshotHolds::take_back() {
  lent_.reset();
  tell_storage();
}

void SnapshotHolds::tell_storage() {
  std::set<RoundNum> rounds;
  if (newest_.has_value()) rounds.insert(newest_->round);
  if (lent_.has_value()) rounds.insert(lent_->round);
  if (sent_.has_value()) rounds.insert(*sent_);
  storage_.hold(rounds);
}

}  // namespace synod
