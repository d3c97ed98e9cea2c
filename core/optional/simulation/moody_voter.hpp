// A voter that refuses or throws according to its node's moods, and otherwise delegates.
#pragma once

#include <cstdint>
#include <memory>
#include <set>

#include <synod/prng.hpp>
#include <synod/voter.hpp>

namespace synod::simulation {

// The moods survive a node's restarts.
struct Moods {
  explicit Moods(Prng mood_prng) : prng(mood_prng) {}
  void calm() { nay = abstain = throws = stubborn = 0; }
  [[nodiscard]] bool is_calm() const { return nay + abstain + throws + stubborn == 0; }

  Prng prng;
  double nay = 0;
  double abstain = 0;
  double throws = 0;
  double stubborn = 0;               // The chance that the voter dislikes an entry.
  std::set<std::uint64_t> disliked;  // Hashes of ids. It refuses these for good, also when calm.
  std::uint64_t nays = 0;            // These count the outcomes.
  std::uint64_t abstentions = 0;
  std::uint64_t thrown = 0;
};

class MoodyVoter final : public Voter {
 public:
  // `moods` must outlive the voter.
  MoodyVoter(std::unique_ptr<Voter> voter, Moods& moods)
      : voter_(std::move(voter)), moods_(moods) {}

  CandidateVote vote_on_candidate(const Candidacy& candidacy) override;
  ProposalVote vote_on_proposal(const Proposal& proposal) override;
  void observe_commit(const Proposal& committed) override;

 private:
  void maybe_throw();

  std::unique_ptr<Voter> voter_;
  Moods& moods_;
};

}  // namespace synod::simulation
