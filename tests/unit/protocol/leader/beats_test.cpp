#include "protocol/leader/beats.hpp"

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

class BeatsTest : public ::testing::Test {
 protected:
  Duration pause() const { return beats_.deadline().since(node_.shared.now); }

  FounderParts node_;
  Beats beats_{node_.shared, node_.electorates, node_.peers};
};

TEST_F(BeatsTest, ALeaderNamesTheMembersThatItDoesNotHear) {
  node_.peers.hear(n(2), memory_of(2), ReadQuery{});
  beats_.send({}, /*leads=*/true);
  EXPECT_EQ(node_.take().messages.at(0).to, (std::vector{n(2), n(3)}));
  EXPECT_EQ(all_of<Beat>(node_.output.messages).at(0).unheard, std::vector{n(3)});
  EXPECT_EQ(pause(), node_.shared.beat());
}

TEST_F(BeatsTest, AFollowerBeatsSlowlyUnlessThereIsNewsOrItStops) {
  PeerReport report;
  report.hops = 1;
  beats_.send(report, /*leads=*/false);
  EXPECT_EQ(pause(), node_.shared.slow_beat());
  beats_.send_soon();
  EXPECT_EQ(pause(), node_.shared.beat() / 32);
  node_.shared.is_shut_down = true;
  beats_.send_soon();
  EXPECT_LE(pause(), Duration::zero());
}

TEST_F(BeatsTest, TellsOnceOfEachLongTimeOutOfTouch) {
  for (int time = 0; time < 2; ++time) {
    for (int beat = 1; beat <= 40; ++beat) EXPECT_EQ(beats_.count_out_of_touch(true), beat == 16);
    EXPECT_FALSE(beats_.count_out_of_touch(false));
  }
}

}  // namespace
}  // namespace synod::protocol::testing
