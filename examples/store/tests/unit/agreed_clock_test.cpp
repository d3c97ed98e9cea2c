#include "store/node/agreed_clock.hpp"

#include <gmock/gmock.h>

#include "decorations/fake_context.hpp"

namespace store {
namespace {

constexpr Time kDay = 86'400'000;

class AgreedClockTest : public ::testing::Test {
 protected:
  // Node 1 asks a member whose clock is ahead by `error`. The answer takes `delay`.
  void ask(std::uint64_t id, Time error, Time delay = 0) {
    synod::testing::FakeContext there(id);
    AgreedClock other([&] { return time + error; }, [] { return 0; });
    clock.on_deadline(context);
    other.on_message(there, synod::NodeId(1), context.sent.back().bytes);
    time += delay;
    clock.on_message(context, synod::NodeId(id), there.sent.back().bytes);
  }
  Time deviation() const { return std::abs(clock.now().value() - time); }

  Time time = 1000 * kDay, own_error = 0;
  synod::testing::FakeContext context{1};
  AgreedClock clock{[this] { return time + own_error; }, [this] { return time - 900 * kDay; }};
};

TEST_F(AgreedClockTest, KnowsNoTimeUntilAQuorumAnswersInTime) {
  ask(2, 0, 60'000);
  EXPECT_EQ(clock.now(), std::nullopt);
  ask(2, 0);
  EXPECT_EQ(clock.now(), time);
}

TEST_F(AgreedClockTest, IgnoresAnotherNodesWrongClock) {
  ask(2, 0);
  for (const Time error : {kDay, -kDay}) {
    ask(3, error);
    EXPECT_EQ(clock.now(), time);
  }
  EXPECT_THAT(context.warnings, ::testing::ElementsAre(::testing::HasSubstr("node 3 differs")));
}

TEST_F(AgreedClockTest, IgnoresItsOwnWrongClockAndWarnsOnce) {
  for (const Time error : {kDay, -kDay}) {
    own_error = error;
    ask(2, 0);
    ask(3, 0);
    EXPECT_LE(deviation(), 1);
  }
  EXPECT_EQ(context.warnings.size(), 1u);
}

TEST_F(AgreedClockTest, TakesTheEarlierOfTwoClocksButDoesNotConfirmIt) {
  ask(2, kDay);
  EXPECT_EQ(clock.now(), time);
  EXPECT_GE(clock.uncertainty(), kDay - 1);
  EXPECT_FALSE(clock.is_confirmed());
  ask(3, 0);
  EXPECT_TRUE(clock.is_confirmed());
  EXPECT_EQ(clock.uncertainty(), 0);
}

TEST_F(AgreedClockTest, ForgetsTheWrongClockOfAMemberThatIsDown) {
  ask(2, 0);
  ask(3, kDay);
  time += 6000;
  ask(2, kDay);
  EXPECT_EQ(clock.now(), time);
}

TEST_F(AgreedClockTest, KeepsTimeThroughSlowAnswersAndSilence) {
  ask(2, 0, 1500);
  time += kDay;
  EXPECT_EQ(clock.now(), time);
}

}  // namespace
}  // namespace store
