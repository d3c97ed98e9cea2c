#include "protocol/shared/round_ring.hpp"

#include <map>

#include <gtest/gtest.h>
#include <synod/prng.hpp>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

template <class Value>
std::size_t count_values(const RoundRing<Value>& ring) {
  std::size_t count = 0;
  for (RoundNum round = ring.first(); round < ring.end(); round = round.next())
    count += ring.find(round) != nullptr;
  return count;
}

TEST(RoundRing, FindsOnlyWhatItWasGiven) {
  RoundRing<int> ring(r(5));
  EXPECT_EQ(ring.find(r(5)), nullptr);
  ring.put(r(7), 70);
  ASSERT_NE(ring.find(r(7)), nullptr);
  EXPECT_EQ(*ring.find(r(7)), 70);
  for (const std::uint64_t absent : {0, 4, 5, 6, 8, 7 + 16, 1000}) {
    EXPECT_EQ(ring.find(r(absent)), nullptr) << absent;
  }
  EXPECT_EQ(count_values(ring), 1u);
  EXPECT_EQ(ring.end(), r(8));
}

TEST(RoundRing, KeepsItsValuesWhenItGrows) {
  RoundRing<int> ring(r(13));
  for (std::uint64_t round = 13; round < 213; ++round) ring.put(r(round), static_cast<int>(round));
  for (std::uint64_t round = 13; round < 213; ++round) EXPECT_EQ(*ring.find(r(round)), round);
  EXPECT_EQ(count_values(ring), 200u);
}

TEST(RoundRing, DropsBelow) {
  RoundRing<int> ring;
  for (std::uint64_t round = 1; round <= 7; ++round) ring.put(r(round), 1);
  ring.drop_below(r(4));
  EXPECT_EQ(ring.first(), r(4));
  EXPECT_EQ(ring.end(), r(8));
  EXPECT_EQ(count_values(ring), 4u);
  EXPECT_EQ(ring.find(r(3)), nullptr);
  EXPECT_EQ(ring.find(r(8)), nullptr);
  ring.drop_below(r(100));
  EXPECT_EQ(count_values(ring), 0u);
  EXPECT_EQ(ring.end(), r(100));
}

TEST(RoundRing, AValueOfADroppedRoundDoesNotComeBack) {
  RoundRing<int> ring;
  ring.put(r(1), 9);
  ring.drop_below(r(2));
  ring.put(r(16), 1);
  ring.drop_below(r(3));
  ring.put(r(18), 1);
  EXPECT_EQ(ring.find(r(17)), nullptr);  // The same cell, sixteen rounds on.
}

TEST(RoundRing, AgreesWithAMap) {
  RoundRing<std::uint64_t> ring;
  std::map<std::uint64_t, std::uint64_t> model;
  Prng prng(7);
  std::uint64_t low = 1;
  for (int step = 0; step < 20'000; ++step) {
    const std::uint64_t round = low + prng.below(300);
    if (prng.below(8) == 0) {
      low += prng.below(20);
      ring.drop_below(r(low));
      model.erase(model.begin(), model.lower_bound(low));
    } else {
      model[round] = ring.put(r(round), prng.next());
    }
    const std::uint64_t asked = low + prng.below(300);
    const auto known = model.find(asked);
    const std::uint64_t* found = ring.find(r(asked));
    ASSERT_EQ(found != nullptr, known != model.end());
    if (found != nullptr) {
      ASSERT_EQ(*found, known->second);
    }
    ASSERT_EQ(count_values(ring), model.size());
  }
}

TEST(RoundRingDeath, RefusesARoundBelowIt) {
  RoundRing<int> ring(r(5));
  EXPECT_DEATH(ring.put(r(4), 1), "below the ring");
}

}  // namespace
}  // namespace synod::protocol::testing
