// The parts that the tests of campaigns and of votes share.
#pragma once

#include "protocol/acceptor/promise_sender.hpp"
#include "protocol/leader/canvass.hpp"
#include "protocol/leader/leadership.hpp"
#include "protocol/replica/candidate.hpp"
#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {

// A founder that can campaign.
struct CandidateParts : FounderParts {
  Violations violations{shared};
  Leadership leadership{shared, peers};
  Canvass canvass{shared, peers, leadership};
  PromiseSender promises{shared, peers};
  Election election{shared};
  OwnVotes own_votes{shared, acceptor, proposer, violations};
  Candidate candidate{shared,   electorates, learner, acceptor,  election,
                      proposer, own_votes,   fetcher, violations};
};

}  // namespace synod::protocol::testing
