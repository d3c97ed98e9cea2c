#include "simulation/moody_voter.hpp"

#include <stdexcept>

#include <synod/hash.hpp>

namespace synod::simulation {

void MoodyVoter::maybe_throw() {
  if (!moods_.prng.chance(moods_.throws)) return;
  ++moods_.thrown;
  if (moods_.prng.chance(0.5)) throw std::runtime_error("a voter in a bad mood");
  throw 7;  // Users throw anything.
}

CandidateVote MoodyVoter::vote_on_candidate(const Candidacy& candidacy) {
  maybe_throw();
  if (!moods_.prng.chance(moods_.abstain)) return voter_->vote_on_candidate(candidacy);
  ++moods_.abstentions;
  return {false, {{"mood", Payload::copy_of("abstains")}}};
}

ProposalVote MoodyVoter::vote_on_proposal(const Proposal& proposal) {
  maybe_throw();
  const std::uint64_t entry = hash_of(proposal.entry.id);
  if (moods_.prng.chance(moods_.stubborn)) moods_.disliked.insert(entry);
  if (moods_.disliked.contains(entry)) return {false, {{"mood", Payload::copy_of("never")}}};
  if (!moods_.prng.chance(moods_.nay)) return voter_->vote_on_proposal(proposal);
  ++moods_.nays;
  return {false, {{"mood", Payload::copy_of("nay")}}};
}

void MoodyVoter::observe_commit(const Proposal& committed) {
  maybe_throw();
  voter_->observe_commit(committed);
}

}  // namespace synod::simulation
