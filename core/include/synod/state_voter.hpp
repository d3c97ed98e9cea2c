// File: state_voter.hpp
//
// A voter that gets the typed entry and the node's present state. docs/how-to/voter.md writes one.
#pragma once

#include <optional>
#include <utility>

#include <synod/detail/check.hpp>
#include <synod/detail/old_data/labelled_entry.hpp>
#include <synod/state.hpp>
#include <synod/state_source.hpp>
#include <synod/typed_voter.hpp>

namespace synod {

// Derive from it, and override what you need; the rest says yes. S must be the node's state, or the
// program aborts when it makes the node. The other types are those of a TypedVoter.
//
// `state` is valid during the call. It holds what this node has applied, so it may lack any number
// of entries before the one in question. It is null while the node has no state: after an ejection,
// or while it loads a snapshot. Of a state on disk, it has the fields but not the database.
template <class S, class Yea = Silence, class Nay = Silence, class Abstention = Silence>
class StateVoter : public TypedVoter<Yea, Nay, Abstention> {
 public:
  // Yes, or an abstention.
  using CandidateAnswer = TypedVote<Yea, Abstention>;
  // Yes, or a nay.
  using ProposalAnswer = TypedVote<Yea, Nay>;

  using TypedVoter<Yea, Nay, Abstention>::TypedVoter;

  // Whether the node `candidacy.coord.proposer` may lead.
  [[nodiscard]] virtual CandidateAnswer judge_candidate(const Candidacy& /*candidacy*/,
                                                        const S* /*state*/) {
    return CandidateAnswer::yes();
  }
  // Whether this node accepts an entry for the state.
  [[nodiscard]] virtual ProposalAnswer judge_entry(const Proposal& /*proposal*/,
                                                   const S::Entry& /*entry*/, const S* /*state*/) {
    return ProposalAnswer::yes();
  }
  // The same for any other entry: one of the library or of a decoration, or one that this program
  // cannot decode. The node accepts Synod's own entries even if the voter refuses them.
  [[nodiscard]] virtual ProposalAnswer judge_other(const Proposal& /*proposal*/,
                                                   const S* /*state*/) {
    return ProposalAnswer::yes();
  }

  // Empty for what judge_other() gets. Use it in observe_commit().
  [[nodiscard]] static std::optional<typename S::Entry> entry_of(const Proposal& proposal) {
    if (proposal.entry.kind != EntryKind::kState) return std::nullopt;
    return old_data::decode_entry<typename S::Entry>(proposal.entry.content());
  }

  // --- Voter, TypedVoter ---
  void use_state_source(const StateSource& source) final {
    SYNOD_CHECK(source.fits<S>(), "This StateVoter is for another state than that of its node.");
    source_ = source;
  }
  CandidateAnswer consider_candidate(const Candidacy& candidacy) final {
    return judge_candidate(candidacy, source_.state<S>());
  }
  ProposalAnswer consider_proposal(const Proposal& proposal) final {
    const std::optional<typename S::Entry> entry = entry_of(proposal);
    return entry.has_value() ? judge_entry(proposal, *entry, source_.state<S>())
                             : judge_other(proposal, source_.state<S>());
  }

 private:
  StateSource source_;
};

}  // namespace synod
