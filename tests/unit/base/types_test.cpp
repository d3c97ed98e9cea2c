#include <gtest/gtest.h>

#include <synod/types.hpp>

namespace synod {
namespace {

TEST(Types, NumbersSaturate) {
  EXPECT_EQ(RoundNum::max().next(), RoundNum::max());
  EXPECT_EQ(RoundNum(5).plus(RoundNum::max().value()), RoundNum::max());
  EXPECT_EQ(RoundNum(0).previous(), RoundNum(0));
  EXPECT_EQ(RoundNum(5).above(RoundNum(3)), 2u);
  EXPECT_EQ(RoundNum(3).above(RoundNum(5)), 0u);
  EXPECT_EQ(Timestamp(5).after(Duration::max()), Timestamp::max());
  // Soon after the clock's start, "a while ago" is negative. An overflow would be a compile error.
  static_assert(Timestamp(5).after(Duration(-8)).after(Duration(1)) == Timestamp(-2));
}

TEST(Types, CoordinationNumbersAreOrderedByCounterThenProposerThenIncarnation) {
  const CoordNum low = {1, NodeId(9), Incarnation(9)};
  const CoordNum middle = {2, NodeId(1), Incarnation(9)};
  const CoordNum high = {2, NodeId(2), Incarnation(1)};
  EXPECT_LT(low, middle);
  EXPECT_LT(middle, high);
  EXPECT_LT(high, (CoordNum{2, NodeId(2), Incarnation(2)}));
  EXPECT_LT(CoordNum(), low);
}

TEST(Types, NumbersHaveATextOfTheirOwn) {
  EXPECT_EQ(to_string(RoundNum(7)), "7");
  EXPECT_EQ(to_string(NodeId(3)), "3");
  EXPECT_EQ(to_string(Incarnation(0xab)), "00000000000000ab");
  EXPECT_EQ(to_string(CoordNum{4, NodeId(2), Incarnation(1)}), "4.2");
}

TEST(Types, IdsNameTheirOriginFirst) {
  EXPECT_EQ(to_string(EntryId{{RoundNum(12), 0}, 5}), "12.5");
  EXPECT_LT((EntryId{{RoundNum(2), 0}, 9}), (EntryId{{RoundNum(12), 0}, 5}));
  EXPECT_TRUE(EntryId{}.is_nil());
  EXPECT_FALSE((EntryId{{}, 1}).is_nil());
}

TEST(Types, AClustersIdFollowsFromItsName) {
  EXPECT_EQ(ClusterId::of("calc"), ClusterId::of("calc"));
  EXPECT_NE(ClusterId::of("calc"), ClusterId::of("calk"));
  EXPECT_NE(ClusterId::of(""), ClusterId());
  // The same on every machine and in every version: stored in journals.
  EXPECT_EQ(ClusterId::of("example"), ClusterId(0x202df6aae5a9cc1a));
}

TEST(ClusterId, IsReadAsItIsWritten) {
  ClusterId cluster;
  ASSERT_TRUE(parse_cluster_id(to_string(ClusterId(0xabc)), cluster));
  EXPECT_EQ(cluster, ClusterId(0xabc));
  for (const char* wrong :
       {"", "abc", "0000000000000000", "0000000000000ab!", "00000000000000abc"}) {
    EXPECT_FALSE(parse_cluster_id(wrong, cluster)) << wrong;
  }
}

}  // namespace
}  // namespace synod
