#include "store/node/group_commit.hpp"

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
    for (int i = 0; i < count; ++i) group.add([&begun] { ++begun; });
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

}  // namespace
}  // namespace store
