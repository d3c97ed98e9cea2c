// A chore with a timer needs one row in the table of a turn, and no other change.
#include "unit/protocol/replica/added_step.hpp"

#include <chrono>

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

using std::chrono::hours;
using std::chrono::seconds;

class AddedStepTest : public ::testing::Test {
 protected:
  void TearDown() override { added_step() = {}; }

  // A tick ends the calm, as any input does that can start a chore.
  static void make_due(Nodes& nodes, Timestamp due) {
    added_step().due = due;
    nodes.step(1, Tick{});
    nodes.turn(1);
  }
  static int runs_during_an_append(Nodes& nodes, std::uint64_t id) {
    const RoundNum applied = nodes.view(1).applied;
    added_step().runs = 0;
    nodes.append(1, id, "x");
    nodes.drain();
    EXPECT_GT(nodes.view(1).applied, applied);
    return added_step().runs;
  }
};

TEST_F(AddedStepTest, ItsDueTimeKeepsANodeFromBecomingCalm) {
  Nodes nodes(3);
  nodes.append(1, 1, "first");
  nodes.run(seconds(1));
  EXPECT_EQ(runs_during_an_append(nodes, 2), 0);

  make_due(nodes, nodes.now().after(hours(1)));
  EXPECT_GT(runs_during_an_append(nodes, 3), 0);

  make_due(nodes, Timestamp::max());
  EXPECT_EQ(runs_during_an_append(nodes, 4), 0);
}

TEST_F(AddedStepTest, ItsDueTimeKeepsANodeFromResting) {
  Nodes nodes(3, [](ReplicaOptions& options) {
    options.rests = true;
    derive_from_rests(options);
  });
  const auto rests = [&nodes] { return nodes.view(1).is_resting; };
  nodes.append(1, 1, "first");
  ASSERT_TRUE(nodes.run_until(rests));

  make_due(nodes, nodes.now().after(hours(1)));
  EXPECT_FALSE(nodes.run_until(rests));

  make_due(nodes, Timestamp::max());
  EXPECT_TRUE(nodes.run_until(rests));
}

TEST_F(AddedStepTest, ItsDueTimeBringsATurn) {
  Nodes nodes(3);
  nodes.run(seconds(1));
  const Timestamp due = nodes.now().after(Duration(250));
  ASSERT_GT(nodes.at(1).replica->deadline(), due);
  make_due(nodes, due);
  EXPECT_EQ(nodes.at(1).replica->deadline(), due);
}

}  // namespace
}  // namespace synod::protocol::testing
