// Orders of events that a whole cluster does not produce at will.
#include <gtest/gtest.h>
#include <synod/decorations/verification.hpp>

#include "decorations/fake_context.hpp"

namespace synod::testing {
namespace {

// Node 3 of three, which has applied the marker of round 1 with digest 7.
class VerdictTest : public ::testing::Test {
 protected:
  VerdictTest() {
    FakeContext leading(1);
    leading.view.leader = led_by(1, 1, 0).leader;
    Verification leader;
    leader.on_start(leading);
    leader.verify_now();
    marker_ = leading.appends.at(0).entry;
    verification.on_start(context);
    apply_marker(verification, context, 1, 7);
  }

  void apply_marker(Verification& at, FakeContext& in, std::uint64_t round, std::uint64_t digest) {
    in.view.applied = RoundNum(round);
    at.on_event(in, Applied{{RoundNum(round), {}, marker_}, SkipReason::kNoop, 1, {}, digest});
    in.pass(Duration::zero(), {&at});
  }
  void hear(std::uint64_t from, std::uint64_t round, std::uint64_t digest) {
    FakeContext others(from);
    Verification other;
    other.on_start(others);
    apply_marker(other, others, round, digest);
    verification.on_message(context, NodeId(from), others.sent.at(0).bytes);
    context.pass(Duration::zero(), {&verification});
  }

  FakeContext context{3};
  Verification verification;

 private:
  Entry marker_;
};

TEST_F(VerdictTest, WaitsWhileASnapshotIsOnItsWayIn) {
  context.view.snapshots.work = SnapshotWork::kLoading;
  hear(1, 1, 5);
  hear(2, 1, 5);
  context.view.snapshots.work = SnapshotWork::kFetching;
  context.pass(std::chrono::seconds(1), {&verification});
  EXPECT_TRUE(context.ejections.empty());
  context.view.snapshots.work = SnapshotWork::kNone;
  context.pass(std::chrono::seconds(1), {&verification});
  ASSERT_EQ(context.ejections.size(), 1u);
  EXPECT_EQ(context.ejections[0].sources, (std::vector{NodeId(1), NodeId(2)}));
}

TEST_F(VerdictTest, SparesASnapshotWhoseEventIsStillToCome) {
  hear(1, 1, 5);
  context.view.applied = RoundNum(9);
  hear(2, 1, 5);
  EXPECT_TRUE(context.ejections.empty());
}

TEST_F(VerdictTest, AnOldVerdictDoesNotOverruleANewerOne) {
  apply_marker(verification, context, 2, 8);
  hear(1, 2, 8);
  hear(1, 1, 5);
  hear(2, 1, 5);
  EXPECT_TRUE(context.ejections.empty());
  EXPECT_EQ(verification.last_result().value().round, RoundNum(2));
}

TEST_F(VerdictTest, OnlyTheNewestMarkerEjects) {
  apply_marker(verification, context, 2, 8);
  hear(1, 1, 5);
  hear(2, 1, 5);
  EXPECT_TRUE(context.ejections.empty());
  EXPECT_EQ(context.warnings.size(), 1u);
  hear(1, 2, 5);
  hear(2, 2, 5);
  EXPECT_EQ(context.ejections.size(), 1u);
}

TEST_F(VerdictTest, WhatAgreedWithAnEarlierStateIsNoWitnessAgainstTheNext) {
  FakeContext others(2);
  Verification copy;
  copy.on_start(others);
  copy.on_event(others, Installed{RoundNum(0)});
  const auto hear_the_copy = [&](std::uint64_t round) {
    others.sent.clear();
    apply_marker(copy, others, round, 7);
    verification.on_message(context, NodeId(2), others.sent.at(0).bytes);
  };
  hear_the_copy(1);
  verification.on_event(context, Installed{RoundNum(2)});
  apply_marker(verification, context, 3, 9);
  hear_the_copy(3);
  hear(1, 3, 7);
  EXPECT_EQ(verification.last_result().value().differing.size(), 2u);
  ASSERT_EQ(context.ejections.size(), 1u);
  EXPECT_TRUE(context.ejections[0].may_be_right && context.ejections[0].waits);
}

TEST_F(VerdictTest, OnlyTheAcceptorsOfTheMarkerCount) {
  context.view.cluster = FakeContext(3, 5).view.cluster;
  for (const std::uint64_t from : {1, 4, 5}) hear(from, 1, 5);
  EXPECT_TRUE(context.ejections.empty());
}

TEST_F(VerdictTest, ANodeWithANewMemoryDoesNotCountAgain) {
  hear(1, 1, 7);
  hear(1, 1, 5);
  hear(2, 1, 5);
  EXPECT_TRUE(context.ejections.empty());
  EXPECT_EQ(verification.last_result().value().differing, std::vector{NodeId(2)});
}

TEST_F(VerdictTest, ALeaderThatIsAskedItselfStillGivesTheLastMarkerItsTime) {
  context.view.leader = led_by(3, 1, 0).leader;
  verification.verify_now();
  EXPECT_TRUE(context.appends.empty());
  context.pass(Verification::Options().repeat_after, {&verification});
  EXPECT_EQ(context.appends.size(), 1u);
}

TEST_F(VerdictTest, KeepsTheDigestsOfEightMarkers) {
  for (std::uint64_t round = 2; round <= 9; ++round) apply_marker(verification, context, round, 7);
  context.sent.clear();
  hear(1, 1, 7);
  EXPECT_TRUE(context.sent.empty());
  hear(1, 2, 7);
  EXPECT_EQ(context.sent.size(), 1u);
}

}  // namespace
}  // namespace synod::testing
