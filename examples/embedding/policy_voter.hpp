// A voter that refuses notices that exceed a quota or are on the board, and abstains from
// candidates without a licence. Its reasons travel with its votes to the node that asked.
#pragma once

#include <algorithm>
#include <cstdint>
#include <set>
#include <string>
#include <utility>

#include <synod/state_voter.hpp>

#include "board.hpp"

namespace board {

struct Policy {
  std::uint64_t quota = 0;  // The bytes of one notice.
  std::set<synod::NodeId> licensed;
};

struct Objection {
  std::string reason;

  template <class Archive>
  void serialize(Archive& archive) {
    archive(reason);
  }
};

struct NoLicence {
  synod::NodeId candidate;

  template <class Archive>
  void serialize(Archive& archive) {
    archive(candidate);
  }
};

class PolicyVoter final : public synod::StateVoter<Board, synod::Silence, Objection, NoLicence> {
 public:
  explicit PolicyVoter(Policy policy) : policy_(std::move(policy)) {}

  CandidateAnswer judge_candidate(const synod::Candidacy& candidacy,
                                  const Board* /*board*/) override {
    const synod::NodeId candidate = candidacy.coord.proposer;
    if (policy_.licensed.contains(candidate)) return CandidateAnswer::yes();
    return CandidateAnswer::no({candidate});
  }

  // `board` is null while this node has no state.
  ProposalAnswer judge_entry(const synod::Proposal& /*proposal*/, const Notice& notice,
                             const Board* board) override {
    if (notice.text.size() > policy_.quota) {
      return ProposalAnswer::no({std::to_string(notice.text.size()) +
                                 " bytes exceed the quota of " + std::to_string(policy_.quota)});
    }
    const bool is_shown = board != nullptr && std::ranges::contains(board->shown, notice.text);
    return is_shown ? ProposalAnswer::no({"the board shows it already"}) : ProposalAnswer::yes();
  }

 private:
  Policy policy_;
};

}  // namespace board
