// H29: node 2 of three hears callers that name its cluster, but are neither members nor its peers.
#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

class StrangersTest : public ::testing::Test {
 protected:
  StrangersTest() {
    nodes_.append(1, 1, "a");
    nodes_.run(kMoment);
    nodes_.lost = [this](const Envelope& envelope) {
      if (envelope.to.value() <= nodes_.count()) return envelope.from == n(2) && is_mute_;
      if (const auto* const fetch = std::get_if<Fetch>(&envelope.message)) asked_ = *fetch;
      return true;
    };
  }

  void say(std::uint64_t from, std::uint64_t to, Message message) {
    nodes_.step(to,
                Deliver{n(from), memory_of(from), std::move(message), nodes_.view(to).cluster_id});
    nodes_.turn(to);
  }
  // Node 9 behaves like a leader, four times a second.
  void call(int times) {
    for (int i = 0; i < times; ++i) {
      say(9, 2, Commit{{claimed(r(2))}, {}});
      nodes_.run(std::chrono::milliseconds(250));
    }
  }
  // Whether node 2 applies the answer to its last question.
  bool believes(std::uint64_t from) {
    const RoundNum round = asked_.value().first;
    say(from, 2, Entries{asked_->nonce, round, {claimed(round)}, round, r(1), round});
    return nodes_.has(2, "claimed");
  }
  static PlacedEntry claimed(RoundNum round) { return {round, c(9, 9), entry(77, "claimed")}; }

  Nodes nodes_{3};
  bool is_mute_ = false;  // The other members do not hear node 2, so they do not answer it.
  std::optional<Fetch> asked_;
};

TEST_F(StrangersTest, ANodeThatAQuorumAnswersAsksNoStranger) {
  call(40);
  EXPECT_FALSE(asked_.has_value());
}

TEST_F(StrangersTest, ANodeThatAppliesEntriesAsksNoStranger) {
  is_mute_ = true;
  for (std::uint64_t id = 2; id < 20; ++id) {
    nodes_.append(1, id, "more");
    call(2);
  }
  EXPECT_FALSE(asked_.has_value());
}

TEST_F(StrangersTest, ANodeWithFixedMembersAsksNoStranger) {
  nodes_.at(2).state.changes_members = false;
  is_mute_ = true;
  call(40);
  EXPECT_FALSE(asked_.has_value());
}

TEST_F(StrangersTest, AStrandedNodeBelievesOnlyTheCallerThatItAsked) {
  is_mute_ = true;
  call(4);
  EXPECT_FALSE(asked_.has_value()) << "the voters have a second to answer";
  call(2);
  EXPECT_FALSE(believes(8));
  EXPECT_TRUE(believes(9));
}

TEST_F(StrangersTest, AnAnswerIsTooLateOnceAQuorumHasAnswered) {
  is_mute_ = true;
  call(6);
  is_mute_ = false;
  call(1);
  EXPECT_FALSE(believes(9));
}

TEST_F(StrangersTest, AClaimToBeFarAheadEarnsNoLastingTrust) {
  is_mute_ = true;
  call(6);
  const Fetch first = asked_.value();
  say(9, 2, Entries{first.nonce, first.first, {}, r(1000), r(1), r(1000)});
  is_mute_ = false;
  call(1);
  asked_.reset();
  ASSERT_TRUE(nodes_.run_until([&] { return asked_.has_value(); })) << "the fetcher asks on";
  EXPECT_FALSE(believes(9));
}

TEST_F(StrangersTest, ACallerThatTalksMuchDoesNotDrownOutAnother) {
  is_mute_ = true;
  call(6);
  say(9, 2, ReadQuery{0});
  say(8, 2, ReadQuery{0});
  say(9, 2, ReadQuery{0});
  nodes_.drain();
  EXPECT_TRUE(believes(8));
}

TEST_F(StrangersTest, OneLostQuestionStrandsNoNode) {
  is_mute_ = true;
  call(1);
  nodes_.run(std::chrono::seconds(1));
  is_mute_ = false;
  call(1);
  EXPECT_FALSE(asked_.has_value());
}

TEST_F(StrangersTest, ANodeThatGetsASnapshotFromAMemberAsksNoStranger) {
  is_mute_ = true;
  for (std::uint64_t offset = 0; offset < 20; ++offset) {
    say(1, 2, SnapshotChunk{r(9), offset, 100, 7, Payload::copy_of("x")});
    call(1);
  }
  EXPECT_FALSE(asked_.has_value());
}

TEST_F(StrangersTest, ACallerIsTrustedUntilAMemberSuppliesTheLog) {
  is_mute_ = true;
  call(6);
  const auto supply = [&](std::uint64_t from) {
    const RoundNum round = nodes_.view(2).applied.next();
    say(from, 2, Entries{asked_.value().nonce, round, {claimed(round)}, round, r(1), round});
    return nodes_.view(2).applied == round;
  };
  EXPECT_TRUE(supply(9));
  EXPECT_TRUE(supply(9));
  EXPECT_TRUE(supply(1));
  EXPECT_FALSE(supply(9));
}

TEST_F(StrangersTest, SilenceLongAgoDoesNotCount) {
  is_mute_ = true;
  call(4);
  nodes_.run(std::chrono::seconds(10));
  call(1);
  EXPECT_FALSE(asked_.has_value());
}

TEST_F(StrangersTest, AStrangerMakesNoLeaderFillRounds) {
  const RoundNum applied = nodes_.view(1).applied;
  say(9, 1, SettleRequest{r(50)});
  nodes_.run(std::chrono::seconds(1));
  EXPECT_EQ(nodes_.view(1).applied, applied);

  say(3, 1, SettleRequest{r(50)});
  nodes_.run(std::chrono::seconds(1));
  EXPECT_EQ(nodes_.view(1).applied, r(50));
}

TEST_F(StrangersTest, AStrangerGetsNeitherEntriesNorASnapshot) {
  std::size_t got = 0;
  nodes_.lost = [&got](const Envelope& envelope) {
    if (const auto* const answer = std::get_if<Entries>(&envelope.message))
      got += answer->entries.size();
    if (const auto* const chunk = std::get_if<SnapshotChunk>(&envelope.message))
      got += chunk->bytes.size();
    return envelope.to == n(9);
  };
  nodes_.step(2, TakeSnapshot{});
  nodes_.run(kMoment);
  for (const Message& question : std::vector<Message>{Fetch{1, r(1), r(9)}, SnapshotRequest{}}) {
    got = 0;
    say(9, 2, question);
    nodes_.run(kMoment);
    EXPECT_EQ(got, 0u) << describe(question);
    say(3, 2, question);
    nodes_.run(kMoment);
    EXPECT_GT(got, 0u) << describe(question);
  }
}

}  // namespace
}  // namespace synod::protocol::testing
