// Gets back the entries that a damaged journal has lost (ADR 49).
#pragma once

#include "protocol/learning/fetcher.hpp"
#include "protocol/log/learner.hpp"
#include "protocol/paxos/settle_requests.hpp"
#include "protocol/shared/shared.hpp"
#include "protocol/snapshots/snapshot_keeper.hpp"

namespace synod::protocol {

// Fetches the rounds up to the floor, and asks the leader to settle those that are open. Then it
// asks for a snapshot, whose checkpoint replaces the damaged files.
class Repair {
 public:
  Repair(Shared& shared, const Learner& learner, Fetcher& fetcher, SettleRequests& settle_requests,
         SnapshotKeeper& snapshots)
      : shared_(shared),
        learner_(learner),
        fetcher_(fetcher),
        settle_requests_(settle_requests),
        snapshots_(snapshots) {}

  void begin() { is_under_way_ = true; }
  // Call it in every turn.
  void settle() {
    if (is_under_way_) learner_.is_below_floor() ? fetch() : finish();
  }

 private:
  void fetch();
  void finish();

  Shared& shared_;
  const Learner& learner_;
  Fetcher& fetcher_;
  SettleRequests& settle_requests_;
  SnapshotKeeper& snapshots_;
  bool is_under_way_ = false;

  SYNOD_RECORDED(is_under_way_);
};

}  // namespace synod::protocol
