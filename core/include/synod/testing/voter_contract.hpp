// File: voter_contract.hpp
//
// What every Voter must do, as a GoogleTest suite for your own:
//
//   INSTANTIATE_TEST_SUITE_P(Mine, VoterContract, ::testing::Values(synod::testing::VoterFactory{
//       .make = [] { return std::make_unique<MyVoter>(); }, .payloads = {good, bad}}));
//
// after `using synod::testing::VoterContract;`, in one source file. The suite measures no time, so
// it cannot tell whether the voter is quick. docs/how-to/voter.md explains the rules.
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <memory>
#include <ostream>
#include <set>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include <synod/limits.hpp>
#include <synod/voter.hpp>

namespace synod::testing {

struct VoterFactory {
  // A StateVoter sees no state, unless this gives it one: use_state_source(StateSource::of(state)).
  std::function<std::unique_ptr<Voter>()> make;
  // Encoded entries of your state: at least one that the voter accepts, and one for each reason to
  // refuse. The suite adds entries of the other kinds, and bytes that do not decode.
  std::vector<Payload> payloads = {Payload()};
  // At least one that may lead, and one for each reason to abstain.
  std::vector<NodeId> candidates = {NodeId(1), NodeId(2), NodeId(3)};
  Limits limits = {};
};
inline void PrintTo(const VoterFactory& /*factory*/, std::ostream* out) { *out << "a voter"; }

// Calls a voter as a node would. Each check describes the broken rule, or returns an empty string.
class VoterExamination {
 public:
  explicit VoterExamination(VoterFactory factory) : factory_(std::move(factory)) {
    for (const Payload& payload : factory_.payloads) add_entry(EntryKind::kState, payload);
    for (std::uint8_t kind = 0; kind <= static_cast<std::uint8_t>(EntryKind::kMembers); ++kind) {
      add_entry(EntryKind(kind), Payload());
      add_entry(EntryKind(kind), Payload::copy_of(std::string(40, '\xff')));
    }
  }

  // Otherwise no node can lead, or no append succeeds.
  [[nodiscard]] std::string check_progress() const {
    const std::vector<Answer> answers = ask(*factory_.make());
    const auto proposals = answers.begin() + std::ssize(factory_.candidates);
    const auto is_yea = [](const Answer& answer) { return answer.yea; };
    if (std::none_of(answers.begin(), proposals, is_yea)) return "it lets no candidate lead";
    const bool accepts = std::any_of(proposals, proposals + std::ssize(factory_.payloads), is_yea);
    return accepts ? "" : "it accepts none of the payloads";
  }

  // Messages are repeated, so the node may ask one question several times.
  [[nodiscard]] std::string check_repeats() const {
    const std::unique_ptr<Voter> voter = factory_.make();
    const std::vector<Answer> first = ask(*voter);
    for (int repeat = 0; repeat < 100; ++repeat) {
      const std::string question = first_difference(first, ask(*voter));
      if (!question.empty()) return "it changes its vote when it is asked again about " + question;
    }
    return {};
  }

  // The node drops excess sections, and find_section() finds only the first of a name.
  [[nodiscard]] std::string check_sections() const {
    for (const Answer& answer : ask(*factory_.make())) {
      std::set<std::string> names;
      std::size_t bytes = 0;
      for (const VoteSection& section : answer.sections) {
        if (!names.insert(section.name).second) return "two sections are called " + section.name;
        bytes += section.name.size() + section.bytes.size();
      }
      if (bytes > factory_.limits.vote_bytes_max) {
        return "its vote on " + answer.question + " exceeds Limits::vote_bytes_max";
      }
    }
    return {};
  }

  // Commits come in no particular order, and include entries that the voter would refuse.
  [[nodiscard]] std::string check_commits() const {
    const std::unique_ptr<Voter> rising = factory_.make();
    const std::unique_ptr<Voter> falling = factory_.make();
    try {
      for (std::size_t i = 0; i < entries_.size(); ++i) {
        rising->observe_commit(proposal(i, RoundNum(1)));
        falling->observe_commit(proposal(entries_.size() - 1 - i, RoundNum(1)));
      }
    } catch (...) {
      return "observe_commit() throws an exception";
    }
    const std::string question = first_difference(ask(*rising), ask(*falling));
    return question.empty() ? "" : "the order of the commits changes its vote on " + question;
  }

 private:
  struct Answer {
    std::string question;
    bool yea = false;
    VoteSections sections = {};
    friend bool operator==(const Answer&, const Answer&) = default;
  };
  static constexpr Timestamp kNow = Timestamp(10'000'000);

  void add_entry(EntryKind kind, const Payload& payload) {
    const EntryId id = {{RoundNum(1), 0}, entries_.size() + 1};
    entries_.push_back({.id = id, .kind = kind, .payload = payload});
  }
  [[nodiscard]] Proposal proposal(std::size_t index, RoundNum first) const {
    return {first.plus(index), {1, NodeId(1), Incarnation(1)}, entries_[index], kNow};
  }

  // About each candidate, then about each entry, in rounds above those of the commits.
  [[nodiscard]] std::vector<Answer> ask(Voter& voter) const {
    const RoundNum first(entries_.size() + 1);
    std::vector<Answer> answers;
    for (const NodeId id : factory_.candidates) {
      answers.push_back(answer_to("candidate " + to_string(id), [&] {
        return voter.vote_on_candidate({first, {1, id, Incarnation(1)}, kNow});
      }));
    }
    for (std::size_t i = 0; i < entries_.size(); ++i) {
      answers.push_back(answer_to("entry " + std::to_string(i + 1),
                                  [&] { return voter.vote_on_proposal(proposal(i, first)); }));
    }
    return answers;
  }

  // An exception counts as no.
  template <class Ask>
  [[nodiscard]] static Answer answer_to(const std::string& question, Ask ask) {
    try {
      const auto vote = ask();
      return {question, vote.yea, vote.sections};
    } catch (...) {
      return {question};
    }
  }

  [[nodiscard]] static std::string first_difference(const std::vector<Answer>& some,
                                                    const std::vector<Answer>& others) {
    const auto differing = std::ranges::mismatch(some, others).in1;
    return differing == some.end() ? "" : differing->question;
  }

  VoterFactory factory_;
  std::vector<Entry> entries_;  // Those of the factory come first.
};

class VoterContract : public ::testing::TestWithParam<VoterFactory> {
 protected:
  const VoterExamination voter_{GetParam()};
};

TEST_P(VoterContract, LetsACandidateLeadAndAcceptsAnEntry) {
  EXPECT_EQ(voter_.check_progress(), "");
}
TEST_P(VoterContract, AnswersARepeatedQuestionAlike) { EXPECT_EQ(voter_.check_repeats(), ""); }
TEST_P(VoterContract, ItsSectionsFitAndHaveDifferentNames) {
  EXPECT_EQ(voter_.check_sections(), "");
}
TEST_P(VoterContract, ObservesAnyCommitsInAnyOrder) { EXPECT_EQ(voter_.check_commits(), ""); }

}  // namespace synod::testing
