// Gets back the entries that a damaged journal has lost (ADR 49).
#pragma once

#include "protocol/acceptor/acceptor_role.hpp"
#include "protocol/acceptor/settle_requests.hpp"
#include "protocol/learning/fetcher.hpp"
#include "protocol/log/learner.hpp"
#include "protocol/replica/journal_content.hpp"
#include "protocol/shared/electorates.hpp"
#include "protocol/shared/shared.hpp"
#include "protocol/snapshots/snapshot_keeper.hpp"

namespace synod::protocol {

// Fetches the rounds up to the floor, and asks the leader to settle those that are open. Then it
// asks for a snapshot, whose checkpoint replaces the damaged files.
//
// Beside an unsure node, no leader can settle a round without this node's vote. So the node reports
// its floor, and its peers pass on the proposals that they have accepted there.
//
// Below its floor a node writes no checkpoint and installs no snapshot, because no record names the
// floor (H19). If no node can apply the log up to the lowest floor, and the others form no quorum,
// the cluster waits for an operator.
class Repair {
 public:
  Repair(Shared& shared, const Electorates& electorates, const Learner& learner,
         AcceptorRole& acceptor, const JournalContent& journal, Fetcher& fetcher,
         SettleRequests& settle_requests, SnapshotKeeper& snapshots)
      : shared_(shared),
        electorates_(electorates),
        learner_(learner),
        acceptor_(acceptor),
        journal_(journal),
        fetcher_(fetcher),
        settle_requests_(settle_requests),
        snapshots_(snapshots) {}

  void begin() { is_under_way_ = true; }
  [[nodiscard]] bool is_under_way() const { return is_under_way_; }
  // Call it in every turn while it is under way.
  void settle() {
    if (is_under_way_) learner_.is_below_floor() ? fetch() : finish();
  }

  // Sends `node` the proposals that this node has accepted at its floor, and just below.
  void pass_on(NodeId node, Incarnation memory, RoundNum floor);
  // Whether a peer has passed it on, and this node has a floor.
  [[nodiscard]] bool is_passed_on(const Propose& propose) const {
    return propose.trust == Duration::zero() && learner_.is_below_floor() &&
           !propose.entries.empty() && propose.bound == propose.entries.size();
  }
  // Accepts it in the rounds that the journal has lost, and lowers the floor. It answers no node.
  // Requires: is_passed_on(propose).
  void take(const Propose& propose);
  // Call it when the node may have learned the entry at its floor.
  void lower_floor();

 private:
  void fetch();
  void finish();

  Shared& shared_;
  const Electorates& electorates_;
  const Learner& learner_;
  AcceptorRole& acceptor_;
  const JournalContent& journal_;
  Fetcher& fetcher_;
  SettleRequests& settle_requests_;
  SnapshotKeeper& snapshots_;
  bool is_under_way_ = false;

  SYNOD_RECORDED(is_under_way_);
};

}  // namespace synod::protocol
