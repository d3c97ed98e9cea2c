// Marks the calls of a voter, for the watchdog and for the next start.
#pragma once

#include <memory>
#include <utility>

#include <synod/detail/whereabouts.hpp>
#include <synod/voter.hpp>

namespace synod {

class MarkedVoter final : public Voter {
 public:
  MarkedVoter(std::unique_ptr<Voter> inner, WatchedNode& watched)
      : inner_(std::move(inner)), watched_(&watched) {}

  CandidateVote vote_on_candidate(const Candidacy& candidacy) override {
    const ThreadMark mark(watched_, StallPlace::kVoter);
    return inner_->vote_on_candidate(candidacy);
  }
  ProposalVote vote_on_proposal(const Proposal& proposal) override {
    const ThreadMark mark(watched_, StallPlace::kVoter);
    return inner_->vote_on_proposal(proposal);
  }
  void observe_commit(const Proposal& committed) override {
    const ThreadMark mark(watched_, StallPlace::kVoter);
    inner_->observe_commit(committed);
  }

 private:
  std::unique_ptr<Voter> inner_;
  WatchedNode* watched_;
};

}  // namespace synod
