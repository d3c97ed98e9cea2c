#include "protocol/log/log_time.hpp"

#include <gtest/gtest.h>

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
    keeper_.follow(r(4));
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
  keeper_.follow(r(9));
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

}  // namespace
}  // namespace synod::protocol::testing
