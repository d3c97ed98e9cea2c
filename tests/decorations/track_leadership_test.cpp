#include <synod/decorations/track_leadership.hpp>

#include <gtest/gtest.h>

#include "decorations/fake_context.hpp"

namespace synod::testing {
namespace {

class TrackLeadershipTest : public ::testing::Test {
 protected:
  void see(const Event& event) { leadership.on_event(context, event); }

  FakeContext context{1};
  TrackLeadership leadership;
};

TEST_F(TrackLeadershipTest, ACandidateIsALeaderOnlyInTheLaxSense) {
  see(led_by(2, 5));
  see(Directive{DirectiveKind::kPrepare, NodeId(3), RoundNum(1), coord(6, 3), context.time});
  EXPECT_EQ(leadership.leader(), NodeId(2));
  EXPECT_EQ(leadership.lax_leader(), NodeId(3));
  see(led_by(3, 6));
  see(LeaderChanged{});
  EXPECT_EQ(leadership.lax_leader(), std::nullopt);
}

TEST_F(TrackLeadershipTest, KnowsWhetherThisNodeLeads) {
  EXPECT_FALSE(leadership.leading());
  see(led_by(1, 7, 0));
  EXPECT_TRUE(leadership.leading());
  see(led_by(2, 8));
  EXPECT_FALSE(leadership.leading());
}

TEST_F(TrackLeadershipTest, TellsOfAnotherLeaderButNotOfAnotherRouteOrNumber) {
  std::vector<std::uint64_t> told;
  leadership.subscribe(
      [&told](std::optional<NodeId> leader) { told.push_back(leader.value_or(NodeId(0)).value()); });
  see(led_by(2, 5));
  see(led_by(2, 6, 2, 3));
  see(led_by(3, 7));
  see(LeaderChanged{});
  EXPECT_EQ(told, (std::vector<std::uint64_t>{2, 3, 0}));
}

}  // namespace
}  // namespace synod::testing
