// How this node gains a mandate, and how it gives one up.
#pragma once

#include <cstdint>
#include <optional>

#include <synod/message.hpp>

#include "protocol/learning/fetcher.hpp"
#include "protocol/log/learner.hpp"
#include "protocol/paxos/acceptor.hpp"
#include "protocol/paxos/election.hpp"
#include "protocol/paxos/own_votes.hpp"
#include "protocol/paxos/proposer.hpp"
#include "protocol/shared/electorates.hpp"
#include "protocol/shared/shared.hpp"
#include "protocol/shared/violations.hpp"

namespace synod::protocol {

// Leads a campaign from this node's own promise to the proposer's mandate. The Election counts the
// votes, and the CampaignPlanner says when to begin. No coordination number is used twice (H7).
class Candidate {
 public:
  Candidate(Shared& shared, const Electorates& electorates, const Learner& learner,
            Acceptor& acceptor, Election& election, Proposer& proposer, OwnVotes& own_votes,
            Fetcher& fetcher, Violations& violations)
      : shared_(shared),
        electorates_(electorates),
        learner_(learner),
        acceptor_(acceptor),
        election_(election),
        proposer_(proposer),
        own_votes_(own_votes),
        fetcher_(fetcher),
        violations_(violations) {}

  // Requires: the node may campaign, and no election runs.
  void campaign();
  // A promise for the campaign, or a late one for the mandate.
  void on(NodeId from, Incarnation incarnation, const Promise& promise);
  // Acts on what the election has found. Does nothing while that is open.
  void conclude(Election::Verdict verdict);
  // Ends the mandate, if there is one. `to` is the rival's number, or zero.
  void resign(const CoordNum& to, AppendErrorKind kind);

 private:
  // The first page that is missing of a promise that this node waits for.
  [[nodiscard]] std::optional<std::uint32_t> missing_page(const Promise& promise,
                                                          NodeId from) const;

  Shared& shared_;
  const Electorates& electorates_;
  const Learner& learner_;
  Acceptor& acceptor_;
  Election& election_;
  Proposer& proposer_;
  OwnVotes& own_votes_;
  Fetcher& fetcher_;
  Violations& violations_;

  SYNOD_RECORDED();
};

}  // namespace synod::protocol
