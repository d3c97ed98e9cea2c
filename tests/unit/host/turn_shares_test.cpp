#include "host/shared/turn_shares.hpp"

#include <algorithm>
#include <cstddef>
#include <vector>

#include <gtest/gtest.h>

namespace synod {
namespace {

using Sizes = std::vector<std::size_t>;

// The appends of each turn, if they arrive in runs of `run_size`.
Sizes turns_of(std::size_t appends, std::size_t run_size,
               std::size_t share = TurnShares::kInMemory) {
  TurnShares shares(appends, share);
  Sizes turns{0};
  for (std::size_t left = appends; left > 0;) {
    const std::size_t count = std::min({left, run_size, shares.room()});
    left -= count;
    turns.back() += count;
    if (shares.take(count) && left > 0) turns.push_back(0);
  }
  return turns;
}

TEST(TurnShares, GivesASmallRestToTheLastTurn) {
  for (const std::size_t run_size : Sizes{1, 100, 1024}) {
    EXPECT_EQ(turns_of(1, run_size), (Sizes{1}));
    EXPECT_EQ(turns_of(260, run_size), (Sizes{260}));
    EXPECT_EQ(turns_of(384, run_size), (Sizes{384}));
    EXPECT_EQ(turns_of(385, run_size), (Sizes{256, 129}));
    EXPECT_EQ(turns_of(512, run_size), (Sizes{256, 256}));
    EXPECT_EQ(turns_of(1030, run_size), (Sizes{256, 256, 256, 262}));
  }
}

TEST(TurnShares, TakesMoreInEachTurnOnADisk) {
  EXPECT_EQ(turns_of(768, 100, TurnShares::kOnDisk), (Sizes{768}));
  EXPECT_EQ(turns_of(769, 100, TurnShares::kOnDisk), (Sizes{512, 257}));
}

}  // namespace
}  // namespace synod
