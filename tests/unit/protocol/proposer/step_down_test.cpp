#include "protocol/proposer/step_down.hpp"

#include <tuple>
#include <vector>

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

using ProposerState = ProposerRole::State;

// What a reason must do. The rows do not come from effect_of(), which they test.
struct StepDownRule {
  StepDownReason reason;
  const char* name;
  bool ends_lead;
  bool ends_campaign;
  bool fails_any_queue;  // Also that of a node that does not lead.
  bool pauses;           // If the leader has had nothing chosen.
  AppendErrorKind error;
};

std::vector<StepDownRule> step_down_rules() {
  using Reason = StepDownReason;
  using Error = AppendErrorKind;
  // A lost campaign has a pause too, which begins before the node steps down.
  // clang-format off
  return {
      //                                         lead   campaign queue  pauses
      {Reason::kOutranked,     "Outranked",      true,  false,   false, true,  Error::kLost},
      {Reason::kNoQuorum,      "NoQuorum",       true,  false,   false, false, Error::kNoQuorum},
      {Reason::kRoundRefused,  "RoundRefused",   true,  false,   false, true,  Error::kNoQuorum},
      {Reason::kMayNotPropose, "MayNotPropose",  true,  false,   false, false, Error::kWrongNode},
      {Reason::kCampaignLost,  "CampaignLost",   true,  true,    true,  false, Error::kNoQuorum},
      {Reason::kRollback,      "Rollback",       true,  true,    false, true,  Error::kLost},
      {Reason::kLoadsSnapshot, "LoadsSnapshot",  true,  true,    false, true,  Error::kLost},
      {Reason::kHandsOver,     "HandsOver",      true,  true,    false, true,  Error::kLost},
      {Reason::kAskedTo,       "AskedTo",        true,  true,    true,  true,  Error::kLost},
      {Reason::kStorage,       "Storage",        true,  true,    true,  false, Error::kStorage},
      {Reason::kStateDropped,  "StateDropped",   true,  true,    true,  false, Error::kNoState},
      {Reason::kShutdown,      "Shutdown",       true,  true,    true,  false, Error::kShutDown},
      {Reason::kPassive,       "Passive",        false, true,    false, false, Error::kPassive}};
  // clang-format on
}

// A proposer in the given state, with entry 2 in its queue. In the state kLeading, entry 1 is
// proposed. A leader renews its ballot only without open proposals.
struct ProposerIn : FounderParts {
  explicit ProposerIn(ProposerState wanted) {
    if (wanted == ProposerState::kCampaigning) campaign();
    if (wanted == ProposerState::kRenewing) renew();
    if (wanted == ProposerState::kLeading) {
      lead();
      append(1);
      proposer.propose(r(10), false);
    }
    append(2);
    take();
    EXPECT_EQ(proposer.state(), wanted);
  }
  // Node 3 has promised a higher ballot, and node 2 still answers long after that.
  void renew() {
    lead();
    const Conflict stray{c(9), r(1), c(10, 3), r(0), {}};
    acceptor.note_counter(stray.promised);
    proposer.on(n(3), memory_of(3), stray);
    pass(2 * shared.options.campaign_timeout);
    proposer.on(n(3), memory_of(3), stray);
    peers.hear(n(2), memory_of(2), ReadQuery{});
    proposer.on(n(2), memory_of(2), Echo{});
    proposer.review_campaign({}, false);
  }
};

using StepDownFailure = std::tuple<EntryId, AppendErrorKind, Fate>;

std::vector<StepDownFailure> step_down_failures(const Output& output) {
  std::vector<StepDownFailure> failures;
  for (const AppendFailed& each : all_of<AppendFailed>(output.events))
    failures.emplace_back(each.id, each.error.kind, each.error.fate);
  return failures;
}

void check_step_down(const StepDownRule& rule, ProposerState state) {
  const bool led = state == ProposerState::kLeading || state == ProposerState::kRenewing;
  const bool campaigned = state == ProposerState::kCampaigning || state == ProposerState::kRenewing;
  const bool loses_lead = led && rule.ends_lead;
  const bool fails_queue = loses_lead || rule.fails_any_queue;
  std::vector<StepDownFailure> failures;
  if (loses_lead && state == ProposerState::kLeading)
    failures.emplace_back(entry(1).id, rule.error, Fate::kUnknown);
  if (fails_queue) failures.emplace_back(entry(2).id, rule.error, Fate::kDidNotHappen);

  ProposerIn node(state);
  node.proposer.step_down(rule.reason, c(20, 3));
  EXPECT_EQ(node.proposer.leads(), led && !rule.ends_lead);
  EXPECT_EQ(node.proposer.campaign_ballot() != Ballot(), campaigned && !rule.ends_campaign);
  EXPECT_EQ(node.proposer.waiting().appends().empty(), fails_queue);
  EXPECT_EQ(node.proposer.history().pauses_until() > node.shared.now, loses_lead && rule.pauses);
  EXPECT_EQ(step_down_failures(node.take()), failures);
  const auto lost = all_of<MandateLost>(node.output.events);
  ASSERT_EQ(lost.size(), loses_lead ? 1U : 0U);
  if (!loses_lead) return;
  EXPECT_EQ(lost[0].coord, c(9));
  EXPECT_EQ(lost[0].to, c(20, 3));
}

TEST(SteppingDown, EachReasonEndsWhatItMustInEachState) {
  using enum ProposerRole::State;
  for (const StepDownRule& rule : step_down_rules()) {
    for (const ProposerState state : {kFollowing, kCampaigning, kLeading, kRenewing}) {
      SCOPED_TRACE(::testing::Message() << rule.name << " in state " << static_cast<int>(state));
      check_step_down(rule, state);
    }
  }
}

TEST(SteppingDown, ALeaderThatHasHadAnEntryChosenDoesNotPause) {
  for (const StepDownRule& rule : step_down_rules()) {
    ProposerIn node(ProposerState::kLeading);
    node.proposer.history().forgive();
    node.proposer.step_down(rule.reason);
    EXPECT_LE(node.proposer.history().pauses_until(), node.shared.now) << rule.name;
  }
}

TEST(SteppingDown, TheAppendsOfAFollowerGetTheDetail) {
  ProposerIn node(ProposerState::kFollowing);
  node.proposer.step_down(StepDownReason::kStateDropped, {}, "ejected");
  EXPECT_EQ(all_of<AppendFailed>(node.take().events).at(0).error.detail, "ejected");
}

// The leader's own acceptor has promised the new ballot, and so refuses the old one.
TEST(SteppingDown, ALostRenewalEndsTheLeadWithTheErrorOfTheCampaign) {
  ProposerIn node(ProposerState::kRenewing);
  for (const std::uint64_t id : {2, 3})
    node.proposer.on(n(id), memory_of(id), Conflict{c(11), r(1), c(12, 3), r(0), {}});
  EXPECT_EQ(node.proposer.state(), ProposerState::kFollowing);
  EXPECT_EQ(node.proposer.history().losses(), 1U);
  const StepDownFailure failure{entry(2).id, AppendErrorKind::kLost, Fate::kDidNotHappen};
  EXPECT_EQ(step_down_failures(node.take()), std::vector{failure});
  EXPECT_EQ(all_of<MandateLost>(node.output.events).at(0).to, c(11));
}

TEST(SteppingDown, AWonRenewalKeepsTheQueue) {
  ProposerIn node(ProposerState::kRenewing);
  node.promise(2);
  node.promise(3);
  EXPECT_EQ(node.proposer.state(), ProposerState::kLeading);
  EXPECT_EQ(node.proposer.ballot(), c(11));
  node.proposer.propose(r(10), false);
  EXPECT_EQ(all_of<Propose>(node.take().messages).at(0).entries, EntryRun{entry(2)});
}

TEST(SteppingDown, OnlyTheRefusedAppendNamesTheVotersThatRefusedIt) {
  ProposerIn node(ProposerState::kLeading);
  for (const std::uint64_t id : {2, 3})
    node.proposer.on(n(id), memory_of(id), Rejection{c(9), r(1), {}});
  EXPECT_FALSE(node.proposer.leads());
  const auto failed = all_of<AppendFailed>(node.take().events);
  ASSERT_EQ(failed.size(), 2U);
  EXPECT_EQ(failed[0].error.kind, AppendErrorKind::kNoQuorum);
  EXPECT_EQ(failed[0].error.rejections.size(), 2U);
  EXPECT_TRUE(failed[1].error.rejections.empty()) << "no voter has seen the entry that waited";
}

}  // namespace
}  // namespace synod::protocol::testing
