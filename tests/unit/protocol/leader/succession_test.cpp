#include "protocol/leader/succession.hpp"

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

using namespace std::chrono_literals;

// Node 1 leads at number 5, has applied round 100, and has a window of 10 rounds.
class SuccessionTest : public ::testing::Test {
 protected:
  SuccessionTest() {
    electorates_.found(genesis_of({1, 2, 3}));
    electorates_.extend(r(110), nullptr);
    parts_.apply_to(100);
  }
  void echo(std::uint64_t from, std::uint64_t applied) {
    parts_.pass(1ms);
    Echo message{static_cast<std::uint64_t>(parts_.shared.now.microseconds()), {}};
    message.report.applied = r(applied);
    message.report.could_win = true;
    peers_.hear(n(from), memory_of(from), message);
    peers_.on(n(from), message, r(100));
    parts_.pass(1ms);
  }

  Parts parts_;
  Electorates electorates_;
  Peers peers_{parts_.shared, electorates_};
  Succession succession_{parts_.shared, electorates_, peers_};
};

TEST_F(SuccessionTest, TheSuccessorMustAnswerAnewAndHaveCaughtUp) {
  echo(2, 100);
  succession_.on({c(5), n(2)});
  EXPECT_EQ(succession_.due_successor(c(5)), NodeId());
  echo(2, 79);
  EXPECT_EQ(succession_.due_successor(c(5)), NodeId());
  echo(2, 80);
  EXPECT_EQ(succession_.due_successor(c(5)), n(2));
  EXPECT_EQ(succession_.due_successor(c(6)), NodeId());
}

TEST_F(SuccessionTest, TheFirstRequestStaysWhileItIsRepeated) {
  succession_.on({c(5), n(2)});
  succession_.on({c(5), n(3)});
  echo(3, 100);
  EXPECT_EQ(succession_.due_successor(c(5)), NodeId());
  parts_.pass(300ms);
  succession_.on({c(5), n(3)});
  echo(3, 100);
  EXPECT_EQ(succession_.due_successor(c(5)), n(3));
}

TEST_F(SuccessionTest, ALeaderThatStopsNamesTheFurthestThatIsNotGone) {
  echo(2, 98);
  echo(3, 99);
  EXPECT_EQ(succession_.best_successor(), n(3));
  peers_.gone(n(3));
  EXPECT_EQ(succession_.best_successor(), n(2));
}

}  // namespace
}  // namespace synod::protocol::testing
