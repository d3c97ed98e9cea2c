// A voter that refuses notices over a quota, and abstains from candidates without a licence. Its
// reasons travel with its votes to the node that asked.
#pragma once

#include <cstdint>
#include <set>
#include <utility>

#include <synod/typed_voter.hpp>

#include "board.hpp"

namespace board {

struct Policy {
  std::uint64_t quota = 0;  // The bytes of one notice.
  std::set<synod::NodeId> licensed;
};

struct OverQuota {
  std::uint64_t bytes = 0;
  std::uint64_t quota = 0;

  template <class Archive>
  void serialize(Archive& archive) {
    archive(bytes, quota);
  }
};

struct NoLicence {
  std::uint64_t candidate = 0;

  template <class Archive>
  void serialize(Archive& archive) {
    archive(candidate);
  }
};

class PolicyVoter final : public synod::TypedVoter<synod::Silence, OverQuota, NoLicence> {
 public:
  explicit PolicyVoter(Policy policy) : policy_(std::move(policy)) {}

  CandidateAnswer consider_candidate(const synod::Candidacy& candidacy) override {
    const synod::NodeId candidate = candidacy.coord.proposer;
    if (policy_.licensed.contains(candidate)) return CandidateAnswer::yes();
    return CandidateAnswer::no({candidate.value()});
  }

  ProposalAnswer consider_proposal(const synod::Proposal& proposal) override {
    // The log also holds entries of the library, such as no-ops.
    if (proposal.entry.kind != synod::EntryKind::kState) return ProposalAnswer::yes();
    Notice notice;  // If the payload does not decode, its raw size counts.
    const std::string failure = synod::decode_value(proposal.entry.payload.bytes(), notice);
    const std::uint64_t bytes =
        failure.empty() ? notice.text.size() : proposal.entry.payload.size();
    if (bytes <= policy_.quota) return ProposalAnswer::yes();
    return ProposalAnswer::no({bytes, policy_.quota});
  }

 private:
  Policy policy_;
};

}  // namespace board
