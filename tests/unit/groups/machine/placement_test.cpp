// Moves, leaders and drains (ADR 67).
#include <synod/fields.hpp>

#include "unit/groups/machine/fleet.hpp"

namespace synod::groups::test {
namespace {

using PlacementTest = FleetTest;
using ::testing::Each;

// --- Moves ---------------------------------------------------------------------------------------

TEST_F(PlacementTest, a_group_moves_to_other_machines_altogether_and_back) {
  found(5);
  populate(1, 1, on({2, 3}));
  std::uint64_t sum = 1;
  for (const auto& [from, to] : {std::pair(2, 4), {3, 5}, {4, 3}, {5, 2}}) {
    ASSERT_EQ(move(1, from, to), ok());
    EXPECT_EQ(move(1, from, to), ok());
    EXPECT_EQ(add(1), ++sum);
    ASSERT_TRUE(calms_down());
    EXPECT_THAT(open(from, 1), is_error(StatusCode::kFailedPrecondition, "does not run on"));
  }
  EXPECT_EQ(members(1), Ids({2, 3}));
}

TEST_F(PlacementTest, a_wrong_move_is_refused_with_its_cause) {
  found(4);
  populate(1, 1, on({1, 2}));
  populate(2, 2, on({1, 2}, "fixed"));
  const auto is_refused = std::bind_front(is_error, StatusCode::kFailedPrecondition);
  EXPECT_THAT(move(2, 1, 3), is_refused("lacks a synod::Membership"));
  EXPECT_THAT(move(1, 1, 2), is_refused("machine 2 has a copy"));
  EXPECT_THAT(move(1, 3, 4), is_refused("machine 3 has no copy"));
  EXPECT_THAT(move(1, 1, 9), is_error(StatusCode::kInvalidArgument, "node 9"));
  EXPECT_THAT(move(3, 1, 3), is_error(StatusCode::kNotFound, "never created"));
  ASSERT_TRUE(drain(4).ok());
  EXPECT_THAT(move(1, 1, 4), is_refused("machine 4 is drained"));
  EXPECT_THAT(move(1, 1, 3, Duration::zero()), is_error(StatusCode::kDeadlineExceeded, "goes on"));
  EXPECT_THAT(move(1, 2, 3), is_refused("wait for that"));
}

TEST_F(PlacementTest, a_move_is_given_up_if_its_target_is_dead_or_cannot_run_the_group) {
  found(5);
  populate(1, 1, on({1, 2, 3}));
  at(4).crash();
  EXPECT_THAT(move(1, 3, 4), is_error(StatusCode::kAborted, "given up"));
  troubles[5] = absl::InvalidArgumentError("no such kind");
  EXPECT_THAT(move(1, 3, 5), is_error(StatusCode::kAborted, "given up"));
  ASSERT_TRUE(calms_down());
  EXPECT_EQ(members(1), Ids({1, 2, 3}));
  EXPECT_EQ(add(1), 2u);
}

TEST_F(PlacementTest, a_group_returns_to_a_machine_that_has_not_heard_that_it_had_left) {
  found(4);
  populate(1, 1, on({1, 2, 3}));
  cut_off(3);
  ASSERT_EQ(move(1, 3, 4), ok());
  ASSERT_EQ(add(1), 2u);
  ASSERT_THAT(move(1, 4, 3, Duration::zero()), is_error(StatusCode::kDeadlineExceeded, "goes on"));
  cut_off(3, false);
  ASSERT_TRUE(calms_down());
  EXPECT_EQ(members(1), Ids({1, 2, 3}));
  at(2).crash();
  EXPECT_EQ(add(1), 3u);
}

TEST_F(PlacementTest, a_change_of_members_by_hand_is_undone) {
  found(3);
  populate(1, 1, copies(3));
  ASSERT_TRUE(calms_down());
  AppendRequest request;
  request.entry.kind = EntryKind::kComponent;
  request.entry.tag = Membership::kTag;
  Bytes bytes{std::byte{1}, std::byte{9}};  // The version and the author.
  ByteWriter out(bytes);
  encode(Roster{{{{NodeId(1)}, {NodeId(2)}}, {}}}, out);
  request.entry.payload = Payload::of(std::move(bytes));
  at(1).node(GroupId(1))->runner().append(std::move(request));
  ASSERT_TRUE(calms_down());
  const Component* const state = at(3).node(GroupId(1))->state().component(Membership::kTag);
  EXPECT_EQ(static_cast<const Membership*>(state)->version(), 2u);
}

// Machine 1 has no copy, and gives the command.
void strike_a_move(std::uint64_t seed, const Ids& first_members) {
  SCOPED_TRACE("seed " + std::to_string(seed));
  Fleet fleet(seed);
  fleet.found(5);
  for (std::uint64_t id = 1; id <= 5; ++id)
    fleet.at(id).disk(JournalOf::kGroups).faults().delay_max = milliseconds(5);
  fleet.populate(1, 1, on(first_members));
  const Timestamp began = fleet.site.scheduler.now();
  ASSERT_EQ(fleet.move(1, 2, 5), absl::OkStatus());
  const auto takes = static_cast<std::uint64_t>(fleet.site.scheduler.now().since(began).count());
  ASSERT_TRUE(fleet.calms_down());

  fleet.at(1).machine().move(GroupId(1), NodeId(5), NodeId(2), seconds(1), [](const auto&) {});
  fleet.run(Duration(fleet.site.prng.below(takes * 5 / 4)));
  const bool strikes_all = seed % 3 == 0;
  const std::uint64_t victim = 1 + seed % 5;
  const auto is_struck = [&](std::uint64_t id) { return strikes_all || id == victim; };
  for (std::uint64_t id = 1; id <= 5; ++id) {
    if (is_struck(id)) fleet.at(id).crash();
  }
  fleet.run(seconds(seed % 2 == 0 ? 1 : 8));  // The second is beyond the patience.
  for (std::uint64_t id = 1; id <= 5; ++id) {
    if (is_struck(id)) fleet.start(id);
  }
  fleet.run(seconds(3));
  ASSERT_TRUE(fleet.calms_down());
  EXPECT_EQ(fleet.members(1).size(), first_members.size());
  EXPECT_EQ(fleet.add(1), 2u);
}

TEST(PlacementUnderCrashes, a_move_loses_nothing_and_ends) {
  for (std::uint64_t seed = 1; seed <= 30; ++seed) strike_a_move(seed, {2, 3, 4});
}

TEST(PlacementUnderCrashes, a_move_of_the_only_copy_loses_nothing_and_ends) {
  for (std::uint64_t seed = 31; seed <= 60; ++seed) strike_a_move(seed, {2});
}

// --- Machines that come and go -------------------------------------------------------------------

TEST_F(PlacementTest, a_new_machine_takes_its_share_a_few_at_a_time_while_clients_work) {
  site.placement.moves_max = 3;
  found(3);
  populate(1, 24, copies(3));
  EXPECT_THAT(loads(&Load::leads), Each(8u));
  join(4);
  std::uint64_t rounds = 0;
  std::size_t most = 0;
  while (loads(&Load::copies) != Ids(4, 18) && rounds < 200) {
    ++rounds;
    most = std::max(most, catalog().moving().size());
    ASSERT_EQ(add(1 + rounds % 24), 2 + (rounds - 1) / 24);
    run(milliseconds(50));
  }
  EXPECT_EQ(most, 3u);
  ASSERT_TRUE(calms_down());
  EXPECT_EQ(loads(&Load::copies), Ids(4, 18));
  for (std::uint64_t id = 1; id <= 4; ++id) EXPECT_EQ(leads(id), 6u);
  std::uint32_t moves = 0;
  for (const auto& [group, each] : catalog().groups()) moves += each.moves;
  EXPECT_EQ(moves, 18u);
}

TEST_F(PlacementTest, new_groups_avoid_a_dead_machine_and_reach_it_after_its_return) {
  found(4);
  at(4).crash();
  run(seconds(4));
  populate(1, 8, copies(3));
  populate(9, 12, on({1, 2, 3}));
  start(4);
  ASSERT_TRUE(becomes([this] { return loads(&Load::copies).size() == 4; }));
  ASSERT_TRUE(calms_down());
  EXPECT_EQ(loads(&Load::copies).back(), 8u);
  for (std::uint64_t group = 9; group <= 12; ++group) EXPECT_EQ(members(group), Ids({1, 2, 3}));
}

TEST_F(PlacementTest, a_dead_machine_keeps_its_copies_until_it_is_removed) {
  found(4);
  populate(1, 8, copies(3));
  populate(9, 9, on({2, 3, 4}));
  ASSERT_TRUE(calms_down());
  const Ids before = loads(&Load::copies);
  at(4).crash();
  run(seconds(20));
  EXPECT_EQ(loads(&Load::copies), before);
  ASSERT_EQ(change_machines(MemberChange().remove(NodeId(4))), ok());
  ASSERT_TRUE(calms_down());
  EXPECT_EQ(loads(&Load::copies), Ids(3, 9));
  at(3).crash();
  for (std::uint64_t group = 1; group <= 9; ++group) EXPECT_EQ(add(group), 2u);
}

// --- Leaders -------------------------------------------------------------------------------------

TEST_F(PlacementTest, leads_return_to_a_machine_after_its_restart) {
  found(3);
  populate(1, 9, copies(3));
  ASSERT_TRUE(calms_down());
  at(3).crash();
  for (std::uint64_t group = 1; group <= 9; ++group) ASSERT_EQ(add(group), 2u);
  run(seconds(8));
  ASSERT_TRUE(calms_down());
  EXPECT_EQ(leads(1) + leads(2), 9u);
  start(3);
  ASSERT_TRUE(becomes([this] { return leads(3) == 3; }, seconds(3)));
  ASSERT_TRUE(calms_down());
}

TEST_F(PlacementTest, a_member_that_keeps_losing_the_lead_asks_for_it_ever_more_rarely) {
  found(3);
  populate(1, 1, copies(3));
  ASSERT_TRUE(calms_down());
  ASSERT_EQ(record(1).leader, NodeId(1));
  int contests = 0;
  for (int tenth = 0; tenth < 600; ++tenth) {
    run(milliseconds(100));
    if (leads(1) == 0) continue;
    ++contests;
    at(2).node(GroupId(1))->runner().transfer_leadership(NodeId(2));
  }
  EXPECT_THAT(contests, ::testing::AllOf(::testing::Ge(3), ::testing::Le(8)));
}

// --- Draining ------------------------------------------------------------------------------------

TEST_F(PlacementTest, a_drain_empties_a_machine_and_can_be_undone) {
  found(4);
  populate(1, 8, copies(3));
  populate(9, 9, on({2, 3}));
  EXPECT_THAT(drain(2, Duration::zero()).status(),
              is_error(StatusCode::kDeadlineExceeded, "7 copies"));
  EXPECT_EQ(drain(2).value().copies, 0u);
  EXPECT_FALSE(catalog().loads().contains(NodeId(2)));
  populate(10, 10, copies(2));
  ASSERT_TRUE(calms_down());
  EXPECT_TRUE(at(2).stored().empty());
  EXPECT_TRUE(status(3).placement.machines.at(1).is_draining);
  ASSERT_EQ(await([this](auto reply) { at(3).machine().undrain(NodeId(2), reply); }), ok());
  ASSERT_TRUE(calms_down());
  EXPECT_EQ(loads(&Load::copies), Ids(4, 7));
  for (std::uint64_t group = 1; group <= 10; ++group) EXPECT_EQ(add(group), 2u);
}

TEST_F(PlacementTest, a_drain_without_a_spare_machine_moves_the_leads_and_says_what_stays) {
  site.placement.spreads_leaders = false;
  found(3);
  populate(1, 1, on({1, 2, 3}, "fixed"));
  populate(2, 6, copies(3));
  for (std::uint64_t group = 1; group <= 6; ++group) {
    at(2).node(GroupId(group))->runner().transfer_leadership(NodeId(2));
  }
  ASSERT_TRUE(becomes([this] { return leads(2) == 6; }));
  const Remainder left = drain(2).value();
  EXPECT_EQ(leads(2), 0u);
  EXPECT_EQ(left.copies, 6u);
  EXPECT_EQ(left.reason, "group 1 has a state without a synod::Membership");
  EXPECT_EQ(loads(&Load::leads), Ids({3, 0, 3}));
}

}  // namespace
}  // namespace synod::groups::test
