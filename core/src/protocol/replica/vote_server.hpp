// The acceptor's side of both phases: who gets a vote, and where it is sent.
#pragma once

#include <synod/message.hpp>

#include "protocol/acceptor/promise_sender.hpp"
#include "protocol/leader/beats.hpp"
#include "protocol/leader/canvass.hpp"
#include "protocol/learning/fetcher.hpp"
#include "protocol/log/learner.hpp"
#include "protocol/members/participant.hpp"
#include "protocol/paxos/acceptor.hpp"
#include "protocol/paxos/own_votes.hpp"
#include "protocol/paxos/proposer.hpp"
#include "protocol/replica/candidate.hpp"
#include "protocol/shared/electorates.hpp"
#include "protocol/shared/peers.hpp"
#include "protocol/shared/shared.hpp"
#include "protocol/shared/violations.hpp"

namespace synod::protocol {

// Asks the Acceptor, and sends its answer. Promises and acceptances leave only after their records
// are durable (H11). A leader that votes for a higher number resigns.
class VoteServer {
 public:
  VoteServer(Shared& shared, const Electorates& electorates, Learner& learner, const Peers& peers,
             Canvass& canvass, Beats& beats, Acceptor& acceptor, PromiseSender& promises,
             const Proposer& proposer, OwnVotes& own_votes, const Participant& participant,
             Fetcher& fetcher, Candidate& candidate, Violations& violations)
      : shared_(shared),
        electorates_(electorates),
        learner_(learner),
        peers_(peers),
        canvass_(canvass),
        beats_(beats),
        acceptor_(acceptor),
        promises_(promises),
        proposer_(proposer),
        own_votes_(own_votes),
        participant_(participant),
        fetcher_(fetcher),
        candidate_(candidate),
        violations_(violations) {}

  // Requires: the number is the sender's own. A node that may not vote sends no answer.
  void serve(NodeId from, const Prepare& prepare);
  // Requires: the same, this node may vote, and `propose` has entries. `listens` says whether this
  // node counts the acceptances itself.
  void serve(NodeId leader, const Propose& propose, bool listens);

 private:
  Shared& shared_;
  const Electorates& electorates_;
  Learner& learner_;
  const Peers& peers_;
  Canvass& canvass_;
  Beats& beats_;
  Acceptor& acceptor_;
  PromiseSender& promises_;
  const Proposer& proposer_;
  OwnVotes& own_votes_;
  const Participant& participant_;
  Fetcher& fetcher_;
  Candidate& candidate_;
  Violations& violations_;

  SYNOD_RECORDED();
};

}  // namespace synod::protocol
