// Groups whose founders are down (catalog_foundings.cpp).
#include "unit/groups/machine/fleet.hpp"

namespace synod::groups::test {
namespace {

using RefoundingTest = FleetTest;

TEST_F(RefoundingTest, a_majority_of_the_copies_begins_and_the_last_one_follows) {
  found(3);
  at(3).crash();
  populate(1, 2, copies(3));
  EXPECT_EQ(members(1), Ids({1, 2}));
  EXPECT_EQ(lack(),
            "group 1 has 2 of its 3 copies. It finds no other machine that answers, has room and "
            "lacks a copy");
  start(3);
  ASSERT_TRUE(becomes([this] { return members(1).size() + members(2).size() == 6; }));
  ASSERT_TRUE(calms_down());
  EXPECT_EQ(lack(), "");
  at(2).crash();
  EXPECT_EQ(add(1), 2u);
}

TEST_F(RefoundingTest, a_group_waits_to_grow_onto_the_machine_that_its_plan_names) {
  found(4);
  at(3).crash();
  populate(1, 1, on({1, 2, 3}));
  run(seconds(20));
  EXPECT_EQ(members(1), Ids({1, 2}));
  start(3);
  EXPECT_TRUE(becomes([this] { return members(1) == Ids({1, 2, 3}); }));
}

TEST_F(RefoundingTest, a_minority_of_the_copies_does_not_begin) {
  found(5);
  for (const std::uint64_t id : {4u, 5u}) at(id).crash();
  ASSERT_EQ(create(1, 1, on({1, 4, 5})), ok());
  EXPECT_THAT(open(1, 1), is_error(StatusCode::kDeadlineExceeded, "a majority of its members"));
  start(5);
  EXPECT_EQ(add(1), 1u);
}

TEST_F(RefoundingTest, a_group_that_cannot_move_begins_only_with_all_its_copies) {
  found(4);
  at(4).crash();
  ASSERT_EQ(create(1, 1, on({1, 2, 4}, "fixed")), ok());
  EXPECT_THAT(open(1, 1), is_error(StatusCode::kDeadlineExceeded, "if it cannot move"));
  EXPECT_TRUE(record(1).annex.needs_all);
  ASSERT_EQ(change_machines(MemberChange().remove(NodeId(4))), ok());
  EXPECT_EQ(add(1), 1u);
  EXPECT_EQ(members(1), Ids({1, 2, 3}));
}

// Machine 2 is struck `steps` after the creation, so before, during or after the founding. It may
// hold a complete founding that the catalog never hears of. Returns the attempt that counts.
std::uint32_t strike_a_founding(std::uint64_t seed, int steps) {
  SCOPED_TRACE("seed " + std::to_string(seed));
  Fleet fleet(seed);
  fleet.found(4);
  fleet.at(1).machine().create({GroupId(1)}, on({2, 3, 4}), [](const auto& /*status*/) {});
  for (int step = 0; step < steps; ++step) fleet.site.scheduler.run_one();
  seed % 2 == 0 ? fleet.cut_off(2) : fleet.at(2).crash();
  if (seed % 4 == 1) fleet.at(2).lose(JournalOf::kGroups);
  EXPECT_TRUE(fleet.becomes([&] {
    const GroupRecord* const record = fleet.catalog().find(GroupId(1));
    return record != nullptr && record->identity != ClusterId();
  }));
  EXPECT_EQ(fleet.open(3, 1), absl::OkStatus());
  const auto added = fleet.await<absl::StatusOr<AppendReceipt>>(
      [&](auto reply) { Fleet::begin_add(*fleet.at(3).node(GroupId(1)), reply); });
  EXPECT_EQ(added.status(), absl::OkStatus());

  seed % 2 == 0 ? fleet.cut_off(2, false) : fleet.start(2);
  EXPECT_TRUE(fleet.becomes([&] { return fleet.lack().empty(); }));
  fleet.at(3).crash();
  EXPECT_EQ(fleet.add(1), 2u);
  return fleet.record(1).annex.attempt;
}

TEST(RefoundingUnderFaults, a_founder_that_vanishes_at_any_moment_strands_and_splits_nothing) {
  std::set<std::uint32_t> attempts;
  for (int seed = 0; seed < 40; ++seed) {
    attempts.insert(strike_a_founding(static_cast<std::uint64_t>(seed), 8 * seed));
  }
  EXPECT_THAT(attempts, ::testing::ElementsAre(0u, 1u));
}

}  // namespace
}  // namespace synod::groups::test
