#include "store/node/group_commit.hpp"

#include <cstddef>
#include <vector>

#include <gtest/gtest.h>

#include <asio/io_context.hpp>

namespace store {
namespace {

TEST(GroupCommitTest, WaitsOnlyForAsManyWritesAsCameLately) {
  asio::io_context io;
  GroupCommit group(io.get_executor(), synod::Duration(1));
  int begun = 0;
  // Returns how many of the writes begin before the timer.
  const auto round_of = [&](int count) {
    begun = 0;
    for (int i = 0; i < count; ++i) group.add([&begun] { ++begun; }, 100);
    const int at_once = begun;
    io.restart();
    io.run();
    EXPECT_EQ(begun, count);
    for (int i = 0; i < count; ++i) group.on_ended();
    return at_once;
  };
  EXPECT_EQ(round_of(3), 1);
  EXPECT_EQ(round_of(3), 3);
  EXPECT_EQ(round_of(1), 0);
  EXPECT_EQ(round_of(1), 1);
}

TEST(GroupCommitTest, LetsHalfOfTheWritesGoAheadIfTheyAreLarge) {
  asio::io_context io;
  GroupCommit group(io.get_executor(), synod::Duration(1));
  // Of eight writes: how many have begun after each.
  const auto round_of = [&](std::size_t bytes) {
    int begun = 0;
    std::vector<int> counts;
    for (int i = 0; i < 8; ++i) {
      group.add([&begun] { ++begun; }, bytes);
      counts.push_back(begun);
    }
    io.restart();
    io.run();
    for (int i = 0; i < 8; ++i) group.on_ended();
    return counts;
  };
  round_of(100);
  EXPECT_EQ(round_of(32u << 10), (std::vector{0, 0, 0, 4, 4, 4, 4, 8}));
  EXPECT_EQ(round_of(100), (std::vector{0, 0, 0, 0, 0, 0, 0, 8}));
}

}  // namespace
}  // namespace store
