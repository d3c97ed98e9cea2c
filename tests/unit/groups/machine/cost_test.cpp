// What idle groups cost when machines restart, and when copies move.
#include <gtest/gtest.h>

#include "unit/groups/machine/fleet.hpp"

namespace synod::groups::test {
namespace {

class CostTest : public FleetTest {
 protected:
  static constexpr std::uint64_t kGroups = 12;

  // The links keep the order, as TCP does. A message that is overtaken costs further beats.
  void create_idle_groups() {
    site.network.set_conditions({.delay_mean = Duration::zero()});
    found(3);
    ASSERT_EQ(create(1, kGroups, on({1, 2, 3})), ok());
    ASSERT_TRUE(calms_down());
    run(seconds(10));
  }
  // Since their start, by the groups' nodes on these machines.
  std::uint64_t frames_of(const Ids& machines) {
    std::uint64_t frames = 0;
    for (const std::uint64_t id : machines) {
      for (std::uint64_t group = 1; group <= kGroups; ++group) {
        frames += at(id).node(GroupId(group))->runner().stats().messages_sent;
      }
    }
    return frames;
  }
};

// Each group needs 4, and the third that the machine led needs 22 more for an election.
TEST_F(CostTest, the_restart_of_a_machine_takes_twelve_frames_for_each_idle_group) {
  create_idle_groups();
  const std::uint64_t before = frames_of({1, 2});
  at(3).kill();
  run(seconds(2));
  start(3);
  run(seconds(20));
  EXPECT_TRUE(is_calm());
  EXPECT_LE(frames_of({1, 2, 3}) - before, 12 * kGroups);
}

TEST_F(CostTest, the_restart_of_all_machines_takes_one_election_for_each_group) {
  create_idle_groups();
  for (const std::uint64_t id : {1, 2, 3}) at(id).kill();
  for (const std::uint64_t id : {1, 2, 3}) at(id).start();
  run(seconds(20));
  EXPECT_TRUE(is_calm());
  EXPECT_LE(frames_of({1, 2, 3}), 40 * kGroups);
}

TEST_F(CostTest, each_move_of_an_empty_group_takes_a_few_rounds) {
  found(4);
  ASSERT_EQ(create(1, 1, on({1, 2, 3}, "wide")), ok());
  ASSERT_TRUE(calms_down());
  const auto applied = [this] { return at(1).node(GroupId(1))->runner().view().applied; };
  for (std::uint64_t count = 0; count < 6; ++count) {
    const RoundNum before = applied();
    ASSERT_EQ(move(1, 3 + count % 2, 4 - count % 2), ok());
    ASSERT_TRUE(calms_down());
    EXPECT_LE(applied().above(before), 16u) << "move " << count;
  }
}

}  // namespace
}  // namespace synod::groups::test
