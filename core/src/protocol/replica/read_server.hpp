// This node's part in linearizable reads: its own, and those of other nodes.
#pragma once

#include <string>

#include <synod/message.hpp>

#include "protocol/acceptor/acceptor_role.hpp"
#include "protocol/acceptor/settle_requests.hpp"
#include "protocol/log/learner.hpp"
#include "protocol/members/participant.hpp"
#include "protocol/proposer/proposer_role.hpp"
#include "protocol/reads/lease.hpp"
#include "protocol/reads/reads.hpp"
#include "protocol/shared/electorates.hpp"
#include "protocol/shared/shared.hpp"

namespace synod::protocol {

// Admits reads, and serves them by the master lease while that is safe (H9, H10). Otherwise Reads
// asks a quorum. An answer to a query calls no round untouched in which this node may have voted
// (H23).
class ReadServer {
 public:
  ReadServer(Shared& shared, const Electorates& electorates, const Learner& learner,
             const AcceptorRole& acceptor, const ProposerRole& proposer,
             const Participant& participant, Reads& reads, MasterLease& lease,
             SettleRequests& settle_requests)
      : shared_(shared),
        electorates_(electorates),
        learner_(learner),
        acceptor_(acceptor),
        proposer_(proposer),
        participant_(participant),
        reads_(reads),
        lease_(lease),
        settle_requests_(settle_requests) {}

  // Queues the read, or fails it at once. A node without its state takes reads only while it loads
  // a snapshot; `ejected` says why it has none.
  void begin(const Read& read, bool is_loading, const std::string& ejected);
  // Only a node that votes answers.
  void serve(NodeId from, const ReadQuery& query);
  // Call it once a turn, after the committed entries are applied.
  void settle(const Leader& leader);

  // This node has voted in no round from this one on.
  [[nodiscard]] RoundNum untouched_from() const;
  // Whether the master lease proves that no other node has chosen the next round.
  [[nodiscard]] bool may_read_alone(Timestamp now) const;
  // Whether a read with a lease of this length needs no turn of the replica.
  [[nodiscard]] bool may_read_at_once(Timestamp now, Duration lease) const;

 private:
  [[nodiscard]] RoundNum listened_end() const;
  Shared& shared_;
  const Electorates& electorates_;
  const Learner& learner_;
  const AcceptorRole& acceptor_;
  const ProposerRole& proposer_;
  const Participant& participant_;
  Reads& reads_;
  MasterLease& lease_;
  SettleRequests& settle_requests_;

  SYNOD_RECORDED();
};

}  // namespace synod::protocol
