#include "groups/network/fair_queue.hpp"

#include <map>
#include <optional>

#include <gtest/gtest.h>

namespace synod::groups {
namespace {

// The frame's machine serves as a label: its `number` if it has one, otherwise its group.
std::size_t push(FairQueue& queue, std::uint64_t group, std::size_t bytes,
                 std::optional<std::uint64_t> number = {}) {
  return queue.push(GroupId(group), {NodeId(number.value_or(group)), Payload::of(Bytes(bytes))});
}

GroupId group_of(const QueuedFrame& frame) { return GroupId(frame.machine.value()); }

TEST(FairQueue, groups_get_equal_bytes_whatever_the_size_of_their_frames) {
  FairQueue queue(64u << 20);
  for (int count = 0; count < 40; ++count) push(queue, 1, 100'000);
  for (int count = 0; count < 4000; ++count) push(queue, GroupId::max().value(), 1000);
  std::map<GroupId, std::uint64_t> bytes;
  while (bytes[GroupId(1)] < 2'000'000) {
    const QueuedFrame frame = queue.pop();
    bytes[group_of(frame)] += frame.cost();
  }
  EXPECT_NEAR(static_cast<double>(bytes[GroupId::max()]), 2'000'000, 2 * FairQueue::kTurnBytes);
}

TEST(FairQueue, a_group_that_always_comes_back_does_not_keep_its_turn) {
  FairQueue queue(1u << 20);
  push(queue, 1, 10);
  push(queue, 2, 10);
  EXPECT_EQ(group_of(queue.pop()), GroupId(1));
  push(queue, 1, 10);
  EXPECT_EQ(group_of(queue.pop()), GroupId(2));
}

TEST(FairQueue, a_group_starts_anew_after_its_frames_were_taken_or_dropped) {
  FairQueue queue(1u << 20);
  for (const std::uint64_t group : {1, 2, 3}) push(queue, group, 10);
  EXPECT_EQ(group_of(queue.pop()), GroupId(1));
  for (const std::uint64_t group : {1, 4}) push(queue, group, 10);
  for (const std::uint64_t group : {2, 3, 1}) EXPECT_EQ(group_of(queue.pop()), GroupId(group));
  EXPECT_EQ(queue.clear(), 1u);
  EXPECT_TRUE(queue.empty());
  push(queue, 4, 10, 7);
  EXPECT_EQ(queue.pop().machine, NodeId(7));
  EXPECT_TRUE(queue.empty());
}

TEST(FairQueue, a_group_does_not_inherit_the_spent_credit_of_another) {
  FairQueue queue(1u << 20);
  push(queue, 1, FairQueue::kTurnBytes - 200);
  EXPECT_EQ(group_of(queue.pop()), GroupId(1));
  for (const std::uint64_t group : {2, 3}) push(queue, group, 10);
  EXPECT_EQ(group_of(queue.pop()), GroupId(2));
}

TEST(FairQueue, the_longest_queue_loses_its_oldest_frames_and_keeps_its_order) {
  FairQueue queue(100'000);
  push(queue, 2, 1000);
  std::size_t dropped = 0;
  for (std::uint64_t number = 0; number < 1000; ++number) {
    dropped += push(queue, 1, 1000, number);
    ASSERT_LE(queue.bytes(), 100'000u);
  }
  EXPECT_EQ(group_of(queue.pop()), GroupId(2));
  for (std::uint64_t number = dropped; number < 1000; ++number) {
    ASSERT_EQ(queue.pop().machine, NodeId(number));
  }
  EXPECT_TRUE(queue.empty());
  EXPECT_EQ(queue.bytes(), 0u);
}

}  // namespace
}  // namespace synod::groups
