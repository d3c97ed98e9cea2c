#include "protocol/members/cluster_search.hpp"

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

// Node 1 with an empty disk and the list 1, 2, 3.
class ClusterSearchTest : public ::testing::Test {
 protected:
  void answer(std::uint64_t id, const GenesisMap& map, bool lives = true, bool reaches = false) {
    const ClusterId cluster = identity_of(ClusterId::of("test"), map);
    search_.heard(
        {n(id), memory_of(id), cluster, true},
        {.answer_wanted = false,
         .reaches = reaches ? std::optional(parts_.shared.options.incarnation) : std::nullopt,
         .lives = lives,
         .map = map});
  }
  static GenesisMap another_founding() {
    GenesisMap map = genesis_of({1, 2, 3});
    for (GenesisMember& each : map.members) each.incarnation = Incarnation(7);
    return map;
  }

  const GenesisMap map_ = genesis_of({1, 2, 3});
  Parts parts_;
  ClusterSearch search_{parts_.shared};
};

TEST_F(ClusterSearchTest, HalfOfTheListIsNotEnough) {
  answer(2, map_);
  EXPECT_EQ(search_.found(), nullptr);
  EXPECT_NE(search_.detail(false).find("node 2 belongs to cluster"), std::string::npos);
  answer(3, map_);
  ASSERT_NE(search_.found(), nullptr);
  EXPECT_EQ(*search_.found(), map_);
}

TEST_F(ClusterSearchTest, ItsOwnPlaceIsOfTheClusterThatReachesItThere) {
  answer(2, map_, true, true);
  EXPECT_NE(search_.found(), nullptr);
}

TEST_F(ClusterSearchTest, AHeavyAcceptorIsNotItsOwnQuorum) {
  parts_.shared.options.found_by_quorum = true;
  parts_.shared.options.founders.members.front().weight = 3;
  answer(4, map_, true, true);
  EXPECT_EQ(search_.found(), nullptr);
}

// The answer was meant for the memory that had this id before.
TEST_F(ClusterSearchTest, WhatWasSaidToAnotherMemoryProvesNothing) {
  search_.heard({n(2), memory_of(2), identity_of(ClusterId::of("test"), map_), true},
                {.answer_wanted = false, .reaches = Incarnation(9), .lives = true, .map = map_});
  EXPECT_EQ(search_.found(), nullptr);
}

TEST_F(ClusterSearchTest, AClusterThatDoesNotLiveIsNotJoined) {
  answer(2, map_, false, true);
  answer(3, map_, false, true);
  EXPECT_EQ(search_.found(), nullptr);
}

TEST_F(ClusterSearchTest, BetweenTwoClustersItWaits) {
  answer(2, map_, true, true);
  answer(3, another_founding(), true, true);
  EXPECT_EQ(search_.found(), nullptr);
}

TEST_F(ClusterSearchTest, WhoIsNotInTheListDoesNotCount) {
  answer(4, map_, true, true);
  answer(5, map_, true, true);
  EXPECT_EQ(search_.found(), nullptr);
}

// The cluster is {1, 4, 5} by now, and the node was started with the founders and the present
// members.
TEST_F(ClusterSearchTest, PeersAreInTheListToo) {
  parts_.shared.options.peers = {n(4), n(5)};
  ClusterSearch search(parts_.shared);
  const ClusterId cluster = identity_of(ClusterId::of("test"), map_);
  for (const std::uint64_t id : {4u, 5u}) {
    EXPECT_EQ(search.found(), nullptr);
    search.heard({n(id), memory_of(id), cluster, true},
                 {.answer_wanted = false,
                  .reaches = parts_.shared.options.incarnation,
                  .lives = true,
                  .map = map_});
  }
  EXPECT_NE(search.found(), nullptr);
}

TEST_F(ClusterSearchTest, WhatWasSaidLongAgoIsForgotten) {
  answer(2, map_);
  parts_.pass(std::chrono::minutes(1));
  answer(3, map_);
  EXPECT_EQ(search_.found(), nullptr);
}

TEST_F(ClusterSearchTest, ToldWhichItJoinsThatOneAtOnceAndNoOther) {
  parts_.shared.options.cluster_id = identity_of(ClusterId::of("test"), map_);
  answer(2, another_founding(), true, true);
  answer(3, another_founding(), true, true);
  EXPECT_EQ(search_.found(), nullptr);
  answer(9, map_, false);
  EXPECT_NE(search_.found(), nullptr);
}

}  // namespace
}  // namespace synod::protocol::testing
