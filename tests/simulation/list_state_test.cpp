#include <gtest/gtest.h>

#include <synod/simulation/detail/whole_state.hpp>

#include <synod/simulation/list_state.hpp>

namespace synod::simulation {
namespace {

Entry told(const std::string& text) {
  Entry entry;
  entry.id = {{}, 1};
  entry.kind = EntryKind::kState;
  entry.payload = Payload::copy_of(text);
  return entry;
}

Cluster of(std::initializer_list<std::uint64_t> ids) {
  Cluster cluster;
  for (const std::uint64_t id : ids) cluster.members.push_back(Member{.id = NodeId(id)});
  return cluster;
}

TEST(ListStateTest, CommandsChangeMembersAndWindow) {
  ListState state(4);
  EXPECT_EQ(state.cluster(), nullptr);
  (void)state.apply(RoundNum(1), told(ListState::command(of({1, 2, 5}))));
  ASSERT_NE(state.cluster(), nullptr);
  EXPECT_EQ(*state.cluster(), of({1, 2, 5}));
  EXPECT_EQ(state.concurrency(), 4u);
  (void)state.apply(RoundNum(2), told(ListState::command(8)));
  EXPECT_EQ(state.concurrency(), 8u);
}

TEST(ListStateTest, TheOutcomeShowsWhoseItIs) {
  ListState state(4);
  (void)state.apply(RoundNum(1), told("a"));
  (void)state.apply(RoundNum(2), told("b"));
  Bytes outcome;
  ASSERT_TRUE(state.save_outcome(outcome));
  EXPECT_EQ(Payload::copy_of(outcome).text(), "b");
}

TEST(ListStateTest, WeightsAndPolicyAreRead) {
  Cluster cluster = of({1, 2, 3});
  cluster.members[1].weight = 3;
  cluster.policy = {4, 2};
  EXPECT_EQ(ListState::command(cluster), "members 1 2*3 3 quorums 4/2");
  ListState state(1);
  (void)state.apply(RoundNum(1), told(ListState::command(cluster)));
  EXPECT_EQ(*state.cluster(), cluster);
}

TEST(ListStateTest, WhatIsNoSoundCommandIsAnItem) {
  for (const char* const text :
       {"members", "members x", "members 1 1", "members 1 quorums 0/9", "members 1*0", "window",
        "window 0", "window 99999999999999999999", "members 1 2 quorums 1/1", "e17", ""}) {
    ListState state(3);
    (void)state.apply(RoundNum(1), told(text));
    EXPECT_EQ(state.cluster(), nullptr) << text;
    EXPECT_EQ(state.concurrency(), 3u) << text;
    EXPECT_EQ(state.items().size(), 1u);
  }
}

TEST(ListStateTest, ASnapshotCarriesMembersAndWindow) {
  ListState state(2);
  (void)state.apply(RoundNum(1), told(ListState::command(of({4, 5}))));
  (void)state.apply(RoundNum(2), told(ListState::command(8)));
  Bytes bytes;
  ASSERT_TRUE(save_whole(state, bytes));
  ListState copy(2);
  ASSERT_TRUE(load_whole(copy, bytes));
  EXPECT_EQ(copy.items(), state.items());
  EXPECT_EQ(copy.concurrency(), 8u);
  EXPECT_EQ(*copy.cluster(), of({4, 5}));
  bytes.clear();
  ASSERT_TRUE(state.save(bytes));
  copy.drop();
  EXPECT_FALSE(copy.load(bytes)) << "the pieces are missing";
}

}  // namespace
}  // namespace synod::simulation
