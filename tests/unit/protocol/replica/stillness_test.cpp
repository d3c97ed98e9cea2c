// The turns of a calm replica (ADR 61): votes that choose nothing, and votes that go first.
#include <map>
#include <optional>

#include <gtest/gtest.h>
#include <synod/replica.hpp>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

// Node 1 leads and has proposed one entry. Both followers have voted, but no vote has arrived.
class StillnessTest : public ::testing::Test {
 protected:
  void SetUp() override {
    nodes_.append(1, 1, "first");
    nodes_.run(std::chrono::milliseconds(50));
    now_ = nodes_.now();
    before_ = applied();
    for (const std::uint64_t id : {1, 2, 3}) replica(id).set_listeners(false);
    Append append;
    append.entry = entry(2, "second");
    replica(1).step(now_, std::move(append));
    replica(1).take_output(proposal_);
    ASSERT_EQ(proposal_.messages.size(), 1u);
    for (const std::uint64_t id : {2, 3}) {
      deliver(1, id, proposal_.messages[0].message);
      replica(id).take_output(votes_[id]);
      ASSERT_EQ(votes_[id].after_records.size(), 1u);
    }
  }

  Replica& replica(std::uint64_t id) { return *nodes_.at(id).replica; }
  RoundNum applied() { return nodes_.view(1).applied; }
  void deliver(std::uint64_t from, std::uint64_t to, Message message) {
    replica(to).step(
        now_, Deliver{n(from), memory_of(from), std::move(message), nodes_.cluster_of_node(1)});
  }
  // Returns the leader's output, if it may have any.
  std::optional<Output> vote(std::uint64_t id) {
    id == 1 ? replica(1).step(now_, Written{proposal_.sequence})
            : deliver(id, 1, votes_[id].after_records[0].message);
    if (!replica(1).may_have_output()) return std::nullopt;
    Output output;
    replica(1).take_output(output);
    return output;
  }

  Nodes nodes_{3};
  Timestamp now_;
  RoundNum before_;
  Output proposal_;
  std::map<std::uint64_t, Output> votes_;
};

TEST_F(StillnessTest, OnlyTheVoteThatChoosesHasOutput) {
  EXPECT_FALSE(vote(1).has_value());
  EXPECT_EQ(applied(), before_);
  EXPECT_TRUE(vote(2).has_value());
  EXPECT_EQ(applied(), before_.next());
  EXPECT_FALSE(vote(3).has_value());
}

TEST_F(StillnessTest, TheWriteOfAFollowerHasNoOutput) {
  replica(2).step(now_, Written{votes_[2].sequence});
  EXPECT_FALSE(replica(2).may_have_output());
}

TEST_F(StillnessTest, TheLeadersLateWriteLetsTheCommitMarkRise) {
  EXPECT_FALSE(vote(2).has_value());
  EXPECT_TRUE(vote(3).value().lazy_records.empty());
  const Output late = vote(1).value();
  ASSERT_EQ(late.lazy_records.size(), 1u);
  EXPECT_EQ(std::get<CommitMarkRecord>(late.lazy_records[0]).round, applied());
}

TEST_F(StillnessTest, AVoteAtTheDeadlineServesTheTimers) {
  (void)vote(1);
  (void)vote(2);
  now_ = replica(1).deadline();
  const Output late = vote(3).value();
  ASSERT_EQ(late.messages.size(), 1u);
  EXPECT_TRUE(std::holds_alternative<Commit>(late.messages[0].message));
}

TEST_F(StillnessTest, AListenerSeesAVoteThatChoosesNothing) {
  replica(1).set_listeners(true);
  EXPECT_EQ(all_of<VoteReceived>(vote(2).value().events).size(), 1u);
}

TEST_F(StillnessTest, AListenerThatWantsNoVotesSeesOnlyTheCommit) {
  replica(1).set_listeners(true, /*want_votes=*/false);
  EXPECT_FALSE(vote(2).has_value());
  const Output chosen = vote(3).value();
  EXPECT_EQ(all_of<Committed>(chosen.events).size(), 1u);
  EXPECT_TRUE(all_of<VoteReceived>(chosen.events).empty());
}

// The next proposal has brought node 2 the commit of the last.
class EarlyVoteTest : public StillnessTest {
 protected:
  void SetUp() override {
    ASSERT_NO_FATAL_FAILURE(StillnessTest::SetUp());
    replica(2).step(now_, Written{votes_[2].sequence});
    for (const std::uint64_t id : {1, 2}) (void)vote(id);
    Append append;
    append.entry = entry(3, "third");
    replica(1).step(now_, std::move(append));
    replica(1).take_output(proposal_);
    ASSERT_EQ(proposal_.messages.size(), 1u);
    deliver(1, 2, proposal_.messages[0].message);
  }

  Output early_;
  Output rest_;
};

TEST_F(EarlyVoteTest, GoesBeforeTheStateAndWaitsForItsRecord) {
  ASSERT_TRUE(replica(2).take_votes(early_));
  EXPECT_EQ(nodes_.view(2).applied, before_);
  EXPECT_EQ(early_.records.size(), 1u);
  EXPECT_EQ(early_.sequence, votes_[2].sequence + 1);
  EXPECT_EQ(all_of<Acceptance>(early_.after_records).size(), 1u);
  EXPECT_TRUE(early_.messages.empty());

  ASSERT_TRUE(replica(2).may_have_output());
  replica(2).take_output(rest_);
  EXPECT_EQ(nodes_.view(2).applied, before_.next());
  EXPECT_TRUE(rest_.records.empty());
  EXPECT_TRUE(rest_.after_records.empty());
  EXPECT_EQ(all_of<CommitMarkRecord>(rest_.lazy_records).size(), 1u);
  EXPECT_EQ(rest_.sequence, early_.sequence + 1);
}

TEST_F(EarlyVoteTest, DoesNotOvertakeAMessage) {
  deliver(3, 2, ReadQuery{1});
  EXPECT_FALSE(replica(2).take_votes(early_));
  replica(2).take_output(rest_);
  EXPECT_EQ(all_of<ReadAnswer>(rest_.messages).size(), 1u);
  EXPECT_EQ(all_of<Acceptance>(rest_.after_records).size(), 1u);
}

}  // namespace
}  // namespace synod::protocol::testing
