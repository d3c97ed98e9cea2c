#include "protocol/log/log_time.hpp"

#include <gtest/gtest.h>

#include <synod/component.hpp>
#include <synod/fields.hpp>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

using namespace std::chrono_literals;

constexpr Duration kTimeout = 8s;  // A step is due after 2 s.

class TimekeeperTest : public ::testing::Test {
 protected:
  TimekeeperTest() : shared_(options()) {
    const auto cluster =
        std::make_shared<const Cluster>(Cluster{{{.id = n(1)}, {.id = n(2)}, {.id = n(3)}}, {}});
    electorate_ =
        std::make_unique<Electorate>(cluster, [](NodeId id) { return Incarnation(id.value()); });
    keeper_.follow(r(4), /*has_past=*/false);
    // A node at rest needs no turns to count the time.
    keeper_.observe(/*is_served=*/true);
    keeper_.set_resting(true);
    EXPECT_EQ(due_at(0s), std::nullopt);
  }
  static ReplicaOptions options() {
    ReplicaOptions options;
    options.id = n(1);
    options.incarnation = Incarnation(1);
    return options;
  }
  std::optional<TimeStep> due_at(Duration moment) {
    shared_.now = Timestamp().after(moment);
    return keeper_.due(*electorate_, kTimeout);
  }
  void answer(std::uint64_t node, Duration passed, std::uint64_t step = 4) {
    keeper_.on(n(node), Incarnation(node), TimeAnswer{r(step), passed});
  }
  std::vector<Outgoing> sent() {
    Output output;
    shared_.outbox.take(output);
    return std::move(output.messages);
  }
  void move_to(Duration moment) { shared_.now = Timestamp().after(moment); }
  // What the node would tell a peer.
  Duration reading(std::uint64_t step = 4) {
    keeper_.on(n(2), TimeQuery{r(step)});
    return std::get<TimeAnswer>(sent().at(0).message).passed;
  }
  void observe_until(Duration end, bool is_served) {
    keeper_.set_resting(false);
    while (shared_.now < Timestamp().after(end)) {
      shared_.now = shared_.now.after(250ms);
      keeper_.observe(is_served);
    }
  }

  Shared shared_;
  std::unique_ptr<Electorate> electorate_;
  Timekeeper keeper_{shared_};
};

TEST_F(TimekeeperTest, AShorterTimeoutDoesNotWaitForThePauseOfALongOne) {
  shared_.now = Timestamp().after(10min);
  EXPECT_EQ(keeper_.due(*electorate_, 24h), std::nullopt);
  EXPECT_EQ(sent().size(), 1u);  // It is lost.
  EXPECT_EQ(due_at(10min + 1s), std::nullopt);
  EXPECT_EQ(sent().size(), 1u);
}

TEST_F(TimekeeperTest, AsksOnceAQuarterOfTheTimeoutHasPassed) {
  EXPECT_EQ(due_at(1900ms), std::nullopt);
  EXPECT_TRUE(sent().empty());
  EXPECT_EQ(due_at(2s), std::nullopt);
  const std::vector<Outgoing> asked = sent();
  ASSERT_EQ(asked.size(), 1u);
  EXPECT_EQ(asked[0].to, (std::vector{n(2), n(3)}));
  EXPECT_EQ(asked[0].message, Message(TimeQuery{r(4)}));
}

TEST_F(TimekeeperTest, BelievesTheLongestDurationThatAMajorityMeasured) {
  answer(2, 2500ms);
  answer(3, 1200ms);
  EXPECT_EQ(due_at(3s), (TimeStep{r(4), 2500ms}));
}

// What passes between the question and the next step is counted by none: short steps would lose it
// again and again.
TEST_F(TimekeeperTest, WaitsUntilAMajorityHasMeasuredAWholeStep) {
  answer(2, 1900ms);
  answer(3, 1200ms);
  EXPECT_EQ(due_at(2s), std::nullopt);
  EXPECT_EQ(keeper_.deadline(kTimeout), Timestamp().after(2100ms)) << "it asks again once it has";
}

// Its own clock, or another's, may run as it likes.
TEST_F(TimekeeperTest, DoesNotBelieveOneClock) {
  answer(2, 100ms);
  answer(3, 200ms);
  EXPECT_EQ(due_at(1h), std::nullopt);
  answer(2, 1h);
  EXPECT_EQ(due_at(2h), (TimeStep{r(4), 1h}));
}

TEST_F(TimekeeperTest, DoesNotCountWhatWasMeasuredSinceAnotherStep) {
  answer(2, 2s, 3);
  EXPECT_EQ(due_at(2s), std::nullopt);
  answer(2, 2s);
  keeper_.follow(r(9), /*has_past=*/true);
  EXPECT_EQ(due_at(5s), std::nullopt);
}

TEST_F(TimekeeperTest, ProposesAStepOnceAndAgainWhereItGotLost) {
  answer(2, 2s);
  EXPECT_TRUE(due_at(2s).has_value());
  EXPECT_EQ(due_at(2100ms), std::nullopt);
  EXPECT_TRUE(due_at(5s).has_value());
}

TEST_F(TimekeeperTest, AnswersForTheLastStepAlone) {
  shared_.now = Timestamp().after(3s);
  keeper_.on(n(2), TimeQuery{r(3)});
  EXPECT_TRUE(sent().empty());
  keeper_.on(n(2), TimeQuery{r(4)});
  const std::vector<Outgoing> sent_back = sent();
  ASSERT_EQ(sent_back.size(), 1u);
  EXPECT_EQ(sent_back[0].message, Message(TimeAnswer{r(4), 3s}));
}

TEST_F(TimekeeperTest, KeepsTheTimeThatAStepTookOnlyAsFarAsItsOverlap) {
  move_to(2300ms);
  keeper_.on_step(r(5), {r(4), 2s, 500ms});
  EXPECT_EQ(reading(5), 300ms);
  move_to(9s);
  keeper_.on_step(r(6), {r(5), 2s, 500ms});
  EXPECT_EQ(reading(6), 500ms);
  move_to(12s);
  keeper_.on_step(r(7), {r(6), 2s});
  EXPECT_EQ(reading(7), 0s);
}

TEST_F(TimekeeperTest, KeepsNoTimeThatWouldEndTheDeadlineOfAnEntryEarly) {
  move_to(1300ms);
  keeper_.on_entry();
  keeper_.on_step(r(5), {r(4), 900ms, 500ms});
  EXPECT_EQ(reading(5), 100ms);
}

TEST_F(TimekeeperTest, AfterARestartItAdoptsWhatBothOthersHaveReached) {
  keeper_.follow(r(9), /*has_past=*/true);
  keeper_.keep_up(*electorate_);
  EXPECT_EQ(sent().at(0).message, Message(TimeQuery{r(9)}));
  answer(2, 1h, 9);
  keeper_.keep_up(*electorate_);
  EXPECT_EQ(reading(9), 0s) << "that clock may be wrong";
  answer(3, 17s, 9);
  keeper_.keep_up(*electorate_);
  EXPECT_EQ(reading(9), 17s);
  move_to(1min);
  keeper_.keep_up(*electorate_);
  EXPECT_TRUE(sent().empty());
}

TEST_F(TimekeeperTest, StopsAskingPeersThatDoNotAnswer) {
  keeper_.follow(r(9), /*has_past=*/true);
  for (Duration moment = 0s; moment < 1min; moment += 1s) {
    move_to(moment);
    keeper_.keep_up(*electorate_);
  }
  EXPECT_EQ(sent().size(), 8u);
}

TEST_F(TimekeeperTest, AnOldAnswerMakesNoShorterStep) {
  answer(2, 600ms);
  move_to(1900ms);
  EXPECT_EQ(keeper_.due(*electorate_, timeout_for_step(kClockTick)), std::nullopt);
}

TEST_F(TimekeeperTest, AnElectionCountsButAnOutageDoesNot) {
  observe_until(3s, /*is_served=*/true);
  observe_until(4500ms, /*is_served=*/false);
  observe_until(5s, /*is_served=*/true);
  EXPECT_EQ(reading(), 5s);
  observe_until(20s, /*is_served=*/false);
  EXPECT_EQ(reading(), 4s) << "it may have begun a second before the node noticed";
  observe_until(21250ms, /*is_served=*/true);
  EXPECT_EQ(reading(), 5s);
}

TEST_F(TimekeeperTest, AFrozenProcessIsAnOutage) {
  observe_until(5s, /*is_served=*/true);
  move_to(1h);
  EXPECT_EQ(reading(), 4s);
}

TEST_F(TimekeeperTest, AFollowerTellsTheLeaderOnceThatAStepIsDue) {
  keeper_.on_step(r(5), {r(4), 0s, 500ms});
  move_to(1900ms);
  keeper_.remind(n(2), kTimeout);
  EXPECT_TRUE(sent().empty());
  ASSERT_TRUE(keeper_.owes_reminder());
  move_to(2s);
  keeper_.remind(n(2), kTimeout);
  EXPECT_EQ(sent().at(0).message, Message(TimeAnswer{r(5), 2s}));
  EXPECT_FALSE(keeper_.owes_reminder());
}

TEST_F(TimekeeperTest, FourStepsWithAnOverlapEndACountdown) {
  keeper_.set_read(true);
  const Duration step = keeper_.due_at(kTimeout).since(Timestamp());
  EXPECT_EQ(4 * step, kTimeout + kClockTick);
  Countdown countdown{.timeout = kTimeout};
  for (int count = 0; count < 4; ++count) {
    EXPECT_FALSE(countdown.has_ended());
    countdown.pass({r(4), step, kClockTick});
  }
  EXPECT_TRUE(countdown.has_ended());
}

TEST(TimeOverlap, AStepWithoutOneHasTheBytesOfFormatTen) {
  const TimeStep plain{r(4), 2s};
  EXPECT_EQ(encode(plain), to_payload(plain));
  const TimeStep overlapping{r(4), 2s, 500ms};
  TimeStep read;
  ASSERT_TRUE(decode(encode(overlapping), read));
  EXPECT_EQ(read, overlapping);
  EXPECT_FALSE(decode(encode(TimeStep{r(4), 2s, 1h}), read));
}

TEST(TimeOverlap, ACountdownWaitsForItOnce) {
  Countdown countdown{.timeout = 10s};
  Duration counted = 0s;
  for (; !countdown.has_ended(); counted += 100ms) countdown.pass({r(4), 100ms, 500ms});
  EXPECT_GE(counted, 10500ms);
  EXPECT_LE(counted, 10600ms);
}

}  // namespace
}  // namespace synod::protocol::testing
