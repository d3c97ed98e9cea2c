#include "host/work/failing_work.hpp"

#include <vector>

#include <gtest/gtest.h>

namespace synod::failing_work_test {
namespace {

using namespace std::chrono_literals;

constexpr FailureStreak::Clock::time_point kStart(100h);

TEST(FailingWork, AStreakLastsAfterThreeFailuresAndFiveSeconds) {
  FailureStreak quick;
  for (const auto after : {0s, 1s, 2s, 4s}) quick.add(kStart + after, kStart + after);
  EXPECT_FALSE(quick.is_lasting(kStart + 4s));
  quick.add(kStart + 5s, kStart + 5s);
  EXPECT_TRUE(quick.is_lasting(kStart + 5s));

  FailureStreak slow;
  for (const auto after : {0min, 2min}) slow.add(kStart + after, kStart + after + 2min);
  EXPECT_FALSE(slow.is_lasting(kStart + 4min));
  slow.add(kStart + 4min, kStart + 6min);
  EXPECT_TRUE(slow.is_lasting(kStart + 6min));
  slow.add(kStart + 6min, kStart + 11min);
  EXPECT_EQ(slow.count(), 1u) << "A long run ends the streak.";
}

TEST(FailingWork, ANodeThatAlwaysFailsHandsOverLessAndLessOften) {
  HandOverBrake brake;
  std::vector<std::chrono::minutes::rep> hand_overs;
  for (auto after = 0min; after < 1h; ++after) {
    if (!brake.allows(kStart + after)) continue;
    brake.note_hand_over(kStart + after);
    hand_overs.push_back(after.count());
  }
  EXPECT_EQ(hand_overs, (decltype(hand_overs){0, 1, 3, 7, 15, 31, 47}));
  brake.note_hand_over(kStart + 2h);
  EXPECT_TRUE(brake.allows(kStart + 2h + 1min));
}

TEST(FailingWork, TheLeadGoesRoundTheMembersThatCouldLead) {
  std::vector<PeerStatus> peers(3);
  peers[0].id = NodeId(1);
  peers[1].id = NodeId(3);
  peers[2].id = NodeId(4);
  EXPECT_EQ(next_to_try_work(NodeId(2), peers), NodeId());
  peers[0].could_lead = true;
  EXPECT_EQ(next_to_try_work(NodeId(2), peers), NodeId(1));
  peers[2].could_lead = true;
  EXPECT_EQ(next_to_try_work(NodeId(2), peers), NodeId(4));
}

}  // namespace
}  // namespace synod::failing_work_test
