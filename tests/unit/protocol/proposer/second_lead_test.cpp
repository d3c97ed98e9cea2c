// A node that leads again inherits nothing of its earlier lead.
#include <memory>
#include <vector>

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

// The promises for one ballot are worth nothing for the next one (H2).
TEST(SecondLead, AsksAgainAnElectorateThatHadPromisedTheFirst) {
  FounderParts node;
  const auto later = std::make_shared<const Cluster>(cluster_of({3, 4, 5}));
  node.electorates = Electorates();
  node.electorates.found(genesis_of({1, 2, 3}));
  node.electorates.extend(r(2), later);
  ASSERT_TRUE(node.electorates.change(change_to(*later, {4, 5}), r(1)));
  node.electorates.extend(r(10), later);
  // Round 3 is the first that either lead proposes, and the first of the later electorate.
  for (const std::uint64_t round : {1, 2})
    (void)node.learner.learn(placed(round, c(1), entry(round)), std::nullopt);

  node.lead();
  for (const std::uint64_t id : {4, 5})
    node.proposer.on(n(id), memory_of(id), Promise{c(9), r(3), r(3), 0, 1, {}, {}});
  node.proposer.propose(r(10), false);
  ASSERT_EQ(all_of<Propose>(node.take().messages).at(0).first, r(3));
  node.proposer.step_down(StepDownReason::kNoQuorum);

  node.lead();
  node.proposer.propose(r(10), false);
  EXPECT_TRUE(all_of<Propose>(node.take().messages).empty());
  ASSERT_EQ(all_of<Prepare>(node.output.after_records), (std::vector{Prepare{r(3), c(10)}}));
  EXPECT_EQ(node.output.after_records[0].to, (std::vector{n(3), n(4), n(5)}));
}

TEST(SecondLead, HasNoProposalsVotesOrTimersOfTheFirst) {
  FounderParts node;
  node.lead();
  node.append(1);
  node.proposer.propose(r(10), false);
  ASSERT_TRUE(node.proposer.on(n(2), memory_of(2), Acceptance{c(9), r(1), 1, {}}).empty());
  node.pass(node.shared.options.quorum_timeout);
  (void)node.proposer.tick(true);
  ASSERT_FALSE(node.proposer.leads());

  node.lead();
  const Leading& second = *node.proposer.leading();
  EXPECT_EQ(second.proposals().rounds(), 0U);
  EXPECT_EQ(second.open_bytes(), 0U);
  EXPECT_EQ(second.deadline(), node.shared.now.after(node.shared.options.quorum_timeout));

  // The node's own promise has reported entry 1, so it is proposed again, and needs new votes.
  node.proposer.propose(r(10), false);
  EXPECT_EQ(all_of<Propose>(node.take().messages).at(0).entries[0], entry(1));
  const Acceptance again{c(10), r(1), 1, {}};
  EXPECT_TRUE(node.proposer.on(n(3), memory_of(3), again).empty());
  EXPECT_EQ(node.proposer.on(n(2), memory_of(2), again).size(), 1U);
}

TEST(SecondLead, DoesNotRenewForAStrayOfTheFirst) {
  FounderParts node;
  node.lead();
  const Conflict stray{c(9), r(1), c(9, 3), r(0), {}};
  node.proposer.on(n(3), memory_of(3), stray);
  node.pass(2 * node.shared.options.campaign_timeout);
  node.proposer.on(n(3), memory_of(3), stray);
  node.proposer.on(n(2), memory_of(2), Echo{});
  ASSERT_TRUE(node.proposer.leading()->wants_renewal());
  node.proposer.step_down(StepDownReason::kNoQuorum);
  node.lead();
  EXPECT_FALSE(node.proposer.leading()->wants_renewal());
}

}  // namespace
}  // namespace synod::protocol::testing
