// What a leader notes about its proposals, beside the votes that paxos::Phase2 counts.
#pragma once

#include <cstdint>
#include <vector>

#include <synod/append.hpp>
#include <synod/entry.hpp>

#include "protocol/paxos/phase2.hpp"
#include "protocol/shared/electorate.hpp"
#include "protocol/shared/shared.hpp"

namespace synod::protocol {

using paxos::Ballot;

// Why a round has its entry.
struct Provenance {
  bool is_appended_here = false;
  bool is_bound = false;     // An earlier leader may have had the entry chosen.
  NodeId tell_at_once = {};  // This node gets the commit without delay; 0: none.

  friend bool operator==(const Provenance&, const Provenance&) = default;
};

// When the communicator last reported that a large proposal is on its way to an acceptor.
struct Move {
  NodeId to;
  Timestamp at;
};

struct ProposalNotes {
  Provenance provenance;
  Timestamp sent_at;         // For the first time.
  Timestamp asked_at;        // For the last time.
  AcceptorSet refused = 0;   // These acceptors have promised a higher ballot.
  AcceptorSet rejected = 0;  // The voters of these acceptors have said no.
  std::vector<Refusal> rejections = {};
  AcceptorSet repeated = 0;      // These acceptors were sent a copy.
  std::vector<Move> moves = {};  // At most one for each acceptor.
};

using OwnProposals = paxos::Phase2<ProposalNotes>;
using OwnProposal = OwnProposals::Proposal;

// The members that do not accept, if the options let them count the acceptances themselves.
[[nodiscard]] inline std::vector<NodeId> listening_learners(const Electorate& electorate,
                                                            const Shared& shared) {
  if (!shared.options.acceptances_to_learners) return {};
  return shared.without_self(electorate.non_acceptors());
}

}  // namespace synod::protocol
