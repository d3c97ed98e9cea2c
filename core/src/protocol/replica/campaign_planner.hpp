// When this node campaigns.
#pragma once

#include <synod/message.hpp>

#include "protocol/acceptor/promise_sender.hpp"
#include "protocol/leader/canvass.hpp"
#include "protocol/leader/leadership.hpp"
#include "protocol/leader/succession.hpp"
#include "protocol/log/learner.hpp"
#include "protocol/members/participant.hpp"
#include "protocol/paxos/acceptor.hpp"
#include "protocol/paxos/backlog.hpp"
#include "protocol/paxos/election.hpp"
#include "protocol/paxos/proposer.hpp"
#include "protocol/shared/electorates.hpp"
#include "protocol/shared/peers.hpp"
#include "protocol/shared/shared.hpp"
#include "protocol/snapshots/snapshot_receiver.hpp"

namespace synod::protocol {

// A node campaigns for one of four reasons: its turn has come after the leader was lost, an append
// insists on the lead, its own mandate needs a renewal, or the leader has handed over to it. A node
// that cannot win leaves the leader alone (H15).
class CampaignPlanner {
 public:
  CampaignPlanner(const Shared& shared, const ClusterId& cluster_id, const Electorates& electorates,
                  const Learner& learner, const Peers& peers, const Leadership& leadership,
                  Canvass& canvass, Succession& succession, Acceptor& acceptor,
                  const PromiseSender& promises, Election& election, Proposer& proposer,
                  const Participant& participant, const Backlog& backlog,
                  const SnapshotReceiver& receiver)
      : shared_(shared),
        cluster_id_(cluster_id),
        electorates_(electorates),
        learner_(learner),
        peers_(peers),
        leadership_(leadership),
        canvass_(canvass),
        succession_(succession),
        acceptor_(acceptor),
        promises_(promises),
        election_(election),
        proposer_(proposer),
        participant_(participant),
        backlog_(backlog),
        receiver_(receiver) {}

  // Call it once a turn; if it returns true, the node must campaign now. It also stops an election
  // that is pointless, and fails the queued appends of a node that is cut off.
  [[nodiscard]] bool decide(const Leader& leader);
  // For a person: why this node knows no leader, and what to do.
  [[nodiscard]] AppendError why_no_leader() const;

 private:
  void confirm_pre_vote(bool insists);
  [[nodiscard]] bool is_free_to_campaign() const;
  // Requires: the node may campaign.
  [[nodiscard]] bool is_cut_off(const Leader& leader) const;

  const Shared& shared_;
  const ClusterId& cluster_id_;
  const Electorates& electorates_;
  const Learner& learner_;
  const Peers& peers_;
  const Leadership& leadership_;
  Canvass& canvass_;
  Succession& succession_;
  Acceptor& acceptor_;
  const PromiseSender& promises_;
  Election& election_;
  Proposer& proposer_;
  const Participant& participant_;
  const Backlog& backlog_;
  const SnapshotReceiver& receiver_;

  SYNOD_RECORDED();
};

}  // namespace synod::protocol
