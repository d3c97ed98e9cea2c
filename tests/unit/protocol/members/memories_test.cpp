#include "protocol/members/memories.hpp"

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

constexpr Incarnation kAnotherMemory(333);

// What node 1 of {1, 2, 3} hears of the others.
class MemoriesTest : public ::testing::Test {
 protected:
  MemoriesTest() {
    electorates_.found(genesis_of({1, 2, 3}));
    electorates_.extend(r(10), nullptr);
    memories_.count(r(1), true);
    EXPECT_EQ(memories_.further_losses(), -1) << "no other node was heard yet";
    for (const std::uint64_t id : {2, 3}) peers_.hear(n(id), memory_of(id), ReadQuery{});
    memories_.count(r(1), true);
  }

  void admit(std::uint64_t id, Incarnation memory, std::uint64_t from) {
    ASSERT_TRUE(electorates_.readmit({n(id), memory_of(id), memory}, r(from - 1)));
    peers_.admitted(n(id));
    electorates_.extend(r(from + 10), nullptr);
  }

  Parts parts_;
  Electorates electorates_;
  Peers peers_{parts_.shared, electorates_};
  Memories memories_{parts_.shared, electorates_, peers_};
};

TEST_F(MemoriesTest, AMemoryIsLostOnceItsNodeSpeaksWithAnotherOne) {
  EXPECT_EQ(memories_.further_losses(), 1);
  peers_.hear(n(2), memory_of(2), ReadQuery{});
  memories_.count(r(1), true);
  EXPECT_EQ(memories_.further_losses(), 1);
  peers_.hear(n(2), kAnotherMemory, ReadQuery{});
  memories_.count(r(1), true);
  EXPECT_EQ(memories_.further_losses(), 0);
  peers_.hear(n(2), memory_of(2), ReadQuery{});
  memories_.count(r(1), true);
  EXPECT_EQ(memories_.further_losses(), 1) << "it runs with the right directory again";
}

TEST_F(MemoriesTest, AStrangerIsNoMemberWhoseMemoryIsLost) {
  peers_.hear(n(9), kAnotherMemory, ReadQuery{});
  memories_.count(r(1), true);
  EXPECT_EQ(memories_.further_losses(), 1);
}

// The rounds before an admission binds still need the memory that it replaces.
TEST_F(MemoriesTest, AnAdmissionHelpsOnlyOnceItBinds) {
  peers_.hear(n(2), kAnotherMemory, ReadQuery{});
  admit(2, kAnotherMemory, 20);
  peers_.hear(n(2), kAnotherMemory, ReadQuery{});
  memories_.count(r(1), true);
  EXPECT_EQ(memories_.further_losses(), 0);
  memories_.count(r(20), true);
  EXPECT_EQ(memories_.further_losses(), 1);
}

// An operator trusted the number, although one machine had burnt, and replaced one disk too many.
TEST_F(MemoriesTest, ASilentVoterCountsAsLost) {
  const Duration idle = parts_.shared.options.idle_interval;
  memories_.look_for_silent();
  for (int i = 1; i < 5; ++i) {
    parts_.pass(idle);
    peers_.hear(n(2), memory_of(2), ReadQuery{});
    memories_.look_for_silent();
  }
  EXPECT_TRUE(peers_.has_heard(n(2), parts_.shared.now));
  EXPECT_FALSE(peers_.has_heard(n(3), parts_.shared.now));
  memories_.count(r(1), true);
  EXPECT_EQ(memories_.further_losses(), 1);
  parts_.pass(idle);
  memories_.look_for_silent();
  memories_.count(r(1), true);
  EXPECT_EQ(memories_.further_losses(), 0);
  EXPECT_EQ(memories_.silent(), std::set{n(3)});
  peers_.hear(n(3), memory_of(3), ReadQuery{});
  parts_.pass(idle);
  memories_.look_for_silent();
  memories_.count(r(1), true);
  EXPECT_EQ(memories_.further_losses(), 1);
  const std::vector<SilenceChanged> news = memories_.take_news();
  ASSERT_EQ(news.size(), 2u);
  EXPECT_TRUE(news[0].is_silent);
  EXPECT_FALSE(news[1].is_silent);
}

TEST_F(MemoriesTest, ANodeIsHeardOnlyWithTheMemoryThatCounts) {
  const Electorate& electorate = *electorates_.at(r(1));
  parts_.pass(kMoment);
  const Timestamp since = parts_.shared.now;
  EXPECT_EQ(peers_.heard_since(since, electorate), 0b001u) << "itself";
  peers_.hear(n(2), memory_of(2), ReadQuery{});
  peers_.hear(n(3), kAnotherMemory, ReadQuery{});
  EXPECT_EQ(peers_.heard_since(since, electorate), 0b011u);
  EXPECT_EQ(peers_.heard_since(since.after(kMoment), electorate), 0b001u) << "too long ago";
}

TEST_F(MemoriesTest, AClusterHasStoppedOnlyAfterAWhileWithoutDoubt) {
  const Duration wait = parts_.shared.options.idle_interval * 4;
  const auto has_stopped = [&](std::uint64_t next, bool in_doubt) {
    return memories_.has_stopped(r(next), in_doubt, parts_.shared.now);
  };
  peers_.hear(n(2), kAnotherMemory, ReadQuery{});
  peers_.hear(n(3), kAnotherMemory, ReadQuery{});
  memories_.count(r(1), true);
  EXPECT_LT(memories_.further_losses(), 0);
  EXPECT_FALSE(memories_.can_choose());
  EXPECT_FALSE(has_stopped(1, false));
  const Timestamp long_ago = parts_.shared.now;
  parts_.pass(wait);
  EXPECT_FALSE(memories_.has_stopped(r(1), false, long_ago)) << "no node answers this one";
  EXPECT_TRUE(has_stopped(1, false));
  EXPECT_FALSE(has_stopped(2, false)) << "a round was settled";
  parts_.pass(wait / 2);
  EXPECT_FALSE(has_stopped(2, true)) << "a leader seems alive";
  parts_.pass(wait / 2);
  EXPECT_FALSE(has_stopped(2, false)) << "the wait begins anew after a doubt";
  parts_.pass(wait);
  EXPECT_TRUE(has_stopped(2, false));
}

}  // namespace
}  // namespace synod::protocol::testing
