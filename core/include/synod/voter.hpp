// File: voter.hpp
//
// A voter lets the application refuse promises and acceptances. The node asks it only if "yes"
// would be safe, so a refusal costs progress, never safety. Only a new entry
// for the state or for a decoration can be refused. The node accepts all others whatever the voter
// answers, because no later round can be applied before them. Most voters derive from
// StateVoter (synod/state_voter.hpp), which decodes the entries and shows the state.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include <synod/bytes.hpp>
#include <synod/entry.hpp>
#include <synod/types.hpp>

namespace synod {

class StateSource;  // synod/state_source.hpp

// Named bytes that travel with a vote. The names keep the sections of the user's voter and of
// decorations apart. All sections of a vote together have at most Limits::vote_bytes_max; the node
// drops what does not fit, from the end.
struct VoteSection {
  std::string name;
  Payload bytes;

  friend bool operator==(const VoteSection&, const VoteSection&) = default;
  static auto fields(auto& m) { return std::tie(m.name, ":{}", m.bytes); }
  SYNOD_PRINTED(name, bytes);
};
using VoteSections = std::vector<VoteSection>;

// The section called `name`; null if there is none.
[[nodiscard]] const VoteSection* find_section(const VoteSections& sections, std::string_view name);

struct Candidacy {
  RoundNum round;  // The candidate asks to lead from here on.
  CoordNum coord;
  Timestamp now;
  SYNOD_PRINTED(round, coord, now);
};
struct Proposal {
  RoundNum round;
  CoordNum coord;
  const Entry& entry;
  Timestamp now;
  SYNOD_PRINTED(round, coord, entry, now);
};

struct CandidateVote {
  bool yea = true;  // Otherwise an abstention.
  VoteSections sections = {};
  SYNOD_PRINTED(yea, sections);
};
struct ProposalVote {
  bool yea = true;  // Otherwise a nay.
  VoteSections sections = {};
  SYNOD_PRINTED(yea, sections);
};

// Called on the node's thread, one call at a time, and must be quick and free of side effects that
// cannot be repeated. An exception that leaves a method is caught and counts as no.
class Voter {
 public:
  virtual ~Voter() = default;
  // Unless overridden, both say yes.
  virtual CandidateVote vote_on_candidate(const Candidacy& /*candidacy*/) { return {}; }
  virtual ProposalVote vote_on_proposal(const Proposal& /*proposal*/) { return {}; }
  // Every commit of a round that was not applied yet, in no particular order.
  virtual void observe_commit(const Proposal& /*committed*/) {}

  // The node calls this when it is made, for the voter in its options. A voter that wraps a
  // StateVoter must pass the call on, or that one never sees a state.
  virtual void use_state_source(const StateSource& /*source*/) {}
};

// The default voter: says yes to everything.
class IndiscriminateVoter final : public Voter {
 public:
  CandidateVote vote_on_candidate(const Candidacy& /*candidacy*/) override { return {}; }
  ProposalVote vote_on_proposal(const Proposal& /*proposal*/) override { return {}; }
};

}  // namespace synod
