// A voter that gets the typed entry and the state, by itself and in a server.
#include <synod/state_voter.hpp>

#include <gmock/gmock.h>

#include "integration/items.hpp"
#include "integration/served.hpp"
#include "integration/tally.hpp"

namespace synod::test::state_voter_test {
namespace {

constexpr std::int64_t kNoState = -1;

// Keeps the sum at 10 or less, and then lets no other node lead. Its refusals give the sum.
class Ceiling : public StateVoter<Tally, Silence, std::int64_t, std::int64_t> {
 public:
  CandidateAnswer judge_candidate(const Candidacy& candidacy, const Tally* tally) override {
    if (candidacy.coord.proposer == NodeId(1)) return CandidateAnswer::yes();
    return CandidateAnswer::no(tally != nullptr ? tally->sum : kNoState);
  }
  ProposalAnswer judge_entry(const Proposal& /*proposal*/, const std::int64_t& amount,
                             const Tally* tally) override {
    if (tally == nullptr) return ProposalAnswer::no(kNoState);
    return tally->sum + amount <= 10 ? ProposalAnswer::yes() : ProposalAnswer::no(tally->sum);
  }
};

Entry adding(std::int64_t amount) {
  Entry entry;
  EXPECT_EQ((append_request::encode<std::int64_t, Tally>(amount, entry)), "");
  return entry;
}
Ceiling::ProposalAnswer asked(Ceiling& voter, const Entry& entry) {
  return voter.consider_proposal({RoundNum(1), {}, entry, {}});
}

TEST(StateVoter, SeesTheEntryAndThePresentStateOfAServer) {
  NodeOptions options;
  options.voter = std::make_unique<Ceiling>();
  while_serving<Tally>(std::move(options), [](Node<Tally>& node, Client<Tally>& client) {
    EXPECT_EQ(client.async_append(7, asio::use_future).get(), absl::OkStatus());
    const absl::Status refused = node.async_append(4, asio::use_future).get();
    EXPECT_THAT(Ceiling::nays(append_error(refused).value()),
                ::testing::ElementsAre(std::pair(NodeId(1), std::int64_t{7})));
    EXPECT_EQ(node.async_append(3, asio::use_future).get(), absl::OkStatus());
  });
}

TEST(StateVoter, GetsNullWhileThereIsNoStateAndThenTheLoadedOne) {
  StateAdapter<Tally> adapter(std::make_unique<Tally>(Tally{9}));
  Ceiling voter;
  EXPECT_EQ(*asked(voter, adding(1)).why_no(), kNoState) << "it has no node";
  voter.use_state_source(StateSource::held_by<Tally>(adapter));
  Bytes snapshot;
  ASSERT_TRUE(adapter.save(snapshot));
  adapter.drop();
  EXPECT_EQ(*asked(voter, adding(1)).why_no(), kNoState);
  ASSERT_TRUE(adapter.load(snapshot));
  EXPECT_EQ(*asked(voter, adding(2)).why_no(), 9);
  EXPECT_EQ(*voter.consider_candidate({RoundNum(1), {1, NodeId(2), {}}, {}}).why_no(), 9);
}

TEST(StateVoter, AcceptsOtherEntriesUnlessItJudgesThem) {
  struct Strict final : Ceiling {
    ProposalAnswer judge_other(const Proposal& /*proposal*/, const Tally* tally) override {
      return ProposalAnswer::no(tally->sum);
    }
  };
  const Tally tally{5};
  Strict strict;
  strict.use_state_source(StateSource::of(tally));
  Ceiling plain;
  Entry of_a_decoration = adding(99);
  of_a_decoration.kind = EntryKind::kComponent;
  Entry undecodable = adding(99);
  undecodable.payload = undecodable.payload.slice(0, 3);
  for (const Entry& entry : {Entry(), of_a_decoration, undecodable}) {
    EXPECT_TRUE(asked(plain, entry).is_yes()) << entry;
    EXPECT_FALSE(asked(strict, entry).is_yes()) << entry;
  }
  EXPECT_TRUE(asked(strict, adding(5)).is_yes());
}

TEST(StateVoterDeathTest, RefusesTheNodeOfAnotherState) {
  const Items items;
  EXPECT_DEATH(Ceiling().use_state_source(StateSource::of(items)), "for another state");
}

}  // namespace
}  // namespace synod::test::state_voter_test
