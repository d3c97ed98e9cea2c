// File: decoration_contract.hpp
//
// What every Decoration must do, as a GoogleTest suite for your own:
//
//   INSTANTIATE_TEST_SUITE_P(Mine, DecorationContract, ::testing::Values(
//       synod::testing::DecorationFactory{[] { return std::make_unique<MyDecoration>(); }}));
//
// after `using synod::testing::DecorationContract;`, in one source file. The suite checks what the
// node relies on, not whether the decoration does its job. docs/how-to/decoration.md explains the
// rules. Besides those, a decoration must call resume() and fail() only for appends that it held or
// took, and answer each command once. It must end a read once if it takes it, and otherwise never.
// It must pass on the refusals, reasons and commits of a voter that it wraps.
//
// It does not check that a decoration ever resumes an append that it holds, or settles one that it
// takes. The node does not rely on that: such an append fails at its deadline, if it has one.
#pragma once

#include <algorithm>
#include <memory>
#include <ostream>
#include <string>

#include <gtest/gtest.h>

#include <synod/decoration.hpp>
#include <synod/testing/decoration_life.hpp>

namespace synod::testing {

inline void PrintTo(const DecorationFactory& /*factory*/, std::ostream* out) {
  *out << "a decoration";
}

// Refuses everything with a reason, and counts the commits.
class RefusingVoter final : public Voter {
 public:
  static constexpr const char* kSection = "contract";

  explicit RefusingVoter(int& commits) : commits_(commits) {}
  CandidateVote vote_on_candidate(const Candidacy&) override { return {false, {{kSection, {}}}}; }
  ProposalVote vote_on_proposal(const Proposal&) override { return {false, {{kSection, {}}}}; }
  void observe_commit(const Proposal&) override { ++commits_; }

 private:
  int& commits_;
};

// What a decoration's voter fails to pass on to or from the voter that it wraps; empty if nothing.
[[nodiscard]] inline std::string check_wrapped_voter(const DecorationFactory& factory) {
  int commits = 0;
  ScriptedNode node(factory.state());
  const std::unique_ptr<Decoration> decoration = factory.make();
  const std::unique_ptr<Voter> voter =
      decoration->wrap_voter(std::make_unique<RefusingVoter>(commits));
  if (voter == nullptr) return "wrap_voter() returns null";
  decoration->on_start(node);
  const auto refuses = [](const auto& vote) {
    return !vote.yea && find_section(vote.sections, RefusingVoter::kSection) != nullptr;
  };
  const Entry entry = {.id = {{RoundNum(1), 0}, 1}, .kind = EntryKind::kState, .payload = {}};
  const Proposal proposal = {RoundNum(1), {1, NodeId(2), Incarnation(2)}, entry, node.time()};
  const bool abstains =
      refuses(voter->vote_on_candidate({proposal.round, proposal.coord, proposal.now}));
  const bool rejects = refuses(voter->vote_on_proposal(proposal));
  voter->observe_commit(proposal);
  decoration->on_shut_down(node);
  if (!abstains || !rejects) return "its voter drops a refusal of the inner voter, or the reason";
  return commits == 1 ? "" : "its voter does not pass each commit on once";
}

[[nodiscard]] inline DecorationFindings examine_decoration(const DecorationFactory& factory) {
  const DecorationLife first(factory);
  DecorationFindings findings = first.findings();
  if (!findings.exceptions.empty()) return findings;
  const DecorationLife second(factory);
  const auto [one, other] = std::ranges::mismatch(first.requests(), second.requests());
  if (one != first.requests().end() || other != second.requests().end()) {
    findings.determinism =
        "two runs with the same input differ at " + (one != first.requests().end() ? *one : *other);
  }
  const std::string name(factory.make()->name());
  if (name.empty() || name != factory.make()->name()) findings.name = "name() is empty, or varies";
  findings.voter = check_wrapped_voter(factory);
  return findings;
}

class DecorationContract : public ::testing::TestWithParam<DecorationFactory> {
 protected:
  // An exception ends the script, so it fails every test.
  void SetUp() override { ASSERT_EQ(broken_.exceptions, ""); }

  const DecorationFindings broken_ = examine_decoration(GetParam());
};

TEST_P(DecorationContract, HasTheSameNameAtEveryNode) { EXPECT_EQ(broken_.name, ""); }
TEST_P(DecorationContract, MovesItsDeadlineOn) { EXPECT_EQ(broken_.deadlines, ""); }
TEST_P(DecorationContract, ReleasesOnlyAppendsThatItHeldOrTook) { EXPECT_EQ(broken_.appends, ""); }
TEST_P(DecorationContract, LetsEachReadEndOnce) { EXPECT_EQ(broken_.reads, ""); }
TEST_P(DecorationContract, AnswersEachCommandOnce) { EXPECT_EQ(broken_.commands, ""); }
TEST_P(DecorationContract, ItsDestructorLeavesTheContextAlone) {
  EXPECT_EQ(broken_.destructor, "");
}
TEST_P(DecorationContract, IsDeterministic) { EXPECT_EQ(broken_.determinism, ""); }
TEST_P(DecorationContract, KeepsTheVoterThatItWraps) { EXPECT_EQ(broken_.voter, ""); }

}  // namespace synod::testing
