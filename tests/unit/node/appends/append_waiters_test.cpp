#include "node/appends/append_waiters.hpp"

#include <algorithm>
#include <iterator>
#include <map>

#include <gtest/gtest.h>

namespace synod {
namespace {

AppendWaiter waiter_for(EntryId id, std::uint32_t mark, std::uint64_t count = 1) {
  AppendWaiter waiter;
  for (; count > 0; --count, ++id.number) {
    AppendRequest request;
    request.entry = {.id = id, .kind = EntryKind::kState, .payload = Payload::copy_of("ab")};
    AppendRun next(std::move(request));
    if (waiter.size() > 0) {
      EXPECT_TRUE(waiter.try_to_join(next));
    } else {
      waiter = {std::move(next), 0};
    }
  }
  waiter.attempts = mark;
  waiter.state = AppendWaiter::State::kInReplica;
  return waiter;
}

TEST(AppendWaiters, FindsBothOfTwoWithOneId) {
  AppendWaiters waiters;
  const EntryId id{{RoundNum(1), 0}, 2};
  const WaiterSlot first = waiters.add(waiter_for(id, 10));
  const WaiterSlot second = waiters.add(waiter_for(id, 20));
  EXPECT_EQ(waiters.find(id), second);
  EXPECT_EQ(waiters[second].next, first);
  EXPECT_EQ(waiters.remove(first).attempts, 10u);
  EXPECT_EQ(waiters.find(id), second);
  EXPECT_EQ(waiters[second].next, kNoWaiter);
  EXPECT_EQ(waiters.remove(second).attempts, 20u);
  EXPECT_EQ(waiters.find(id), kNoWaiter);
  EXPECT_EQ(waiters.size(), 0u);
}

TEST(AppendWaiters, KnowsThatASlotWasGivenToAnother) {
  AppendWaiters waiters;
  const WaiterSlot slot = waiters.add(waiter_for({{RoundNum(1), 0}, 1}, 0));
  const WaiterHandle handle = waiters.handle(slot);
  EXPECT_TRUE(waiters.holds(handle));
  waiters.remove(slot);
  EXPECT_FALSE(waiters.holds(handle));
  ASSERT_EQ(waiters.add(waiter_for({{RoundNum(2), 0}, 2}, 0)), slot);
  EXPECT_FALSE(waiters.holds(handle));
}

// Against a plain map, with few ids so that there are chains.
TEST(AppendWaiters, AgreesWithAMapUnderChurn) {
  AppendWaiters waiters;
  std::multimap<EntryId, WaiterSlot> model;
  Prng prng(42);
  for (std::uint32_t step = 0; step < 20'000; ++step) {
    const EntryId id{{RoundNum(prng.below(40)), 0}, prng.below(20)};
    const auto known = model.find(id);
    if (known == model.end() || (model.size() < 600 && prng.chance(0.55))) {
      model.emplace(id, waiters.add(waiter_for(id, step)));
    } else {
      EXPECT_EQ(waiters.remove(known->second).id(), id);
      model.erase(known);
    }
    ASSERT_EQ(waiters.size(), model.size());
    const EntryId probe{{RoundNum(prng.below(40)), 0}, prng.below(20)};
    std::size_t chain = 0;
    for (WaiterSlot slot = waiters.find(probe); slot != kNoWaiter; slot = waiters[slot].next) {
      ASSERT_EQ(waiters[slot].id(), probe);
      ++chain;
    }
    ASSERT_EQ(chain, model.count(probe));
  }
}

// Each id is known with the marks of its waiters, however the runs are split.
TEST(AppendWaiters, KeepsEachAppendOfItsRuns) {
  AppendWaiters waiters;
  std::multimap<EntryId, std::uint32_t> marks;
  Prng prng(43);
  const auto draw_id = [&prng] {
    return EntryId{{RoundNum(1 + prng.below(3)), 0}, prng.below(60)};
  };
  for (std::uint32_t step = 0; step < 20'000; ++step) {
    const EntryId id = draw_id();
    if (marks.size() < 100 && prng.chance(0.5)) {
      const auto count = std::clamp<std::uint64_t>(waiters.unused_from(id), 1, 1 + prng.below(9));
      waiters.add(waiter_for(id, step, count));
      for (std::uint64_t i = 0; i < count; ++i)
        marks.emplace(EntryId{id.origin, id.number + i}, step);
    } else if (const WaiterSlot slot =
                   prng.chance(0.5) ? waiters.begin_at(id) : waiters.isolate(id);
               slot != kNoWaiter) {
      ASSERT_EQ(waiters[slot].id(), id);
      const std::size_t count = 1 + prng.below(waiters[slot].size());
      (void)waiters.drop_front(slot, count);
      for (std::size_t i = 0; i < count; ++i)
        marks.erase(std::prev(marks.upper_bound({id.origin, id.number + i})));
    }
    if (prng.chance(0.001)) waiters.split_up();
    ASSERT_EQ(waiters.size(), marks.size());
    ASSERT_EQ(waiters.payload_bytes(), 2 * marks.size());
    const EntryId probe = draw_id();
    WaiterSlot slot = waiters.find(probe);
    for (auto [first, known] = marks.equal_range(probe); known != first;
         slot = waiters[slot].next) {
      ASSERT_NE(slot, kNoWaiter);
      ASSERT_EQ(waiters[slot].attempts, (--known)->second);
    }
    ASSERT_EQ(slot, kNoWaiter);
  }
}

}  // namespace
}  // namespace synod
