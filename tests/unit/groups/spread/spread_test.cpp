// What an append costs among many groups, in counts that no machine's load can change.
#include <iostream>

#include <gtest/gtest.h>

#include "base/thread_blocks.hpp"
#include "unit/groups/machine/fleet.hpp"
#include "unit/wire/allocation_count.hpp"

namespace synod::groups::test {
namespace {

// For each append, on all three machines. The allocations include those of the simulation.
struct Cost {
  double messages = 0;
  double turns = 0;
  double writes = 0;
  double allocations = 0;
};

// Under AddressSanitizer, a thread keeps no blocks.
bool are_blocks_kept() {
  give_block(take_block(64), 64);
  return thread_blocks::pool.has(64);
}

class SpreadTest : public FleetTest {
 protected:
  static constexpr std::uint64_t kGroups = 60;

  // The delay of the links stands for the queues of a busy machine.
  void SetUp() override {
    site.segment_bytes = 4u << 20;
    site.network.set_conditions({.delay_mean = Duration::zero()});
    found(3);
    ASSERT_EQ(create(1, kGroups, on({1, 2, 3})), ok());
    ASSERT_TRUE(calms_down());
    site.network.set_conditions({.delay_min = milliseconds(10), .delay_mean = Duration::zero()});
  }

  // Each of the first `groups` takes its appends at its leader, with this pause after each.
  Cost measure(std::uint64_t groups, int appends, Duration pause) {
    run_appends(groups, 20, pause);  // It opens the sessions, and fills the buffers.
    const RunnerStats before = sum_of_stats(1, groups);
    const synod::testing::AllocationCount count;
    run_appends(groups, appends, pause);
    const auto allocations = static_cast<double>(count.allocations());
    const RunnerStats after = sum_of_stats(1, groups);
    const double all = static_cast<double>(groups) * appends;
    const Cost cost{static_cast<double>(after.messages_sent - before.messages_sent) / all,
                    static_cast<double>(after.turns - before.turns) / all,
                    static_cast<double>(after.writes - before.writes) / all, allocations / all};
    std::cout << cost.messages << " messages, " << cost.turns << " turns, " << cost.writes
              << " writes, " << cost.allocations << " allocations\n";
    return cost;
  }
  RunnerStats sum_of_stats(std::uint64_t first, std::uint64_t last) {
    RunnerStats sum;
    for (std::uint64_t group = first; group <= last; ++group) {
      for (const std::uint64_t id : {1, 2, 3}) {
        const RunnerStats& stats = at(id).node(GroupId(group))->runner().stats();
        sum.messages_sent += stats.messages_sent;
        sum.turns += stats.turns;
        sum.writes += stats.writes;
      }
    }
    return sum;
  }

 private:
  void run_appends(std::uint64_t groups, int appends, Duration pause) {
    unfinished_ = groups;
    pause_ = pause;
    for (std::uint64_t group = 1; group <= groups; ++group) {
      append(*at(record(group).leader.value()).node(GroupId(group)), appends);
    }
    EXPECT_TRUE(becomes([this] { return unfinished_ == 0; }));
  }
  void append(RunnerNode& node, int left) {
    if (left == 0) return void(--unfinished_);
    begin_add(node, [this, &node, left](const absl::StatusOr<AppendReceipt>& receipt) {
      EXPECT_TRUE(receipt.ok());
      site.after(pause_, lane_, [this, &node, left] { append(node, left - 1); });
    });
  }

  simulation::Lane lane_;
  std::uint64_t unfinished_ = 0;
  Duration pause_ = Duration::zero();
};

TEST_F(SpreadTest, an_append_to_one_of_many_busy_groups_carries_the_last_commit) {
  const Cost cost = measure(kGroups, 100, milliseconds(5));
  EXPECT_LE(cost.messages, 5);
  EXPECT_LE(cost.turns, 8);
  EXPECT_LE(cost.writes, 3.2);
  EXPECT_TRUE(cost.allocations <= 29 || !are_blocks_kept());
}

TEST_F(SpreadTest, a_group_that_rests_between_its_appends_sends_each_commit_with_the_roll) {
  const Cost cost = measure(kGroups, 30, milliseconds(200));
  EXPECT_LE(cost.messages, 9);
  EXPECT_LE(cost.turns, 11.5);
  EXPECT_LE(cost.writes, 3.2);
  EXPECT_TRUE(cost.allocations <= 46 || !are_blocks_kept());
}

TEST_F(SpreadTest, a_busy_group_causes_no_turn_of_an_idle_one) {
  run(seconds(20));
  const std::uint64_t before = sum_of_stats(2, kGroups).turns;
  EXPECT_LE(measure(1, 300, milliseconds(5)).messages, 5);
  EXPECT_EQ(sum_of_stats(2, kGroups).turns, before);
}

}  // namespace
}  // namespace synod::groups::test
