// What a node does when it hears that an entry is committed.
#pragma once

#include <synod/message.hpp>
#include <synod/voter.hpp>

#include "protocol/acceptor/acceptor_role.hpp"
#include "protocol/learning/fetcher.hpp"
#include "protocol/log/learner.hpp"
#include "protocol/members/strangers.hpp"
#include "protocol/proposer/proposer_role.hpp"
#include "protocol/shared/shared.hpp"
#include "protocol/shared/violations.hpp"

namespace synod::protocol {

// The only way by which a running node learns an entry. `told_by` is the node that said so.
class Commits {
 public:
  Commits(Shared& shared, Voter& voter, const AcceptorRole& acceptor, Learner& learner,
          ProposerRole& proposer, Fetcher& fetcher, Strangers& strangers, Violations& violations)
      : shared_(shared),
        voter_(voter),
        acceptor_(acceptor),
        learner_(learner),
        proposer_(proposer),
        fetcher_(fetcher),
        strangers_(strangers),
        violations_(violations) {}

  void on(NodeId from, const Commit& message);
  void commit(const PlacedRun& run, NodeId told_by);
  // Commits the accepted entries to which paxos/commit_by_id.hpp refers it, and fetches the rest.
  void commit_by_id(const CommitRun& run, NodeId told_by);

 private:
  // These two return a stretch, from the given round on, that has one answer. The first has the
  // acceptor's run if that has the same entries as `run`.
  [[nodiscard]] RunTable::Stretch holder_of(const PlacedRun& run, RoundNum from) const;
  // Has the acceptor's run if the rounds are new, and the commit means its entries.
  [[nodiscard]] RunTable::Stretch resolve(const CommitRun& run, RoundNum round, NodeId told_by);
  void show_to_voter(const PlacedRun& run);
  void learn(PlacedRun run, const HeldRun* holder, NodeId told_by);
  void violate_by_two_entries(RoundNum round, const EntryId& id, NodeId told_by);

  Shared& shared_;
  Voter& voter_;
  const AcceptorRole& acceptor_;
  Learner& learner_;
  ProposerRole& proposer_;
  Fetcher& fetcher_;
  Strangers& strangers_;
  Violations& violations_;

  SYNOD_RECORDED();
};

}  // namespace synod::protocol
