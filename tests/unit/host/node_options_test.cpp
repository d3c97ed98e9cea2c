#include "host/node_options.hpp"

#include <gtest/gtest.h>

#include "protocol/values/advice.hpp"

namespace synod {
namespace {

TEST(DerivedOptions, WhatGoesWithRestFollowsItInAGroupOrNot) {
  ReplicaOptions options;
  for (const bool is_group : {false, true}) {
    for (const bool rests : {true, false}) {
      options.is_one_of_many = is_group;
      options.rests = rests;
      derive_options(options);
      EXPECT_EQ(options.commits_may_wait, rests);
      EXPECT_EQ(options.repeats_slow_down, rests);
      EXPECT_EQ(options.window_grows, rests);
      EXPECT_EQ(options.has_picked_founder, rests);
      EXPECT_EQ(options.frees_idle_buffers, rests);
      EXPECT_EQ(options.shares_journal, rests);
    }
  }
}

TEST(DerivedOptions, TheCatalogDiffersFromAClusterOnlyInWritingAfterARecovery) {
  for (const bool is_catalog : {false, true}) {
    ReplicaOptions options;
    options.rests = true;
    options.is_catalog = is_catalog;
    derive_options(options);
    EXPECT_EQ(options.writes_while_regrowing, is_catalog);
    EXPECT_TRUE(options.raises_format);
    EXPECT_FALSE(options.has_current_peers);
    EXPECT_EQ(options.advice, nullptr);
  }
}

TEST(DerivedOptions, AGroupReliesOnItsHost) {
  ReplicaOptions options;
  options.is_one_of_many = true;
  derive_options(options);
  EXPECT_TRUE(options.writes_while_regrowing);
  EXPECT_FALSE(options.raises_format);
  EXPECT_TRUE(options.has_current_peers);
  ASSERT_NE(options.advice, nullptr);
  EXPECT_TRUE(options.advice->other_history.contains("synod groups move"));
  EXPECT_TRUE(options.advice->lost_quorum.contains("synod groups recover"));
}

}  // namespace
}  // namespace synod
