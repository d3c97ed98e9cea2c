// The contract accepts good voters, and each of its checks refuses a bad one.
#include <synod/testing/voter_contract.hpp>

#include <stdexcept>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace synod::testing {
namespace {

template <class V>
VoterFactory factory_of_voter() {
  return {.make = [] { return std::make_unique<V>(); },
          .payloads = {Payload::copy_of("a"), Payload::copy_of("a longer one")}};
}
template <class V>
VoterExamination examination_of() {
  return VoterExamination(factory_of_voter<V>());
}

// It throws, has a memory and gives reasons: all of this is allowed.
struct ChoosyVoter : Voter {
  CandidateVote vote_on_candidate(const Candidacy& candidacy) override {
    if (candidacy.coord.proposer != NodeId(3)) throw std::runtime_error("no");
    return {};
  }
  ProposalVote vote_on_proposal(const Proposal& proposal) override {
    return {proposal.entry.payload.size() == 1,
            {{"highest", Payload::copy_of(to_string(highest))}}};
  }
  void observe_commit(const Proposal& committed) override {
    highest = std::max(highest, committed.round);
  }
  RoundNum highest;
};

INSTANTIATE_TEST_SUITE_P(Good, VoterContract,
                         ::testing::Values(factory_of_voter<IndiscriminateVoter>(),
                                           factory_of_voter<ChoosyVoter>()));

TEST(VoterContractRefuses, AVoterThatLetsNoNodeLead) {
  struct Bad : Voter {
    CandidateVote vote_on_candidate(const Candidacy&) override { throw std::runtime_error("no"); }
  };
  EXPECT_EQ(examination_of<Bad>().check_progress(), "it lets no candidate lead");
}

TEST(VoterContractRefuses, AVoterThatAcceptsNoEntryOfTheState) {
  struct Bad : Voter {
    ProposalVote vote_on_proposal(const Proposal& proposal) override {
      return {proposal.entry.kind != EntryKind::kState};
    }
  };
  EXPECT_EQ(examination_of<Bad>().check_progress(), "it accepts none of the payloads");
}

TEST(VoterContractRefuses, AQuotaThatEachQuestionUsesUp) {
  struct Bad : Voter {
    ProposalVote vote_on_proposal(const Proposal&) override { return {--quota > 0}; }
    int quota = 1000;
  };
  EXPECT_THAT(examination_of<Bad>().check_repeats(),
              ::testing::HasSubstr("asked again about entry"));
}

template <std::size_t kSections, std::size_t kBytes>
struct WordyVoter : Voter {
  CandidateVote vote_on_candidate(const Candidacy&) override {
    return {true, VoteSections(kSections, {"why", Payload::of(Bytes(kBytes))})};
  }
};

TEST(VoterContractRefuses, SectionsThatTheAskerWouldNotSee) {
  EXPECT_EQ((examination_of<WordyVoter<1, 4093>>().check_sections()), "");
  EXPECT_EQ((examination_of<WordyVoter<1, 4094>>().check_sections()),
            "its vote on candidate 1 exceeds Limits::vote_bytes_max");
  EXPECT_EQ((examination_of<WordyVoter<2, 1>>().check_sections()), "two sections are called why");
}

TEST(VoterContractRefuses, AVoterThatTakesTheLastCommitForTheHighest) {
  struct Bad : ChoosyVoter {
    void observe_commit(const Proposal& committed) override { highest = committed.round; }
  };
  EXPECT_EQ(examination_of<Bad>().check_commits(),
            "the order of the commits changes its vote on entry 1");
}

TEST(VoterContractRefuses, AVoterThatExpectsOnlyCommitsOfTheState) {
  struct Bad : Voter {
    void observe_commit(const Proposal& committed) override {
      if (committed.entry.kind != EntryKind::kState) throw std::runtime_error("what is this?");
    }
  };
  EXPECT_EQ(examination_of<Bad>().check_commits(), "observe_commit() throws an exception");
}

}  // namespace
}  // namespace synod::testing
