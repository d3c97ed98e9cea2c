// The way of a Prepare and of a Propose through a replica.
#include <memory>
#include <utility>

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

// Three nodes without a leader.
class ReplicaVotingTest : public ::testing::Test {
 protected:
  // Node 1 gets the message, and its turn goes on.
  void deliver(std::uint64_t from, Message message) {
    nodes_.step(
        1, Deliver{n(from), memory_of(from), std::move(message), nodes_.cluster_of_node(1), true});
  }
  const Output& end_turn() {
    nodes_.at(1).take(output_);
    return output_;
  }

  Nodes nodes_{3};
  Output output_;
};

TEST_F(ReplicaVotingTest, H11VotesWaitForTheirRecordsAndAConflictDoesNot) {
  deliver(2, Prepare{r(1), c(5, 2)});
  deliver(2, Propose{c(5, 2), r(1), {entry(1)}, {}});
  deliver(3, Prepare{r(1), c(4, 3)});
  const Output& output = end_turn();
  EXPECT_EQ(all_of<Promise>(output.after_records).size(), 1U);
  EXPECT_EQ(all_of<Acceptance>(output.after_records).size(), 1U);
  EXPECT_EQ(all_of<Conflict>(output.messages).at(0).promised, c(5, 2));
}

// Node 4 is a member from a later round on, so its messages are heard.
TEST_F(ReplicaVotingTest, ANonMemberGetsNoPromise) {
  const auto four = std::make_shared<const Cluster>(cluster_of({1, 2, 3, 4}));
  nodes_.at(1).state.wanted = four;
  nodes_.deliver(2, 1, Commit{{placed(1, c(1, 2), entry(1))}, {}});
  MembersChange change = change_to(*four, {4});
  change.wish = 1;
  const Entry admits{.id = entry(2).id, .kind = EntryKind::kMembers, .payload = encode(change)};
  nodes_.deliver(2, 1, Commit{{placed(2, c(1, 2), admits)}, {}});
  ASSERT_EQ(nodes_.view(1).applied, r(2));

  deliver(4, Prepare{r(3), c(5, 4)});
  EXPECT_TRUE(end_turn().after_records.empty());
  EXPECT_EQ(nodes_.view(1).promised, CoordNum());
  deliver(4, Prepare{r(1000), c(5, 4)});
  EXPECT_EQ(all_of<Promise>(end_turn().after_records).size(), 1U) << "there it is a member";
}

TEST_F(ReplicaVotingTest, ALeaderThatVotesForAHigherNumberResigns) {
  const Message prepare = Prepare{r(2), c(10, 2)};
  const Message propose = Propose{c(20, 2), r(9), {entry(9)}, {}};
  std::uint64_t id = 0;
  for (const Message& higher : {prepare, propose}) {
    nodes_.append(1, ++id, "lead");
    ASSERT_TRUE(nodes_.run_until([this] { return nodes_.view(1).mandate != CoordNum(); }));
    deliver(2, higher);
    EXPECT_EQ(nodes_.view(1).mandate, CoordNum());
  }
}

}  // namespace
}  // namespace synod::protocol::testing
