#include "protocol/doubt/rollback_alarm.hpp"

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

// The journal has ended with round 5 at c(3).
class RollbackAlarmTest : public ::testing::Test {
 protected:
  RollbackAlarmTest() { alarm_.start({c(3), r(5)}); }

  [[nodiscard]] bool asks_at(const Message& message) {
    node_.pass(std::chrono::seconds(1));
    alarm_.ask(n(2), message);
    return !all_of<VoteQuery>(node_.take().messages).empty();
  }
  [[nodiscard]] static PeerReport at(std::uint64_t counter, std::uint64_t applied) {
    PeerReport report;
    report.promised = c(counter);
    report.applied = r(applied);
    return report;
  }

  FounderParts node_;
  RollbackAlarm alarm_{node_.shared, node_.electorates, node_.learner, node_.acceptor};
};

TEST_F(RollbackAlarmTest, AfterASummaryItAsksOnlyIfAMemberIsFurtherOrWantsAVote) {
  EXPECT_TRUE(asks_at(Echo{0, at(3, 5)}));
  alarm_.rely_on_summaries();
  EXPECT_FALSE(asks_at(Echo{0, at(3, 5)}));
  EXPECT_FALSE(asks_at(Beat{0, at(3, 5), {n(2)}}));
  EXPECT_FALSE(asks_at(ReadAnswer{1, r(6), r(5)}));

  EXPECT_TRUE(asks_at(Echo{0, at(3, 6)}));
  EXPECT_TRUE(asks_at(Echo{0, at(4, 5)}));
  EXPECT_TRUE(asks_at(Beat{0, at(3, 6), {n(2)}}));
  EXPECT_TRUE(asks_at(ReadAnswer{1, r(7), r(5)}));
  EXPECT_TRUE(asks_at(Beat{0, at(3, 5), {}})) << "an older program checks no summary";
  EXPECT_TRUE(asks_at(ReadQuery{0}));
  EXPECT_TRUE(asks_at(Prepare{r(6), c(4, 2)}));
}

TEST_F(RollbackAlarmTest, ItCallsAMemberWhoseSummaryLacksAKnownVote) {
  const auto calls = [this](Incarnation memory, const PeerReport& report) {
    alarm_.check(n(2), memory, report);
    return !all_of<ReadQuery>(node_.take().messages).empty();
  };
  alarm_.note(n(2), memory_of(2), {c(4), r(7)});
  EXPECT_FALSE(calls(memory_of(2), at(4, 7)));
  EXPECT_TRUE(calls(memory_of(2), at(4, 6)));
  EXPECT_TRUE(calls(memory_of(2), at(3, 7)));
  EXPECT_FALSE(calls(Incarnation(std::uint64_t{7} << 32), at(3, 7))) << "another journal";
}

// No work follows that would show the loss. Node 1 has led, and must not lead again before it
// knows.
TEST(RollbackAlarmAtRest, GoesOffBeforeTheNodeVotes) {
  for (const std::uint64_t id : {1, 3}) {
    Nodes nodes(3, [](ReplicaOptions& options) {
      options.rests = true;
      derive_from_rests(options);
    });
    nodes.append(1, 1, "a");
    nodes.run(std::chrono::seconds(10));
    const std::vector<Record> volume = nodes.at(id).disk;
    nodes.append(1, 2, "b");
    nodes.run(std::chrono::seconds(10));
    ASSERT_TRUE(nodes.view(2).is_resting);
    const CoordNum promised = nodes.view(id).promised;
    nodes.crash(id);
    nodes.at(id).disk = volume;
    nodes.at(id).options.seed += 100;  // It names the start.
    nodes.start(id);
    nodes.run(Tuning().quorum_timeout / 16);  // The summary waits so long for a caller.
    nodes.run(kMoment);
    EXPECT_EQ(nodes.view(id).participation, Participation::kPassive) << id;
    EXPECT_EQ(nodes.view(id).promised, promised) << id;
  }
}

}  // namespace
}  // namespace synod::protocol::testing
