#include "protocol/members/readmission.hpp"

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

constexpr Incarnation kNew(333);

// Node 1, a voting member, and node 3, which comes back with another memory.
class ReadmissionTest : public ::testing::Test {
 protected:
  ReadmissionTest() {
    electorates_.found(genesis_of({1, 2, 3}));
    electorates_.extend(r(3), nullptr);
  }

  // What node 3 is asked to send back; 0 where it is not asked.
  std::uint64_t announce(Incarnation incarnation, Incarnation expected,
                         std::uint64_t challenge = 0) {
    readmission_.on(n(3), incarnation, Announcement{expected, challenge});
    const auto challenges = all_of<Challenge>(parts_.take().messages);
    return challenges.empty() ? 0 : challenges[0].challenge;
  }

  // The memory that this node proposes now, if there is one.
  std::optional<Readmit> propose() {
    const auto due = readmission_.due();
    if (!due.has_value()) return std::nullopt;
    readmission_.proposed(due->memory);
    return due->memory;
  }

  Parts parts_;
  Electorates electorates_;
  Readmission readmission_{parts_.shared, electorates_, parts_.learner};
};

TEST_F(ReadmissionTest, ALeaderProposesAMemoryThatAnsweredItsChallenge) {
  const std::uint64_t challenge = announce(kNew, memory_of(3));
  ASSERT_NE(challenge, 0u);
  EXPECT_FALSE(propose().has_value()) << "it has not answered yet";
  EXPECT_EQ(announce(kNew, memory_of(3), challenge), 0u);
  EXPECT_EQ(propose(), (Readmit{n(3), memory_of(3), kNew}));
  EXPECT_FALSE(propose().has_value()) << "once";
}

// H16: an answer from an earlier life, or to another challenge, proves nothing.
TEST_F(ReadmissionTest, OnlyAnAnswerToItsOwnFreshChallengeCounts) {
  const std::uint64_t challenge = announce(kNew, memory_of(3));
  (void)announce(kNew, memory_of(3), challenge + 2);
  EXPECT_FALSE(propose().has_value());
  (void)announce(Incarnation(334), memory_of(3), challenge);
  EXPECT_FALSE(propose().has_value()) << "another memory";
  parts_.pass(4 * parts_.shared.options.idle_interval);
  const std::uint64_t second = announce(kNew, memory_of(3));
  EXPECT_NE(second, challenge);
  (void)announce(kNew, memory_of(3), challenge);
  EXPECT_FALSE(propose().has_value()) << "the challenge before";
  (void)announce(kNew, memory_of(3), second);
  EXPECT_TRUE(propose().has_value());
}

TEST_F(ReadmissionTest, AnOpenChallengeIsRepeatedForAWhile) {
  const std::uint64_t challenge = announce(kNew, memory_of(3));
  parts_.pass(3 * parts_.shared.options.idle_interval);
  EXPECT_EQ(announce(kNew, memory_of(3)), challenge);
  parts_.pass(parts_.shared.options.idle_interval);
  EXPECT_NE(announce(kNew, memory_of(3)), challenge);
  (void)announce(kNew, memory_of(3), challenge);
  EXPECT_FALSE(propose().has_value());
}

TEST_F(ReadmissionTest, NothingHappensUnlessTheLastMemoryIsExpected) {
  EXPECT_EQ(announce(kNew, Incarnation(9)), 0u);
  EXPECT_EQ(announce(memory_of(3), memory_of(3)), 0u) << "it counts already";
}

// Found by seed 225 of five nodes: a member that was stopped while others admitted this memory, and
// a later one after it was lost as well, put it in the place of the one that was alive.
TEST_F(ReadmissionTest, AMemoryThatWasLostAgainIsNotProposedInPlaceOfALaterOne) {
  (void)announce(kNew, memory_of(3), announce(kNew, memory_of(3)));
  constexpr Incarnation kLater(444);
  ASSERT_TRUE(electorates_.readmit({n(3), memory_of(3), kNew}, r(4)));
  ASSERT_TRUE(electorates_.readmit({n(3), kNew, kLater}, r(5)));
  EXPECT_FALSE(propose().has_value());
  EXPECT_EQ(readmission_.deadline(), Timestamp::max());
}

TEST_F(ReadmissionTest, NoNodeIsReadmittedWithoutAMemory) {
  const std::uint64_t challenge = announce(Incarnation(0), memory_of(3));
  (void)announce(Incarnation(0), memory_of(3), challenge);
  EXPECT_FALSE(propose().has_value());
}

TEST_F(ReadmissionTest, AProofThatRanOutWithoutALeaderIsNeitherProposedNorVouchedFor) {
  (void)announce(kNew, memory_of(3), announce(kNew, memory_of(3)));
  parts_.shared.now = readmission_.deadline().after(std::chrono::seconds(1));
  EXPECT_FALSE(propose().has_value());
  readmission_.vouch(n(2));
  EXPECT_TRUE(parts_.take().messages.empty());
}

TEST_F(ReadmissionTest, ANodeThatAnnouncesItselfAgainKeepsItsProof) {
  (void)announce(kNew, memory_of(3), announce(kNew, memory_of(3)));
  EXPECT_EQ(announce(kNew, memory_of(3)), 0u) << "it has answered";
  EXPECT_EQ(propose(), (Readmit{n(3), memory_of(3), kNew}));
  // Another memory has proven nothing yet.
  (void)announce(kNew, memory_of(3), announce(kNew, memory_of(3)));
  EXPECT_NE(announce(Incarnation(334), memory_of(3)), 0u);
  EXPECT_FALSE(propose().has_value());
}

// Found by seed 918 of five nodes: nothing from the node reached the leader, which all others
// heard.
TEST_F(ReadmissionTest, AMemberVouchesToALeaderThatDoesNotLetAMemoryIn) {
  (void)announce(kNew, memory_of(3), announce(kNew, memory_of(3)));
  readmission_.vouch(n(2));
  EXPECT_TRUE(parts_.take().messages.empty()) << "the leader may have heard it itself";
  const Timestamp late = readmission_.deadline();
  ASSERT_GT(late, parts_.shared.now);
  ASSERT_LT(late, Timestamp::max());
  parts_.shared.now = late;
  readmission_.vouch(n(2));
  const auto vouched = all_of<Vouch>(parts_.take().messages);
  ASSERT_EQ(vouched.size(), 1u);
  EXPECT_EQ(vouched[0], (Vouch{{n(3), memory_of(3), kNew}}));
  readmission_.vouch(n(2));
  EXPECT_TRUE(parts_.take().messages.empty()) << "once";
  EXPECT_NE(announce(kNew, memory_of(3)), 0u) << "and again if that came to nothing";
}

TEST_F(ReadmissionTest, ALeaderProposesAMemoryThatAnotherVouchesFor) {
  readmission_.on(Vouch{{n(3), memory_of(3), kNew}});
  EXPECT_LT(readmission_.deadline(), Timestamp::max())
      << "it vouches if another node leads by then";
  EXPECT_EQ(propose(), (Readmit{n(3), memory_of(3), kNew}));
  EXPECT_FALSE(propose().has_value()) << "once";
}

TEST_F(ReadmissionTest, AnOldOrAnEmptyVouchIsOfNoUse) {
  constexpr Incarnation kLater(444);
  readmission_.on(Vouch{{n(3), memory_of(3), Incarnation(0)}});
  readmission_.on(Vouch{{n(3), memory_of(3), memory_of(3)}});
  readmission_.on(Vouch{{n(3), kLater, kNew}});
  readmission_.on(Vouch{{n(1), memory_of(1), kNew}});  // Of this node, which is alive.
  EXPECT_FALSE(propose().has_value());
  readmission_.on(Vouch{{n(3), memory_of(3), kNew}});
  ASSERT_TRUE(electorates_.readmit({n(3), memory_of(3), kLater}, r(4)));
  readmission_.on(Vouch{{n(3), memory_of(3), kNew}});
  EXPECT_FALSE(propose().has_value()) << "another memory came first";
}

// One that had to wait for the others could die meanwhile, and lose its memory.
TEST_F(ReadmissionTest, NewMembersProveTogetherThatTheyAreAlive) {
  const auto wanted = std::make_shared<const Cluster>(cluster_of({1, 2, 3, 4, 5}));
  electorates_.extend(r(8), wanted);
  const auto announce = [&](std::uint64_t id, std::uint64_t challenge) {
    readmission_.on(n(id), memory_of(id), Announcement{Incarnation(0), challenge});
  };
  const auto answer_all = [&] {
    for (const Outgoing& each : parts_.take().messages) {
      const auto* const challenge = std::get_if<Challenge>(&each.message);
      if (challenge != nullptr) announce(each.to.front().value(), challenge->challenge);
    }
  };
  parts_.pass(kMoment);
  const auto newcomers = [&](Timestamp since) {
    return readmission_.newcomers(electorates_.missing(), since);
  };
  announce(4, 0);
  answer_all();
  EXPECT_EQ(readmission_.silent(electorates_.missing()), std::vector{n(5)});
  parts_.pass(parts_.shared.options.idle_interval);
  announce(5, 0);
  answer_all();
  EXPECT_TRUE(readmission_.silent(electorates_.missing()).empty());
  const Timestamp now = parts_.shared.now;
  EXPECT_FALSE(newcomers(now).has_value()) << "node 4 may have died";
  readmission_.ask(electorates_.missing());
  answer_all();
  ASSERT_TRUE(newcomers(now).has_value());
  EXPECT_EQ(newcomers(now)->size(), 2u);
  EXPECT_FALSE(propose().has_value()) << "the change of members admits them";
}

// The memory may be lost by then, and the change would need it.
TEST_F(ReadmissionTest, NoMemberVouchesForANewOne) {
  electorates_.extend(r(8), std::make_shared<const Cluster>(cluster_of({1, 2, 3, 4})));
  readmission_.on(Vouch{{n(4), Incarnation(0), kNew}});
  EXPECT_FALSE(readmission_.newcomers(electorates_.missing(), Timestamp()).has_value());
  EXPECT_FALSE(propose().has_value());
}

TEST_F(ReadmissionTest, ThePassiveNodeAnnouncesItselfNowAndThen) {
  parts_.shared.options.incarnation = kNew;
  readmission_.announce({n(2), n(3)});
  readmission_.announce({n(2), n(3)});
  const auto sent = all_of<Announcement>(parts_.take().messages);
  ASSERT_EQ(sent.size(), 1u);
  EXPECT_EQ(sent[0], (Announcement{memory_of(1), 0}));
  EXPECT_GT(readmission_.announce_at(), parts_.shared.now);
  readmission_.on(n(2), Challenge{77});
  const auto answers = all_of<Announcement>(parts_.take().messages);
  ASSERT_EQ(answers.size(), 1u);
  EXPECT_EQ(answers[0], (Announcement{memory_of(1), 77}));
}

}  // namespace
}  // namespace synod::protocol::testing
