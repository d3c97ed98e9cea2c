// A machine with slow links, or too little processor time, leads no group that works.
#include <gtest/gtest.h>

#include "groups/machine/probation.hpp"
#include "unit/groups/machine/fleet.hpp"

namespace synod::groups::test {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

class SlowMachineTest : public FleetTest {
 protected:
  static constexpr std::uint64_t kGroups = 24;
  static constexpr std::uint64_t kBusyGroups = 18;  // The first ones.

  void SetUp() override {
    const auto judges = [](const auto& each) { return each->name() == "ensure_leadership"; };
    if (std::ranges::none_of(site.decorations(), judges))
      GTEST_SKIP() << "that decoration is not built";
    site.network.set_conditions({.delay_mean = Duration::zero()});
    found(3);
    populate(1, kGroups, on({1, 2, 3}));
    ASSERT_TRUE(calms_down());
    run(seconds(90));  // Group 0 no longer probes for its own entries.
    ASSERT_GT(busy_leads(3), 3u);
    ASSERT_GT(leads(3), busy_leads(3));
  }

  void delay_links(std::uint64_t id, Duration delay) {
    const simulation::NetworkConditions late{.delay_min = delay, .delay_mean = Duration::zero()};
    const auto conditions = delay > Duration::zero() ? std::optional(late) : std::nullopt;
    for (const std::uint64_t other : {1, 2, 3}) {
      site.network.set_conditions(NodeId(id), NodeId(other), conditions);
      site.network.set_conditions(NodeId(other), NodeId(id), conditions);
    }
  }
  // Machine 1 appends to each busy group twice a second. Meanwhile machine 3 is paused for
  // `starved` of each 100 ms.
  void work(Duration time, Duration starved = Duration::zero()) {
    const auto ignore = [](const auto& /*receipt*/) {};
    for (std::int64_t step = 0; step < time / milliseconds(100); ++step) {
      for (std::uint64_t group = 1 + step % 5; group <= kBusyGroups; group += 5) {
        begin_add(*at(1).node(GroupId(group)), ignore);
      }
      if (starved > Duration::zero()) at(3).pause();
      run(starved);
      at(3).resume();
      run(milliseconds(100) - starved);
    }
  }
  std::uint64_t busy_leads(std::uint64_t id) {
    std::uint64_t count = 0;
    for (std::uint64_t group = 1; group <= kBusyGroups; ++group) {
      count += at(id).node(GroupId(group))->runner().view().leader.is_self() ? 1 : 0;
    }
    return count;
  }
  std::vector<CoordNum> mandates() {
    std::vector<CoordNum> all;
    for (std::uint64_t group = 1; group <= kGroups; ++group) {
      all.push_back(at(1).node(GroupId(group))->runner().view().leader.coord);
    }
    return all;
  }
  std::uint64_t messages_of_idle_groups() {
    std::uint64_t messages = 0;
    for (std::uint64_t group = kBusyGroups + 1; group <= kGroups; ++group) {
      for (const std::uint64_t id : {1, 2, 3}) {
        messages += at(id).node(GroupId(group))->runner().stats().messages_sent;
      }
    }
    return messages;
  }
  std::vector<NodeId> slow_at(std::uint64_t id) { return status(id).machines.slow; }
};

TEST_F(SlowMachineTest, it_loses_the_leads_that_work_until_its_links_are_fast_again) {
  const Ids before = {busy_leads(1), busy_leads(2), busy_leads(3)};
  const std::uint64_t idle_messages = messages_of_idle_groups();
  delay_links(3, milliseconds(10));
  work(seconds(15));
  EXPECT_EQ(busy_leads(3), 0u);
  EXPECT_GT(busy_leads(1), before[0]);
  EXPECT_GT(busy_leads(2), before[1]);
  for (const std::uint64_t id : {1, 2, 3}) EXPECT_THAT(slow_at(id), ElementsAre(NodeId(3)));

  const std::vector<CoordNum> moved = mandates();
  work(seconds(30));
  run(seconds(90));
  EXPECT_EQ(mandates(), moved);
  EXPECT_THAT(slow_at(1), ElementsAre(NodeId(3)));

  delay_links(3, Duration::zero());
  ASSERT_TRUE(calms_down());
  EXPECT_EQ(busy_leads(3), before[2]);
  EXPECT_THAT(slow_at(1), IsEmpty());
  EXPECT_EQ(messages_of_idle_groups(), idle_messages);
}

TEST_F(SlowMachineTest, a_short_outage_does_not_turn_its_delay_into_a_distance) {
  delay_links(3, milliseconds(50));
  work(seconds(20));
  ASSERT_THAT(slow_at(1), ElementsAre(NodeId(3)));
  at(3).pause();
  run(seconds(6));
  at(3).resume();
  work(seconds(40));
  EXPECT_THAT(slow_at(1), ElementsAre(NodeId(3)));
  EXPECT_EQ(busy_leads(3), 0u);
}

TEST_F(SlowMachineTest, a_group_at_rest_leaves_it_after_its_next_entry) {
  delay_links(3, milliseconds(50));
  work(seconds(20));
  ASSERT_GT(leads(3), 0u);
  for (std::uint64_t group = kBusyGroups + 1; group <= kGroups; ++group) ASSERT_EQ(add(group), 2u);
  run(seconds(2));
  EXPECT_EQ(leads(3), 0u);
}

TEST_F(SlowMachineTest, it_loses_the_leads_if_it_lacks_processor_time) {
  work(seconds(20), milliseconds(90));
  EXPECT_EQ(busy_leads(3), 0u);
  EXPECT_THAT(slow_at(1), ElementsAre(NodeId(3)));
}

TEST_F(SlowMachineTest, no_lead_moves_if_all_links_are_slow_or_only_one) {
  const std::vector<CoordNum> before = mandates();
  const simulation::NetworkConditions late{.delay_min = milliseconds(30)};
  site.network.set_conditions(NodeId(2), NodeId(3), late);
  work(seconds(30));
  for (const std::uint64_t id : {1, 2}) delay_links(id, milliseconds(30));
  work(seconds(30));
  EXPECT_EQ(mandates(), before);
  EXPECT_THAT(slow_at(1), IsEmpty());
}

TEST_F(SlowMachineTest, the_probes_end_when_no_group_works) {
  const auto messages_in_ten_seconds = [this] {
    const std::uint64_t before = site.network.stats().sent;
    run(seconds(10));
    return site.network.stats().sent - before;
  };
  const std::uint64_t idle = messages_in_ten_seconds();
  work(seconds(1));
  run(seconds(15));
  EXPECT_GT(messages_in_ten_seconds(), idle + 400);
  run(seconds(60));
  EXPECT_LT(messages_in_ten_seconds(), idle + 40);
}

TEST(Probation, doubles_with_each_relapse_up_to_a_limit_and_is_forgiven_in_the_end) {
  Probation probation;
  Timestamp now;
  const auto seconds_after_slowness = [&] {
    EXPECT_TRUE(probation.look(true, now));
    int count = 0;
    for (; probation.look(false, now); now = now.after(seconds(1))) ++count;
    return count;
  };
  EXPECT_FALSE(probation.look(false, now));
  for (const int expected : {10, 20, 40, 80, 160, 320, 640, 640}) {
    EXPECT_EQ(seconds_after_slowness(), expected);
  }
  now = now.after(seconds(640));
  EXPECT_EQ(seconds_after_slowness(), 10);
}

}  // namespace
}  // namespace synod::groups::test
